/**
 * Initial election tick advance: shortens a starting member's first election timeout (etcd-io/etcd:server/etcdserver/server.go).
 */
import { goDuration } from '../../../base/index.ts';
import { tick as tickRaft } from '../../raft/index.ts';
import { idField, writeServerLine } from '../logging/logger.ts';
import { electionTicks, tickIntervalOf } from '../process/serverFlags.ts';
import type { LineField } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { electionTimeout } from './timeouts.ts';

/** How long to wait for peer connections, in virtual µs. etcd: rafthttp.ConnReadTimeout, 5 s. */
const CONNECT_TIMEOUT = 5_000_000;

/**
 * Skips most of the first election timeout. A single member does so immediately. Others wait until more than one peer is connected,
 * because an existing leader would have been heard by then. etcd: --initial-election-tick-advance.
 */
export function advanceTicks(member: Member): void {
  if (!member.clock.mayAdvanceTicks) return;
  const { config } = member;
  const tick = tickIntervalOf(config.options);
  const configured = config.isJoining ? 2 : config.cluster.members.length;
  const count = config.forceNewCluster === true ? 1 : Math.max(configured, member.membership.members.length);
  if (count > 1 && member.links.peers.size <= 1) {
    if (member.clock.ticks * tick >= CONNECT_TIMEOUT) member.clock.mayAdvanceTicks = false;
    return;
  }
  member.clock.mayAdvanceTicks = false;
  const ticks = electionTicks(config.options) - (count === 1 ? 1 : 2);
  const times: LineField[] = [
    ['forward-ticks', ticks],
    ['forward-duration', goDuration(ticks * tick)],
    ['election-ticks', electionTicks(config.options)],
    ['election-timeout', goDuration(electionTimeout(member))],
  ];
  const id = idField('local-member-id', config.id);
  if (count === 1) writeServerLine(member, 'info', 'started as single-node; fast-forwarding election ticks', [id, ...times]);
  else {
    const active: LineField = ['active-remote-members', member.links.peers.size];
    writeServerLine(member, 'info', 'initialized peer connections; fast-forwarding election ticks', [id, ...times, active]);
  }
  for (let i = 0; i < ticks; i++) tickRaft(member.raft);
}

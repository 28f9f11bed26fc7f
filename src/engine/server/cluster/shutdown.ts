/**
 * Graceful shutdown on SIGTERM: waits for open client calls, transfers leadership, finishes the current disk write and exits
 * (etcd-io/etcd:server/embed/etcd.go, Close; server/etcdserver/server.go, TryTransferLeadershipOnShutdown).
 */
import type { Id64 } from '../../../base/index.ts';
import { idField, writeServerLine } from '../logging/logger.ts';
import { serverIdentityFields } from '../logging/startupLog.ts';
import { requestTimeout } from '../peers/timeouts.ts';
import type { Member } from '../state/memberState.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { votersOf } from '../stateMachine/membership.ts';
import { logTransferFinished, startTransfer } from './membershipRequests.ts';

export function beginShutdown(member: Member): void {
  if (member.changes.shutdown !== undefined) return;
  // etcd installs its signal handler only when it is ready to serve, so until then the signal kills it.
  if (member.changes.publication !== undefined) {
    member.outputs.push({ type: 'exit' });
    return;
  }
  writeServerLine(member, 'info', 'received signal; shutting down', [['signal', 'terminated']]);
  writeServerLine(member, 'info', 'closing etcd server', serverIdentityFields(member.config));
  member.changes.shutdown = { step: 'drain', startedAt: member.now };
}

/**
 * Takes the steps that are due. Call it after every input.
 * @param isTick etcd polls for the new leader once per tick
 */
export function continueShutdown(member: Member, isTick: boolean): void {
  const { changes, calls, disk, now } = member;
  if (changes.shutdown?.step === 'drain') {
    const isIdle = calls.open.size + calls.watches.size + calls.held.length === 0;
    if (isIdle || now - changes.shutdown.startedAt >= requestTimeout(member)) tryTransfer(member);
  } else if (changes.shutdown?.step === 'transfer' && isTick) {
    const { transferee, startedAt } = changes.shutdown;
    if (member.raft.lead === transferee) {
      logTransferFinished(member, member.config.id, transferee, startedAt);
      stopRaft(member);
    } else if (now - startedAt >= requestTimeout(member))
      failTransfer(member, 'etcdserver: request timed out, leader transfer took too long');
  }
  if (changes.shutdown?.step !== 'stop') return;
  const [write] = disk.writing;
  if (write !== undefined && write.position <= changes.shutdown.position) return;
  writeServerLine(member, 'info', 'closed etcd server', serverIdentityFields(member.config));
  member.outputs.push({ type: 'exit' });
}

function tryTransfer(member: Member): void {
  const { raft, config } = member;
  const isLeader = raft.lead === config.id;
  if (!isLeader || votersOf(member.membership).length < 2) {
    const reason = isLeader ? ' for single voting member cluster' : '; local server is not leader';
    writeServerLine(member, 'info', `skipped leadership transfer${reason}`, [
      idField('local-member-id', config.id),
      idField('current-leader-member-id', raft.lead),
    ]);
    stopRaft(member);
    return;
  }
  const transferee = longestConnectedVoter(member);
  if (transferee === undefined) {
    failTransfer(member, internalErrorText('unhealthyCluster'));
    return;
  }
  startTransfer(member, transferee);
  member.changes.shutdown = { step: 'transfer', transferee, startedAt: member.now };
}

/** Of equals, the one with the lowest id. Its log is not considered. etcd: longestConnected. */
function longestConnectedVoter({ membership, links }: Member): Id64 | undefined {
  const connected = votersOf(membership).flatMap(({ id }) => {
    const since = links.peers.get(id)?.since;
    return since === undefined ? [] : { id, since };
  });
  return connected.sort((a, b) => a.since - b.since)[0]?.id;
}

function failTransfer(member: Member, error: string): void {
  writeServerLine(member, 'warn', 'leadership transfer failed', [idField('local-member-id', member.config.id), ['error', error]]);
  stopRaft(member);
}

function stopRaft(member: Member): void {
  member.changes.shutdown = { step: 'stop', position: member.disk.position };
}

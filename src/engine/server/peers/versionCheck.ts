/**
 * The leader's periodic `GET /version` at each peer in turn (etcd-io/etcd:server/etcdserver/cluster_util.go). Only its failures
 * have an effect here: they are the first warnings about a dead network, and the only ones about a paused peer.
 */
import type { MemberInfo } from '../api/index.ts';
import { logUnknownVersion, type RequestError } from '../logging/peerLog.ts';
import type { Member } from '../state/memberState.ts';
import { findMember } from '../stateMachine/membership.ts';
import { peerStateOf } from './peerStreams.ts';
import { electionTimeout, requestTimeout } from './timeouts.ts';

/** etcd: monitorVersionInterval, 4 s, in virtual µs. */
export const VERSION_INTERVAL = 4_000_000;

/** Begins a round of requests on the leader, unless one is in progress. */
export function checkVersions(member: Member): void {
  const { links, config, membership, clock, now } = member;
  if (links.versionCheck.peers.length > 0) return;
  const peers = clock.knownLeader === config.id ? membership.members.map(({ id }) => id).filter((id) => id !== config.id) : [];
  links.versionCheck = { peers, since: now };
  continueRound(member);
}

export function tickVersionCheck(member: Member): void {
  const { peers, since } = member.links.versionCheck;
  if (peers.length > 0) continueRound(member);
  else if (member.now - since >= VERSION_INTERVAL) checkVersions(member);
}

function continueRound(member: Member): void {
  const { links, now } = member;
  for (const id of links.versionCheck.peers) {
    const peer = findMember(member.membership, id);
    const failure = peer && failureOf(member, peer);
    if (peer === undefined || failure === undefined) links.idleConnections.add(id);
    else {
      if (now - links.versionCheck.since < failure.after) return;
      links.idleConnections.delete(id);
      logUnknownVersion(member, peer, failure.error);
    }
    links.versionCheck = { peers: links.versionCheck.peers.slice(1), since: now };
  }
}

/** How a request to the peer fails, and after how many virtual µs; undefined if it succeeds. */
function failureOf(member: Member, { id }: MemberInfo): { readonly error: RequestError; readonly after: number } | undefined {
  const { condition } = peerStateOf(member, id);
  if (condition === 'up') return undefined;
  if (condition === 'down') return { error: 'refused', after: 0 };
  if (condition === 'paused' || member.links.idleConnections.has(id)) return { error: 'noResponse', after: requestTimeout(member) };
  return { error: 'dialTimeout', after: 1_000_000 + electionTimeout(member) }; // etcd: PeerDialTimeout
}

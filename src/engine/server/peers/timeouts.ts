/** Election and request timeouts, periodic tick checks, and the choice of error for a timed-out request. */
import { ZERO_ID } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { electionTicks, tickIntervalOf } from '../process/serverFlags.ts';
import type { Member } from '../state/memberState.ts';
import { quorumOf } from '../stateMachine/membership.ts';
import { countConnectedSince, isConnectedSince } from './peerHealth.ts';

/** Virtual µs. */
export function electionTimeout({ config: { options } }: Member): number {
  return electionTicks(options) * tickIntervalOf(options);
}

/** The request timeout in virtual µs: 5 s plus two election timeouts (etcd-io/etcd:server/config/config.go, ReqTimeout). */
export function requestTimeout(member: Member): number {
  return 5_000_000 + 2 * electionTimeout(member);
}

/** Whether a periodic task is due on the current tick. @param period virtual µs */
export function isPeriodDue(member: Member, period: number): boolean {
  return member.clock.ticks % Math.max(1, Math.round(period / tickIntervalOf(member.config.options))) === 0;
}

/** Picks the error for a proposal that timed out (etcd-io/etcd:server/etcdserver/v3_server.go, parseProposeCtxErr). */
export function timeoutReason(member: Member, startedAt: number): ApiErrorCode {
  // As in etcd, only the elected member records the election time, so only it can blame a leader failure.
  const { electedAt } = member.clock;
  if (electedAt !== undefined && startedAt > electedAt - 2 * electionTimeout(member) && startedAt < electedAt)
    return 'timeoutDueToLeaderFail';
  const { lead } = member.raft;
  if (lead === ZERO_ID) return 'timeout';
  const { members } = member.membership;
  const isConnected =
    lead === member.config.id
      ? countConnectedSince(member, members, startedAt) >= quorumOf(members.length)
      : isConnectedSince(member, lead, startedAt);
  return isConnected ? 'timeout' : 'timeoutDueToConnectionLost';
}

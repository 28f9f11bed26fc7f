/**
 * Follows causes for explanations. The event log traces a timeout to the message that last reset the timer. If a fault is why no
 * further message came, an explanation continues with that fault instead.
 */
import type { CausalEvent, EventRef } from '../../sim/index.ts';
import { blockingStatus, clusterStateAt, missingQuorum, unreachableLeader, type WhyContext } from './clusterState.ts';

export function directCause(context: WhyContext, event: CausalEvent): EventRef | null {
  return faultCausing(context, event) ?? event.cause;
}

/** The event, its cause, and so on to a root. */
export function causeChain(context: WhyContext, first: EventRef): CausalEvent[] {
  const chain: CausalEvent[] = [];
  for (let event = context.log.get(first); event !== undefined; ) {
    chain.push(event);
    const cause = directCause(context, event);
    event = cause === null ? undefined : context.log.get(cause);
  }
  return chain;
}

/** The fault that began the silence after which an election timer expired or a quorum check failed. */
function faultCausing({ history }: WhyContext, event: CausalEvent): EventRef | undefined {
  if (event.kind !== 'timer') return undefined;
  const isElection = event.timer === 'election' && !event.isForced && (event.lead !== 0 || event.cause === null);
  if (!isElection && !(event.timer === 'checkQuorum' && !event.hasQuorum)) return undefined;
  const cluster = clusterStateAt(history, event.at);
  const state = cluster.members.get(event.member);
  if (state === undefined) return undefined;
  const hasLeader = event.timer === 'election' && event.lead !== 0;
  const obstacle = hasLeader
    ? (unreachableLeader(cluster, event.member, event.lead) ?? blockingStatus(cluster, 'MsgHeartbeat', event.lead, [event.member]))
    : missingQuorum(cluster, state, event.timer === 'checkQuorum' ? 'MsgHeartbeat' : undefined);
  const fault = obstacle?.cause;
  const silentFrom = hasLeader ? event.leaderHeardAt : event.at - (event.timer === 'checkQuorum' ? event.interval : event.timeout);
  // A later fault came too late to have stopped the next heartbeat.
  return fault && fault.at <= silentFrom + 2 * state.tick ? fault : undefined;
}

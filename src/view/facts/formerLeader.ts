/** Finds out whether a write came too late for a cut-off leader, and when that leader would have appended it. */
import { memberName } from '../../base/index.ts';
import type { Change } from '../frame/changeTypes.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { isLinked } from '../frame/links.ts';
import { islandOf } from './islands.ts';

/** The fault has taken effect this long after its action, and a `fault` command has exited; µs. */
const FAULT_DELAY = 1_000;

export interface MissedLeader {
  /** The name of the member that has stepped down. */
  readonly name: string;
  /** It appends a write that the client sends at this virtual time. */
  readonly sendAt: number;
}

/** Undefined unless the call is a write that found no leader, on the side of a leader that has stepped down in this partition. */
export function missedLeaderOf(frame: Frame, call: CallFrame): MissedLeader | undefined {
  const isWrite = call.kind === 'put' || call.kind === 'delete' || call.kind === 'txn';
  const side = islandOf(frame, call.member);
  // A follower goes on forwarding until its election timer runs out.
  const foundNoLeader = call.phase.type === 'leader' || call.phase.type === 'dropped';
  if (!isWrite || !foundNoLeader || frame.islands.length < 2 || side?.hasQuorum !== false) return undefined;

  const faultAt = frame.changeList.findLast((change) => isFaultNear(frame, change, call))?.at;
  const stepDown = frame.changeList.findLast(
    (change) => change.type === 'steppedDown' && side.members.some((ordinal) => memberName(ordinal) === change.member),
  );
  if (faultAt === undefined || stepDown?.type !== 'steppedDown' || stepDown.cause !== 'noQuorum') return undefined;
  const leader = side.members.find((ordinal) => memberName(ordinal) === stepDown.member) ?? 0;
  // The write may have to be forwarded, after the member's next heartbeat.
  const hasTime = stepDown.at - faultAt > frame.timing.electionTimeout / 2 + call.arrivesAt - call.sentAt;
  return hasTime && isNear(frame, call.member, leader) ? { name: stepDown.member, sendAt: faultAt + FAULT_DELAY } : undefined;
}

/** Whether the change is a fault or a repair of the network, of a client, or of a member on the call's side. */
function isFaultNear(frame: Frame, change: Change, call: CallFrame): boolean {
  if (change.type !== 'action' || change.action.is === 'call' || change.action.is === 'workload') return false;
  const { members } = change.action;
  const isOfClient = change.sources.some((source) => 'client' in source);
  return change.network !== undefined || isOfClient || members.some((member) => isNear(frame, call.member, member));
}

function isNear(frame: Frame, one: number, other: number): boolean {
  return one === other || isLinked(frame, one, other);
}

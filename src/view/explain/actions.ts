/** Explains a fault or repair that caused no listed change. It describes the target's state, or repeats the toast's text. */

import { memberName } from '../../base/index.ts';
import type { ActionChange, Change } from '../frame/changeTypes.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { MESSAGE_TYPE_OF } from '../frame/messageTypes.ts';
import { canSucceed } from '../selectors/election.ts';
import { explainElection } from './election.ts';
import type { Finding } from './explanation.ts';
import { explainMachine } from './machines.ts';
import { explainLogConflict } from './members.ts';
import { explainLock, explainWatch } from './results.ts';
import type { Situation } from './situation.ts';

export function explainAction({ action, at, isActive = false }: Change & ActionChange, situation: Situation): Finding | undefined {
  const { frame, leader } = situation;
  const members = frame.members.filter(({ ordinal }) => action.members.includes(ordinal));
  if (action.is === 'start' && members.every(({ health, since }) => health === 'up' && since < at)) return undefined;
  const isOfClient = ({ client }: { readonly client: number }) => action.is.endsWith('Client') && `${client}` === action.text;
  const isCampaign = action.is === 'timeout' || action.is === 'first';
  // A member may still be in an earlier campaign that has failed.
  const isStaged = (member: MemberFrame) => canSucceed(frame, member) || member.changedAt >= at;
  const effect =
    explainDropped(frame, at) ??
    (isCampaign ? explainElection(frame, members.filter(isStaged)) : undefined) ??
    (situation.isWithheld ? undefined : explainClient(frame, isOfClient, isActive));
  // The lack of a working leader matters more than a fault without an effect.
  if (effect !== undefined || leader === undefined) return effect;
  const state = isActive ? members[0] && explainMachine(situation, members[0], action) : explainLogConflict(frame, leader);
  return state ?? { activity: { type: 'fault', fault: action, isActive } };
}

/** While a client's fault is active, explains its delayed watch. After the repair, explains any lock that the client lost. */
function explainClient(
  frame: Frame,
  test: (subject: { readonly client: number }) => boolean,
  isActive: boolean,
): Finding | undefined {
  const lock = explainLock(frame, frame.lockSessions?.findLast(test));
  const result = lock?.why?.type === 'result' ? lock.why.result : undefined;
  const isLost = result?.type === 'lock' && result.status.state === 'left' && result.status.departure.cause !== 'released';
  return isActive ? explainWatch(frame, test) : isLost ? lock : undefined;
}

/** Names the messages that a fault of this instant has dropped. */
function explainDropped(frame: Frame, at: number): Finding | undefined {
  const dropped = !hasPassed(frame, at + 1)
    ? frame.flights.filter(({ fault, lostAt }) => fault === 'dropped' && lostAt === at)
    : [];
  const [first] = dropped;
  if (first === undefined) return undefined;
  const message = MESSAGE_TYPE_OF[first.kind];
  const alike = dropped.filter(({ from, kind }) => from === first.from && MESSAGE_TYPE_OF[kind] === message);
  const members = [...new Set(alike.map((flight) => memberName(flight.to)))].sort();
  return { activity: { type: 'dropped', message, from: memberName(first.from), members, others: dropped.length - alike.length } };
}

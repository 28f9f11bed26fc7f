/** Finds where a request without a response is, and what has become of a write. Both are read from its recorded phase. */

import { memberName, unreachable } from '../../base/index.ts';
import { guarantees, modelOf, statusOf } from '../availability/index.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { isInFaultySync } from '../frame/machineSelectors.ts';
import { membershipStatusOf } from '../frame/membership.ts';
import { stopKindOf } from '../frame/stopLabel.ts';
import { fateOfCall } from './fate.ts';

/** A request has no state while it is on its way, or if its member serves it without Raft. With `isWithheld` it is never `lost`. */
export function requestStateOf(frame: Frame, call: CallFrame, isWithheld = false): RequestState | undefined {
  const { phase } = call;
  const endpoint = frame.members[call.member - 1];
  const isCutOff = frame.faults.isolatedClients.includes(call.client);
  if (endpoint === undefined || isCutOff) return { type: 'notConnected', isCutOff };
  const { name: member, appliedIndex: applied } = endpoint;
  // Once the call has ended, its result reports the loss, and this state says where the write had stopped.
  if (
    !isWithheld &&
    phase.type === 'appended' &&
    call.state === 'open' &&
    endpoint.health === 'up' &&
    fateOfCall(frame, call) === 'doomed'
  )
    return { type: 'lost', member, leader: memberName(phase.leader), index: call.index, term: call.term };
  const isPaused = frame.faults.paused.includes(endpoint.ordinal);
  if (isPaused || endpoint.health !== 'up') return { type: 'notRunning', member, isPaused, ...stopKindOf([endpoint]) };
  // A process that has booted since the request arrived does not have it.
  if (endpoint.since > call.arrivesAt && call.index === 0) return { type: 'notConnected', isCutOff };
  switch (phase.type) {
    case 'notConnected':
      return { type: 'notConnected', isCutOff };
    case 'sent':
      return undefined;
    case 'ready': {
      const status = statusOf(modelOf(frame), endpoint, call.arrivesAt - 1);
      return {
        type: 'notReady',
        member,
        awaitsLogin: status !== undefined && status.time >= endpoint.since && status.publication === undefined,
      };
    }
    case 'login':
      return { type: 'notReady', member, awaitsLogin: true };
    case 'alarm':
      return { type: 'raisesAlarm', member };
    case 'leader':
      return { type: 'noLeader', member };
    case 'proposed':
      // A leader ignores a membership change without a trace.
      return endpoint.role === 'leader' ? undefined : { type: 'proposed', member };
    case 'forwarded':
    case 'lost':
    case 'dropped': {
      const status = phase.type === 'forwarded' ? deliveryOf(frame, phase) : phase.type;
      return { type: 'forwarded', member: memberName(phase.from), to: memberName(phase.to), status };
    }
    case 'appended':
      if (fateOfCall(frame, call) !== 'committed')
        return {
          type: guarantees({ frame }, 'olderEntries') ? 'appended' : 'uncommitted',
          member,
          leader: memberName(phase.leader),
        };
      if (applied >= call.index) return undefined;
      return { type: 'committed', member, index: call.index, applied, isUnaware: endpoint.commitIndex < call.index };
    case 'readIndex':
      if (isInFaultySync(frame, endpoint)) return { type: 'readBlocked', member };
      return endpoint.leader === 0
        ? { type: 'noLeader', member, isRead: true }
        : { type: 'readIndex', member, leader: memberName(endpoint.leader) };
    case 'apply':
      return applied < phase.index ? { type: 'readApply', member, index: phase.index, applied } : undefined;
    default:
      return unreachable(phase);
  }
}

export function deliveryOf(frame: Frame, { to, flight }: { readonly to: number; readonly flight: number }) {
  const message = frame.flights.find(({ id }) => id === flight);
  if (message !== undefined) return message.arrivesAt === Number.POSITIVE_INFINITY ? 'held' : 'inFlight';
  return frame.faults.paused.includes(to) ? 'paused' : 'unread';
}

/**
 * A write has this outcome when its client stops waiting. It is `none` if the request is not a write, or if no member has read it.
 */
export type WriteOutcome = 'committed' | 'lost' | 'open' | 'none';

export function writeOutcomeOf(frame: Frame, call: CallFrame): WriteOutcome {
  if (call.index > 0) {
    const fate = fateOfCall(frame, call);
    return fate === 'doomed' ? 'lost' : fate;
  }
  const endpoint = frame.members[call.member - 1];
  if (endpoint === undefined || call.kind === 'get' || call.kind === 'memberList') return 'none';
  const isStoppedOrRestarted = endpoint.health !== 'up' || endpoint.since > call.arrivesAt;
  switch (call.phase.type) {
    case 'sent':
      return isStoppedOrRestarted || call.kind === 'other' ? 'none' : 'open';
    case 'ready':
    case 'leader':
      // It is discarded when the client's cancellation arrives, but a paused member reads earlier messages first.
      return frame.faults.paused.includes(endpoint.ordinal) ? 'open' : 'lost';
    case 'login':
    case 'alarm':
      return 'lost';
    case 'proposed':
      return isStoppedOrRestarted ? 'lost' : 'open';
    case 'forwarded':
      return 'open';
    case 'lost':
    case 'dropped':
      // The network may have made a copy.
      return frame.flights.some(({ kind, fault }) => kind === 'forward' && fault === 'duplicated') ? 'open' : 'lost';
    default:
      return 'none';
  }
}

/** While the client still waits, its member proposes the write once it is ready and knows a leader, unless it is removed. */
export function pendingWriteOutcomeOf(frame: Frame, call: CallFrame): WriteOutcome {
  const outcome = writeOutcomeOf(frame, call);
  const state = requestStateOf(frame, call)?.type;
  const endpoint = frame.members[call.member - 1];
  const isMember = endpoint !== undefined && membershipStatusOf(endpoint) !== 'removed';
  return outcome === 'lost' && isMember && (state === 'notReady' || state === 'noLeader') ? 'open' : outcome;
}

/** Records the events of calls at their clients. */
import type { ApiError } from '../../engine/server/index.ts';
import type { Client } from '../environment/client/state.ts';
import { ADDRESS_SOURCE, CLIENT_SOURCE, type Kernel, type QueuedEvent, type RunObserver } from '../kernel/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { callRef, type EventRef, memberRef } from './eventRef.ts';
import { callAction, lastAction, lastStop } from './faultCauses.ts';
import { type EventRecording, markedOrPlaceholder, record } from './recording.ts';
import { refusalRef, requestKey } from './traceInputs.ts';

/** The key of a response, by the time and the sequence number of its row. */
export function responseKey(member: number, time: SimTime, sequence: number): string {
  return `response ${member} ${time} ${sequence}`;
}

export function createClientObserver(
  recording: EventRecording,
  kernel: Kernel,
): Pick<RunObserver, 'onClientEvent' | 'onClientEffects'> {
  /** The cause of the next effects, and the member that sent it; undefined if they are those of an action. */
  let pending: { readonly cause: EventRef; readonly member: number } | undefined;
  return {
    onClientEvent(client, queued) {
      const cause = traceClientEvent(recording, kernel, client, queued);
      pending = cause && { cause, member: queued.source };
    },
    onClientEffects({ ordinal: client }, time, effects) {
      const { cause = lastAction(kernel, () => true), member = 0 } = pending ?? {};
      pending = undefined;
      const source = CLIENT_SOURCE + client;
      let delivery: EventRef | undefined;
      for (const effect of effects) {
        if (effect.type === 'send') {
          const { call, attempt, request } = effect;
          const arrivesAt = time + kernel.scenario.clientLatency;
          const body = { kind: 'request', member: effect.member, client, call, attempt, request, arrivesAt } as const;
          const ref = record(recording, source, memberRef('request', effect.member, time, call), cause, body);
          recording.marks.set(requestKey(call, effect.member), ref);
        } else if (effect.type === 'deliver') {
          const { call, response } = effect;
          delivery = record(recording, source, callRef('delivery', call, time), cause, {
            kind: 'delivery',
            member,
            client,
            call,
            response,
          });
        } else if (effect.type === 'end') {
          const { call, outcome } = effect;
          record(recording, source, callRef('end', call, time), delivery ?? cause, { kind: 'end', client, call, outcome });
        }
      }
    },
  };
}

/** Returns the cause of the event's effects; undefined if it has none. */
function traceClientEvent(
  recording: EventRecording,
  kernel: Kernel,
  { ordinal: client, calls, isIsolated }: Client,
  queued: QueuedEvent,
): EventRef | undefined {
  const { time, event, source } = queued;
  const { call } = event;
  const own = CLIENT_SOURCE + client;
  if (event.type === 'begin') {
    const cause = lastAction(kernel, ({ type }) => type === 'workload');
    return record(recording, own, callAction(kernel, call), cause, {
      kind: 'timer',
      timer: 'workload',
      client,
      call,
      action: event.action,
    });
  }
  const open = calls.get(call);
  if (open === undefined || (event.type !== 'deadline' && event.attempt !== open.attempt)) return undefined;
  const { member, attempt } = open;
  const failure = (error: ApiError, cause: EventRef) =>
    record(recording, own, callRef('failure', call, time), cause, { kind: 'failure', member, client, call, attempt, error });
  const timer = (name: 'deadline' | 'backoff') =>
    record(recording, own, callRef(name, call, time), callAction(kernel, call), { kind: 'timer', timer: name, client, call });
  const pause = () => lastAction(kernel, (action) => action.type === 'pause' && action.member === member);
  const isolation = () => lastAction(kernel, (action) => action.type === 'isolateClient' && action.client === client);
  const response = () => {
    const sentAt = time - kernel.scenario.clientLatency;
    const key = responseKey(source, sentAt, queued.sequence);
    return markedOrPlaceholder(recording, [key], (before, after) => before.kernel.now <= sentAt && sentAt < after.kernel.now);
  };
  switch (event.type) {
    case 'answer':
    case 'stream':
      return response();
    case 'refuse':
      return failure(event.error, response());
    case 'unreachable': {
      if (isIsolated) return failure({ code: 'connectionRefused' }, isolation());
      const cause = source > ADDRESS_SOURCE ? refusalRef(recording, queued) : member === 0 ? callAction(kernel, call) : pause();
      return failure({ code: 'connectionRefused' }, cause);
    }
    case 'lost':
      return failure({ code: 'connectionLost' }, source === own ? isolation() : lastStop(recording, source - ADDRESS_SOURCE));
    case 'silent':
      return failure({ code: 'connectionSilent' }, pause());
    case 'retry':
      return timer('backoff');
    case 'deadline':
      return timer('deadline');
    case 'pending':
      return undefined;
  }
}

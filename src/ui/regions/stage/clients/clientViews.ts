/** The view models of the clients beside a member. */
import type { Messages } from '../../../../i18n/index.ts';
import {
  type CallFrame,
  type CommandResult,
  clientCalls,
  type Frame,
  formatCallFrame,
  isWorkloadCall,
  presentOrdinals,
  resultOf,
  type WatchResult,
  watchResultAt,
} from '../../../../view/index.ts';
import { type Run, stopsOf } from '../../../../workers/index.ts';
import { describeCallState } from '../../../core/format/describeCall.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../../core/views/drawnParts.ts';
import { latestEndpoint, namedClientsAt } from './namedClients.ts';

export interface ClientView {
  /** Of the call; 0 for a workload, and before a named client's first request. */
  readonly id: number;
  readonly state: CallFrame['state'] | 'event' | 'idle';
  readonly request: string;
  readonly result: string;
  /** The client's name, if the result is about the client and not a member's response. */
  readonly client?: string;
  /** The card is this client's own: the run names it, or it has a fault or known keys. */
  readonly isNamed?: boolean;
  /** Of such a client. */
  readonly ordinal?: number;
  readonly fault?: string | undefined;
  /** Names its member, where the card is far from it. */
  readonly endpoint?: string;
  readonly isIsolated?: boolean;
  /** It has no request to any present member, and stands at the first. */
  readonly hasNoMember?: boolean;
  readonly isExample?: boolean;
  /** Its request has ended, and no stop may speak of it, so the card gives way to anything else. */
  readonly isFinished?: boolean;
  /** The member's name, if the result is its response. */
  readonly responder?: string | undefined;
  /** When the watch event was received, if the result is one. */
  readonly eventAt?: number;
}

/** How long the card of a finished request stays, virtual µs. */
const CARD_TIME = 4_000_000;

/** One for each client that is named, has a fault or is among `watchers`, and one that all others share. Those without a request come last. */
export function clientViews(
  frame: Frame,
  ordinal: number,
  run: Run,
  messages: Messages,
  hidesOutcomes = false,
  drawn: Drawn = DEFAULT_DRAWN,
  watchers: readonly number[] = [],
): readonly ClientView[] {
  const calls = clientCalls(frame, ordinal, run.exampleCalls);
  const viewOf = (own: readonly CallFrame[]) => callView(frame, own, run, messages, hidesOutcomes, drawn);
  const named = namedClientsAt(run, frame.time);
  const { pausedClients, isolatedClients } = frame.faults;
  const own = new Set([...named.map(({ client }) => client), ...watchers, ...pausedClients, ...isolatedClients]);
  // Before its first request, or while its request reaches no member.
  const unconnectedView = (client: number): ClientView | undefined => {
    const members = presentOrdinals(frame);
    const callsAt = (member: number) => clientCalls(frame, member, run.exampleCalls).filter((call) => call.client === client);
    if (members.some((member) => callsAt(member).length > 0)) return undefined;
    const endpoint = latestEndpoint(run, client, frame.time)?.member ?? 0;
    const hasNoMember = !members.includes(endpoint);
    return (hasNoMember ? members[0] : endpoint) === ordinal ? { ...(viewOf(callsAt(0)) ?? IDLE), hasNoMember } : undefined;
  };
  const views = [...own].flatMap((client) => {
    const view = viewOf(calls.filter((call) => call.client === client)) ?? unconnectedView(client);
    if (view === undefined) return [];
    const fault = describeClientFault(frame, client, messages);
    return {
      ...view,
      client: messages.clientName(client),
      isNamed: true,
      ordinal: client,
      fault,
      isIsolated: isolatedClients.includes(client),
    };
  });
  const isFinished = (call: CallFrame) =>
    hasEnded(frame, call) && stopsOf(run.state().annotations.marks).every(({ at }) => at < frame.time);
  const shared = calls.filter((call) => !own.has(call.client) && !(frame.time >= call.endedAt + CARD_TIME && isFinished(call)));
  const others = viewOf(shared);
  const isResponse = others?.state !== 'event' && others?.client === undefined && !others?.isExample;
  const responder = isResponse ? frame.members[ordinal - 1]?.name : undefined;
  return [...views, others === undefined ? [] : { ...others, responder, isFinished: shared.every(isFinished) }]
    .flat()
    .sort((a, b) => Number(a.state === 'idle') - Number(b.state === 'idle'));
}

/** A workload outlasts its calls, and so does a lock until its client releases it. */
function hasEnded(frame: Frame, { id, state }: CallFrame): boolean {
  if (state === 'open' || isWorkloadCall(id)) return false;
  const result = resultOf(frame, id);
  return result?.type !== 'lock' || (result.status.state === 'left' && result.status.departure.cause === 'released');
}

export function describeClientFault({ faults }: Frame, client: number, { stage }: Messages): string | undefined {
  const words = [
    faults.pausedClients.includes(client) && stage.paused,
    faults.isolatedClients.includes(client) && stage.clientIsolated,
  ];
  return words.filter(Boolean).join(stage.comma) || undefined;
}

/** Characters. The keys under a prefix differ at their ends, so a card drops their leading segments instead. */
const MAX_PATH_LENGTH = 100;

export function describeRequest(call: CallFrame): string {
  return formatCallFrame(call, call.key.includes('/') ? MAX_PATH_LENGTH : undefined);
}

const IDLE: ClientView = { id: 0, state: 'idle', request: '', result: '' };

/** The first of the calls. A watch event replaces an ended request that began before it. */
function callView(
  frame: Frame,
  calls: readonly CallFrame[],
  run: Run,
  messages: Messages,
  hidesOutcomes: boolean,
  drawn: Drawn,
): ClientView | undefined {
  const [call] = calls;
  if (call === undefined) return undefined;
  const { watches } = run.recording();
  // A workload's requests change too fast to read.
  if (isWorkloadCall(call.id)) return { id: 0, state: 'open', request: messages.stage.workload, result: '' };
  const [latest] = calls
    .flatMap((watch) => {
      const isCurrent =
        watch.state === 'open' && watch.partOf === undefined && (hidesOutcomes || resultOf(frame, watch.id) === undefined);
      const event = isCurrent ? watchResultAt(watches.get(watch.id) ?? [], frame.time) : undefined;
      return event === undefined || frame.faults.pausedClients.includes(watch.client) ? [] : [{ watch, event }];
    })
    .sort((a, b) => b.event.time - a.event.time);
  const isWaiting = call.state === 'open' && call.kind !== 'watch';
  if (latest !== undefined && !isWaiting && latest.event.time >= call.begunAt) {
    const { watch, event } = latest;
    const result = describeWatchEvent(event, watch.key);
    return { id: watch.id, state: 'event', request: describeRequest(watch), result, eventAt: event.time };
  }
  const result = describeCallState(frame, call, messages, hidesOutcomes, drawn);
  const state = isUnsuccessful(resultOf(frame, call.id)) ? 'error' : call.state;
  if (call.id <= run.exampleCalls && call.state === 'open')
    return { id: call.id, state: 'open', request: describeRequest(call), result: messages.stage.example, isExample: true };
  const client = (call.partOf ?? call.command) && { client: messages.clientName(call.client) };
  return { id: call.id, state, request: describeRequest(call), result, ...client };
}

/** A compare can be false, and a lease or lock gone, although the last response was not an error. */
function isUnsuccessful(result: CommandResult | undefined): boolean {
  if (result?.type === 'endpoints') return result.typed === 'move-leader' || result.reports.some(({ failure }) => failure);
  if (result?.type === 'txn') return !result.succeeded && !result.isEnqueue;
  if (result?.type !== 'lock') return result?.type === 'leaseMissing';
  return result.status.state === 'left' && result.status.departure.cause !== 'released';
}

/** With etcdctl's names of the types. The part of the key that the request already shows is left out. */
function describeWatchEvent({ type, key, value }: WatchResult, watched: string): string {
  const rest = key === watched ? '' : watched !== '' && key.startsWith(watched) ? `…${key.slice(watched.length)}` : key;
  if (type === 'delete') return `DELETE ${rest}`.trimEnd();
  return `PUT ${rest === '' ? '' : `${rest}=`}${value || '""'}`;
}

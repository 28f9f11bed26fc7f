/** The view models of the clients' cards. */
import { formatHex } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import {
  type CallFrame,
  type CommandResult,
  clientCalls,
  endOfCommand,
  type Frame,
  formatCallFrame,
  isLatest,
  isOnlyWaiting,
  isWorkloadCall,
  type LeaseCountdown,
  leaseCountdownsOf,
  presentOrdinals,
  receivedEvents,
  resultOf,
  watchResponseKind,
  watchResultAt,
} from '../../../../view/index.ts';
import { type Run, stopsOf } from '../../../../workers/index.ts';
import type { Disclosure } from '../../../core/arrangement/disclose.ts';
import { describeCallState } from '../../../core/format/describeCall.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import { type LeaseBar, leaseBars } from './leaseBars.ts';
import { latestEndpoint, namedClientsAt } from './namedClients.ts';
import { describeWatchEvent, type EventArrival, orNewerWatch, tokenForms } from './watchViews.ts';

/** The latest request, response or watch event on a client's line. Times are virtual µs. */
export interface Transit {
  readonly type: 'request' | 'response' | 'event';
  readonly sentAt: number;
  readonly arrivesAt: number;
  /** The entry that caused a watch event has this term. */
  readonly term?: number;
}

export interface ClientView {
  /** The member at which it stands. 0: it has no request to any present member, or it is no single client. */
  readonly member: number;
  /** The client's number; 0 for the workload, and for the leases without a client. */
  readonly ordinal: number;
  readonly name: string;
  /** Of the call; 0 if it shows none. */
  readonly id: number;
  readonly state: CallFrame['state'] | 'event' | 'idle';
  readonly request: string;
  readonly result: string;
  /** A second line about the result. */
  readonly note?: string | undefined;
  /** Its watch is behind, or its response was stale. */
  readonly isLate?: boolean;
  /** The smallest card has the name instead of the command: if the run names the client, or if its state implies the command. */
  readonly isNamed?: boolean;
  readonly fault?: string | undefined;
  /** Names its member, where the card is far from it. */
  readonly endpoint?: string;
  /** It is cut off, or its member is down. */
  readonly isDisconnected?: boolean;
  /** Its request ended a while ago, and no stop may speak of it, so the card gives way to anything else. */
  readonly isFinished?: boolean;
  /** Its program or lease is of an earlier demo and only waits, so it has the shortest card. */
  readonly isQuiet?: boolean;
  readonly transit?: Transit | undefined;
  /** It is an open watch, whose line should have room for a token's words. */
  readonly hasTokens?: boolean;
  readonly arrival?: EventArrival | undefined;
  readonly leases?: readonly LeaseBar[];
  /** A shared card stands for this many equal clients, or has a row that counts its member's other clients. */
  readonly count?: number;
  readonly others?: { readonly text: string; readonly total: string };
}

/** How long the arrival of a response or an event stays marked, virtual µs. */
const MARK_TIME = 1_000_000;

/** Further clients share the last card. */
const MAX_CARDS = 8;

interface ViewOptions {
  readonly run: Run;
  /** The calls up to this one get no card once they have ended. */
  readonly exampleCalls?: number;
  /** See `isLatest`. */
  readonly clearedAt?: number;
  readonly messages: Messages;
  readonly disclosure: Disclosure;
  readonly drawn: Drawn;
  readonly isPlaying?: boolean;
  /** The clients whose known keys are drawn. */
  readonly watchers?: readonly number[] | undefined;
}

/** The cards of the stage, in the order in which they choose their places. */
export function clientViews(frame: Frame, options: ViewOptions): readonly ClientView[] {
  const { messages, disclosure, drawn } = options;
  const leases = leaseCountdownsOf(frame).filter((lease) => !isLeftBehind(frame, lease));
  const all = drawn.clients ? singleClients(frame, options, leases) : [];
  const clients =
    all.length > MAX_CARDS ? all.toSorted((a, b) => Number(b.isNamed) - Number(a.isNamed)).slice(0, MAX_CARDS - 1) : all;
  const barsOf = (own: readonly LeaseCountdown[], namesKeys: boolean) =>
    leaseBars(own, namesKeys, disclosure, messages.stage.lease);
  const ownerOf = (lease: LeaseCountdown) => clients.find(({ ordinal }) => ordinal === lease.client);
  const ownerless = leases.filter((lease) => ownerOf(lease) === undefined);
  const { workload } = frame.faults;
  const shared = [
    ownerless.length > 0 && { ...IDLE, name: messages.stage.lease.title(ownerless.length), leases: barsOf(ownerless, true) },
    all.length > clients.length && { ...IDLE, name: messages.stage.moreClients(all.length - clients.length) },
    // A workload's requests change too fast to read.
    drawn.clients && workload && { ...IDLE, name: messages.stage.workload, note: messages.stage.requestRate(workload.rate) },
  ];
  const withLeases = clients.map((view) => {
    const own = leases.filter((lease) => ownerOf(lease) === view);
    // A quiet program renews its lease, so there is nothing to watch.
    const bars = own.length > 0 &&
      (!view.isQuiet || view.state === 'idle') && { isFinished: false, leases: barsOf(own, own.length > 1) };
    const needsName = frame.clusterFacts.clients.length > 1 && /^(?:lock|elect|watch) /.test(view.request);
    return { ...view, ...bars, isNamed: view.isNamed || needsName };
  });
  withLeases.sort((a, b) => precedenceOf(a) - precedenceOf(b) || a.ordinal - b.ordinal);
  return [...shared.flatMap((view) => view || []), ...withLeases];
}

/** The cards that stay come first, so that the card of a passing request takes no place from them. */
function precedenceOf({ isFinished, isNamed, hasTokens, leases }: ClientView): number {
  if (isFinished) return 2;
  return isNamed || hasTokens || leases !== undefined ? 0 : 1;
}

/**
 * `lock` and `elect` delete their key when they end, but let their lease expire. Once the client has gone on to another request,
 * that lease would seem to belong to it.
 */
function isLeftBehind(frame: Frame, { id }: LeaseCountdown): boolean {
  const session = frame.lockSessions?.find(({ lease, step }) => step === 'release' && formatHex(lease) === id);
  const release = session?.calls.at(-1);
  if (session === undefined || release === undefined) return false;
  const result = resultOf(frame, release);
  if (result?.type !== 'lock' || result.status.state !== 'left') return false;
  const calls = [...frame.calls, ...Object.values(frame.lastCalls ?? {})];
  return calls.some((call) => call?.client === session.client && call.id > release && !call.isBackground);
}

/** Each client that is named, or has a fault, a lease or an open command; and at each member the latest of the others. */
function singleClients(frame: Frame, options: ViewOptions, leases: readonly LeaseCountdown[]): readonly ClientView[] {
  const { run, messages, watchers = [], clearedAt, exampleCalls = run.exampleCalls } = options;
  const { pausedClients, isolatedClients } = frame.faults;
  const named = new Set([
    ...namedClientsAt(run, frame.time).map(({ client }) => client),
    ...watchers,
    ...pausedClients,
    ...isolatedClients,
  ]);
  const isPastStops = stopsOf(run.state().annotations.marks).every(({ at }) => at < frame.time);
  const members = presentOrdinals(frame);
  const callsAt = (member: number) => clientCalls(frame, member, exampleCalls).filter(({ id }) => !isWorkloadCall(id));
  const connected = members.flatMap((member) => {
    // A stop may speak of a named client's latest request.
    const calls = callsAt(member).map((call) => (named.has(call.client) ? call : orNewerWatch(frame, call)));
    const hasLease = (call: CallFrame) => leases.some(({ client }) => client === call.client);
    const latest = calls.find(({ client }) => !named.has(client));
    return calls.flatMap((call): ClientView | [] => {
      const endedAt = endOfCommand(frame, call);
      const view = { ...callView(frame, call, options), member, ordinal: call.client };
      const isQuiet = isPastStops && !named.has(call.client) && isOnlyWaiting(frame, call, clearedAt);
      if (endedAt === undefined || named.has(call.client))
        return { ...view, isFinished: false, isQuiet: isQuiet && isProgram(call) };
      const isOld = isPastStops && (!isLatest(frame, endedAt, clearedAt) || isRenewalOfEndedLease(frame, call));
      // A keep-alive's calls end one by one, and a lease outlasts the request that granted it.
      if (hasLease(call)) return { ...view, isFinished: false, ...(isOld && !isRenewal(frame, call) && NO_REQUEST), isQuiet };
      // The card of a failure shows where the request went, so it gives way to nothing.
      const hasFailed = isPastStops && (view.state === 'error' || view.state === 'timeout');
      if (isOld || (call !== latest && !hasFailed)) return [];
      return { ...view, isFinished: isPastStops && !hasFailed && frame.time >= endedAt + MARK_TIME };
    });
  });
  // Before its first request, or while its request reaches no member.
  const unconnected = [...named]
    .filter((client) => !connected.some(({ ordinal }) => ordinal === client))
    .map((ordinal) => {
      const call = callsAt(0).find(({ client }) => client === ordinal);
      const endpoint = latestEndpoint(run, ordinal, frame.time)?.member ?? 0;
      return {
        ...(call ? callView(frame, call, options) : IDLE),
        member: members.includes(endpoint) ? endpoint : 0,
        ordinal,
        isFinished: false,
      };
    });
  return [...connected, ...unconnected].map((view) => ({
    ...view,
    name: messages.clientName(view.ordinal),
    isNamed: named.has(view.ordinal),
    fault: describeClientFault(frame, view.ordinal, messages),
    isDisconnected: isolatedClients.includes(view.ordinal) || frame.members[view.member - 1]?.health !== 'up',
  }));
}

function isProgram({ watched, command, partOf }: CallFrame): boolean {
  return (watched ?? command ?? partOf) !== undefined;
}

/** A keep-alive renews after a third of the TTL, so after half of it the program has ended or is stuck. */
function isRenewal(frame: Frame, { id, endedAt }: CallFrame): boolean {
  const result = resultOf(frame, id);
  return result?.type === 'leaseRenewed' && frame.time - endedAt < (result.ttl * 1_000_000) / 2;
}

/** Its card would still say "renewed". */
function isRenewalOfEndedLease(frame: Frame, { id }: CallFrame): boolean {
  const result = resultOf(frame, id);
  return result?.type === 'leaseRenewed' && !frame.leases.some((lease) => lease.id === result.lease);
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

const IDLE: ClientView = { member: 0, ordinal: 0, name: '', id: 0, state: 'idle', request: '', result: '' };

/** These fields take the request off a card, which keeps its client's name, fault and leases. */
export const NO_REQUEST = { id: 0, state: 'idle', note: undefined, transit: undefined } as const;

function callView(frame: Frame, call: CallFrame, options: ViewOptions): ClientView {
  const { run, messages, disclosure, drawn, isPlaying } = options;
  const { stage } = messages;
  const { id, watch, state } = call;
  const result = resultOf(frame, id);
  const text = describeCallState(frame, call, messages, !disclosure.outcomes, drawn, isPlaying);
  const view = { ...IDLE, id, state, request: describeRequest(call), result: text, transit: transitOf(frame, call) };
  if (id <= run.exampleCalls && state === 'open') return { ...view, note: stage.example };
  const isBehind =
    (state === 'open' && watch?.isBehind) || result?.type === 'watchBehind' || (result && 'stale' in result && result.stale);
  const position = result?.type === 'lock' && result.status.state === 'waiting' ? result.status.position : 0;
  const plain: ClientView = {
    ...view,
    state: isUnsuccessful(result) ? 'error' : state,
    isLate: disclosure.outcomes && Boolean(isBehind),
    note: result?.type === 'txn' && !result.succeeded && !result.isEnqueue ? stage.compareFailed : undefined,
    ...(position > 1 && { result: stage.inLine(position) }),
  };
  return call.kind === 'watch' && state === 'open' && call.partOf === undefined ? withEvents(plain, frame, call, options) : plain;
}

/** An open watch shows its latest event, unless it is behind or cannot receive. */
function withEvents(view: ClientView, frame: Frame, call: CallFrame, { run, messages, disclosure }: ViewOptions): ClientView {
  const { stage } = messages;
  const results = run.recording().watches.get(call.id) ?? [];
  const shownTerm = (term: number) => (disclosure.internals ? term : 0);
  const received = receivedEvents(frame, call, results);
  const marked = received && frame.time < received.time + MARK_TIME ? received : undefined;
  const arrival = marked && { term: shownTerm(marked.term), forms: tokenForms(marked, call.key, messages) };

  const response = watchResponseKind(frame, call, results);
  // A resting arrowhead would lie under the token.
  let transit = response.type === 'noEvents' && arrival === undefined ? view.transit : undefined;
  if (response.type === 'events' && view.transit !== undefined && frame.time < view.transit.arrivesAt)
    transit = { ...view.transit, type: 'event', term: shownTerm(response.term) };

  const event = view.result === stage.watching ? (marked ?? watchResultAt(results, frame.time)) : undefined;
  const watching = { ...view, hasTokens: true, transit, arrival };
  if (event === undefined) return watching;
  const late = disclosure.outcomes && call.watch?.late ? stage.lateEvents(call.watch.late) : undefined;
  // The workload's responses differ in size, so a row for that would come and go.
  const several = event.count > 1 && event.revision === received?.revision ? stage.lastOfEvents(event.count) : undefined;
  const result = describeWatchEvent(event, call.key);
  return { ...watching, state: 'event', result, note: late ?? several, isLate: false };
}

/** A request stays at its member until the response leaves. */
function transitOf({ time, faults }: Frame, call: CallFrame): Transit | undefined {
  const { answer, state, sentAt, arrivesAt } = call;
  if (faults.isolatedClients.includes(call.client)) return undefined;
  if (answer === undefined)
    return state === 'open' && call.phase.type !== 'notConnected' ? { type: 'request', sentAt, arrivesAt } : undefined;
  if (time >= answer.arrivesAt + MARK_TIME || state === 'timeout') return undefined;
  return { type: 'response', sentAt: answer.sentAt, arrivesAt: answer.arrivesAt };
}

/** A lease, a lock or a watch can be gone, although the last response was not an error. */
function isUnsuccessful(result: CommandResult | undefined): boolean {
  if (result?.type === 'endpoints') return result.typed === 'move-leader' || result.reports.some(({ failure }) => failure);
  if (result?.type !== 'lock') return result?.type === 'leaseMissing' || result?.type === 'watchCompacted';
  return result.status.state === 'left' && result.status.departure.cause !== 'released';
}

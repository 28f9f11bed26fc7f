/**
 * Lists a command once, although it may make many calls: its start, a request that waits, and its result. The journal has only the
 * calls.
 */
import { formatHex } from '../../base/index.ts';
import {
  type CallAction,
  COMMAND_NAMES,
  callLabel,
  commandPartOf,
  isWorkloadCall,
  PAGE_CLIENT,
  type Row,
  SECOND,
} from '../../sim/index.ts';
import { requestStateOf, writeOutcomeOf } from '../facts/requestState.ts';
import type { CommandCall, TypedCommand } from '../fold/changeState.ts';
import type { Fold, FoldContext } from '../fold/state.ts';
import type { ChangeData } from '../frame/changeTypes.ts';
import type { CallFrame } from '../frame/frame.ts';
import { MAX_KEEP_ALIVE_DELAY } from '../frame/keepAlives.ts';
import { observedElection } from '../frame/lockContenders.ts';
import { memberRequestOf } from '../frame/memberRequests.ts';
import { addChange, type Instant } from './instant.ts';

const FOREVER = Number.POSITIVE_INFINITY;

export function beginCommandCall({ changeState: state, calls }: Fold, action: CallAction, time: number): void {
  const { call: id, client, request, text } = action;
  const call = calls.get(id);
  if (call === undefined || call.isBackground || isWorkloadCall(id) || request.type === 'watchProgress') return;
  const blocking = (call.partOf?.contender ?? call).command;
  const part = commandPartOf(action);
  const name = blocking ?? part?.name ?? COMMAND_NAMES[request.type];
  const isKeepAlive = request.type === 'leaseKeepAlive';
  const key = isKeepAlive ? `${client} ${formatHex(request.id)}` : `${client} ${blocking ?? ''}`;
  const last = state.commands.get(key);
  const isStart = blocking === undefined ? !isKeepAlive && text === last?.text : request.type === 'leaseGrant';
  const endpointCount = endpointCountOf(name, action);
  const hasOtherEndpoints = last?.endpointCount !== undefined && last.endpointCount !== endpointCount;
  const isPart = last?.name === name && time >= last.from && time <= last.until && !isStart && !hasOtherEndpoints;
  const command: TypedCommand = isPart ? last : { name, firstCall: id, text, from: time, until: time };
  state.commands.set(key, { ...command, endpointCount, from: time, until: blocking || part || isKeepAlive ? FOREVER : -1 });
  const isAutomatic = isKeepAlive && isPart;
  const waitsByDesign = observedElection(blocking) !== undefined || call.partOf?.step === 'wait';
  state.calls.set(id, {
    key,
    first: command.firstCall,
    name: blocking?.split(' ')[0] ?? name,
    awaitedSince: isAutomatic || waitsByDesign ? undefined : time,
    listsResult: isAutomatic
      ? 'never'
      : blocking === undefined || (observedElection(blocking) && request.type === 'range')
        ? 'always'
        : 'ifFailed',
  });
  // `move-leader` first asks for the leader, and names its member only in a later request.
  const memberRequest = memberRequestOf(request);
  if (isPart && memberRequest !== undefined)
    state.list = state.list.map((each) =>
      each.type === 'action' && each.call === command.firstCall ? { ...each, memberRequest } : each,
    );
  if (isPart) return;
  const { clients } = state.cluster;
  if (clients.length < 2 && client !== PAGE_CLIENT && !clients.includes(client))
    state.cluster = { ...state.cluster, clients: [...clients, client] };
  const argument = request.type === 'leaseGrant' ? ` ${request.ttl}` : request.type === 'compaction' ? ` ${request.revision}` : '';
  const description = { is: 'call', members: [], text: blocking ?? part?.name ?? `${callLabel(action)}${argument}` } as const;
  state.actions = [...state.actions, { type: 'action', action: description, sources: [action], memberRequest, call: id, client }];
}

/** Undefined unless the command asks each of its endpoints, and this call is one of those requests. */
function endpointCountOf(name: string, action: CallAction): number | undefined {
  if (!name.startsWith('endpoint') && name !== 'defrag') return undefined;
  const count = commandPartOf(action)?.count ?? 1;
  const isPreparation = count === 1 && ['authenticate', 'memberList'].includes(action.request.type);
  return isPreparation ? undefined : count;
}

export function endCommandCall(fold: Fold, call: CallFrame, { time }: Row, context: FoldContext): void {
  const state = fold.changeState;
  const own = state.calls.get(call.id);
  if (own === undefined) return;
  state.calls.delete(call.id);
  const command = state.commands.get(own.key);
  const isRunning =
    call.command !== undefined || call.partOf !== undefined || [...state.calls.values()].some(({ key }) => key === own.key);
  if (command?.until === FOREVER && !isRunning)
    state.commands.set(own.key, { ...command, ...nextCallTime(fold, own, call, time, context) });
  const hasFailed = call.state === 'error' || call.state === 'timeout';
  // The repetition of a keep-alive that finds no lease ends its command.
  const isLast = own.listsResult === 'never' && call.state === 'ok' && !state.leases.has(own.key.split(' ')[1] ?? '');
  if (isLast || own.listsResult === 'always' || (own.listsResult === 'ifFailed' && hasFailed))
    addChange(fold, {
      type: 'result',
      call: own.first,
      ended: call.id,
      isLost: false,
      state: call.state === 'timeout' ? own.firstWait : undefined,
    });
}

/** The client library sends the next keep-alive a third of the TTL after a response. A console sends its next request at once. */
function nextCallTime(
  { changeState }: Fold,
  { key, name }: CommandCall,
  { state }: CallFrame,
  time: number,
  { timing }: FoldContext,
) {
  if (state === 'canceled') return { until: -1 };
  if (name !== COMMAND_NAMES.leaseKeepAlive) return { until: time + timing.electionTimeout };
  const ttl = state === 'ok' ? (changeState.leases.get(key.split(' ')[1] ?? '')?.ttl ?? 0) : 0;
  const from = time + Math.floor((ttl * SECOND) / 3);
  return { from, until: from + MAX_KEEP_ALIVE_DELAY };
}

/** Records where a request had waited when it timed out. It also records whether a write was certainly lost by then. */
export function withTimeoutCause({ fold, frame }: Instant, change: ChangeData): ChangeData {
  const call = change.type === 'result' ? fold.calls.get(change.ended) : undefined;
  if (change.type !== 'result' || call?.state !== 'timeout') return change;
  const last = requestStateOf(frame(), call);
  // A read that no majority has confirmed goes on waiting after its member has lost its leader, which is not the cause.
  const state = last?.type === 'noLeader' && change.state?.type === 'readIndex' ? change.state : last;
  return { ...change, state, isLost: !fold.changeState.hasCopies && writeOutcomeOf(frame(), call) === 'lost' };
}

export function waitingRequests({ fold, frame, isLate }: Instant): readonly ChangeData[] {
  const changes: ChangeData[] = [];
  for (const [id, own] of fold.changeState.calls) {
    const call = fold.calls.get(id);
    if (call === undefined || call.watch !== undefined || own.awaitedSince === undefined || !isLate(own.awaitedSince)) continue;
    const state = requestStateOf(frame(), call);
    fold.changeState.calls.set(id, { ...own, awaitedSince: undefined, firstWait: state });
    if (call.answer === undefined) changes.push({ type: 'waits', call: own.first, command: own.name, state });
  }
  return changes;
}

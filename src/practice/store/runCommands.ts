/** Runs an exercise's commands on the engine's MVCC store. This gives the answer, and what the chart draws. */
import { assert, prefixEnd, ZERO_ID } from '../../base/index.ts';
import {
  beginWrite,
  type Compare,
  compact,
  compactStep,
  compareHolds,
  createKv,
  createWatcher,
  currentRevision,
  DEFAULT_RANGE_OPTIONS,
  endWrite,
  type KeyRange,
  type KeyValue,
  type Kv,
  range,
  syncWatchers,
  takeWatchResponses,
  writeDelete,
  writePut,
} from '../../engine/kv/index.ts';
import type {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  ResponseHeader,
  TxnOperationResponse,
} from '../../engine/server/index.ts';
import type { StoreOverlays } from '../../view/index.ts';
import {
  commandLine,
  getCommand,
  type KeyAndValue,
  type KeySelector,
  type ReadCommand,
  type StoreCommand,
  type StoreOutcomes,
  type TxnCommand,
  type WriteCommand,
} from './storeQuestion.ts';

export interface SolvedStore {
  /** After the last command. */
  readonly kv: Kv;
  /** The store's revision after each command. */
  readonly revisions: readonly number[];
  /** One for each request that the question is about. */
  readonly overlays: readonly StoreOverlays[];
  readonly outcomes: StoreOutcomes;
}

type AskedRequests = Pick<SolvedStore, 'overlays' | 'outcomes'>;
type SingleRequest = PutRequest | DeleteRangeRequest | RangeRequest;

const WATCH_ID = 1;

export function runCommands(commands: readonly StoreCommand[]): SolvedStore {
  const kv = createKv();
  const txns: ReturnType<typeof runTxn>[] = [];
  let lastGet: AskedRequests | undefined;
  let readWatch: (() => AskedRequests) | undefined;
  const revisions = commands.map((command) => {
    if (command.type === 'txn') txns.push(runTxn(kv, command));
    else if (command.type === 'get') lastGet = runGet(kv, command);
    else if (command.type === 'watch') readWatch = openWatch(kv, command);
    else if (command.type === 'compaction') {
      assert(compact(kv, command.revision).ok, 'the compacted revision exists');
      compactStep(kv, Number.POSITIVE_INFINITY);
    } else execute(kv, requestOf(command));
    return currentRevision(kv);
  });
  const race: AskedRequests = {
    overlays: txns.map((request) => ({ request })),
    outcomes: { txn: { type: 'branches', succeeded: txns.map(({ response }) => response.succeeded) } },
  };
  return { kv, revisions, ...(readWatch?.() ?? lastGet ?? race) };
}

function runGet(kv: Kv, command: ReadCommand): AskedRequests {
  const request = requestOf(command);
  const response = execute(kv, request);
  const overlays = [
    { request: { call: 0, text: commandLine(command), state: response ? 'ok' : 'failed', request, response } },
  ] as const;
  if (response?.type !== 'range') return { overlays, outcomes: { get: { type: 'compacted' } } };
  const [keyMetadata] = response.kvs.map(
    ({ version, createRevision, modRevision }) => ({ type: 'metadata', version, createRevision, modRevision }) as const,
  );
  return { overlays, outcomes: { get: { type: 'keys', items: response.kvs.map(itemOf) }, keyMetadata } };
}

/** @returns a function that reads what the watch has received */
function openWatch(kv: Kv, command: ReadCommand): () => AskedRequests {
  const flags = { prevKv: false, noPut: false, noDelete: false, progressNotify: false };
  const request = { type: 'watch', ...rangeOf(command), startRevision: command.revision, ...flags } as const;
  const call = { call: WATCH_ID, text: commandLine(command), request };
  const from = command.revision || currentRevision(kv) + 1;
  createWatcher(kv, WATCH_ID, request);
  syncWatchers(kv);
  return () => {
    const responses = takeWatchResponses(kv);
    const received = responses.flatMap(({ events }) => events.map((event) => event.kv));
    const compactRevision = responses[0]?.compactRevision ?? 0;
    const end = compactRevision > 0 ? { compactRevision, reason: '' } : undefined;
    return {
      overlays: [
        { request: { ...call, state: end ? 'failed' : 'ok' }, watches: [{ ...call, client: 0, member: 0, from, received, end }] },
      ],
      outcomes: { watch: end ? { type: 'compacted' } : { type: 'events', items: received.map(itemOf) } },
    };
  };
}

function runTxn(kv: Kv, command: TxnCommand) {
  const compare = compareOf(command);
  const success = requestOf(command.success);
  const failure = requestOf(getCommand(command.key));
  const succeeded = compareHolds(kv, compare);
  const response = execute(kv, succeeded ? success : failure);
  assert(response !== undefined, 'a txn reads only the current revision');
  return {
    call: 0,
    text: commandLine(command),
    state: 'ok',
    request: { type: 'txn', compare: [compare], success: [success], failure: [failure] },
    response: { type: 'txn', header: headerOf(kv), succeeded, responses: [response] },
  } as const;
}

/** Undefined if the revision is compacted. */
function execute(kv: Kv, request: SingleRequest): TxnOperationResponse | undefined {
  if (request.type === 'range') {
    const result = range(kv, request);
    assert(result.ok || result.error.code === 'compacted', 'no exercise reads a future revision');
    return result.ok ? { type: 'range', header: headerOf(kv), ...result.value } : undefined;
  }
  const write = beginWrite(kv);
  const result = request.type === 'put' ? writePut(write, request) : writeDelete(write, request);
  endWrite(write);
  const header = headerOf(kv);
  return 'deleted' in result ? { type: 'deleteRange', header, ...result } : { type: 'put', header, prevKv: undefined };
}

function requestOf(command: WriteCommand | ReadCommand): SingleRequest {
  if (command.type === 'put') return { ...command, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
  if (command.type === 'del') return { type: 'deleteRange', ...rangeOf(command), prevKv: false };
  return { type: 'range', ...DEFAULT_RANGE_OPTIONS, ...rangeOf(command), revision: command.revision, serializable: false };
}

function compareOf({ target, key, operand }: TxnCommand): Compare {
  const common = { key, rangeEnd: '', result: 'equal' } as const;
  if (target === 'value') return { ...common, target, value: operand };
  if (target === 'version') return { ...common, target, version: Number(operand) };
  return target === 'mod'
    ? { ...common, target, modRevision: Number(operand) }
    : { ...common, target, createRevision: Number(operand) };
}

function rangeOf({ key, isPrefix }: KeySelector): KeyRange {
  return { key, rangeEnd: isPrefix ? prefixEnd(key) : '' };
}

function headerOf(kv: Kv): ResponseHeader {
  return { clusterId: ZERO_ID, memberId: ZERO_ID, revision: currentRevision(kv), raftTerm: 0 };
}

function itemOf({ key, value, version }: KeyValue): KeyAndValue {
  return { key, value: version === 0 ? undefined : value };
}

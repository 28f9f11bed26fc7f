/** The `check perf` and `check datascale` load tests. */
import { type Bytes, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { PutRequest, UnaryRequest } from '../../engine/server/api/index.ts';
import { CHECK, CHECK_DATASCALE, CHECK_PERF } from '../parse/commandTable.ts';
import { boolFlag, textFlag } from '../parse/flags.ts';
import { goQuote } from '../parse/goText.ts';
import { renderBar } from '../print/progressBar.ts';
import { defaultPut, rangeRequest } from '../program/defaultRequests.ts';
import {
  type Connection,
  call,
  callOrInterrupt,
  type ExitCode,
  emitHint,
  INTERRUPTED,
  now,
  type OutcomeOf,
  print,
  printError,
  type Steps,
} from '../program/effects.ts';
import { keyRange } from '../program/keyRange.ts';
import { dialTimeoutOf, logInOrExit, openClient } from './clientSetup.ts';
import {
  type ClientConfig,
  type CommandContext,
  callOrExit,
  EXIT,
  exitForError,
  exitWithError,
  exitWithUsage,
} from './commandHelpers.ts';

const SECOND = 1_000_000;
const LOAD_NAMES: Readonly<Record<string, 's' | 'm' | 'l' | 'xl'>> = {
  s: 's',
  small: 's',
  m: 'm',
  medium: 'm',
  l: 'l',
  large: 'l',
  xl: 'xl',
  xLarge: 'xl',
};

/** Writes per second and number of clients for each `check perf` load. */
const RATES = {
  s: { limit: 150, clients: 50 },
  m: { limit: 1000, clients: 200 },
  l: { limit: 8000, clients: 500 },
  xl: { limit: 15000, clients: 1000 },
};
const RATE_SECONDS = 60;

/** Total writes and number of clients for each `check datascale` load. */
const SCALES = {
  s: { limit: 10_000, clients: 50 },
  m: { limit: 100_000, clients: 200 },
  l: { limit: 1_000_000, clients: 500 },
  xl: { limit: 3_000_000, clients: 1000 },
};
const PAIR_SIZE = 1024;

/** The shape of the key-value pairs that a check writes. */
interface Pairs {
  readonly prefix: Bytes;
  readonly keySize: number;
  readonly valueSize: number;
}

/** A workload: the data to write, its schedule, and its progress bar. */
interface Load {
  readonly pairs: Pairs;
  /** The maximum number of puts in flight. */
  readonly clients: number;
  /** The time of the next put, given `sent` puts with the latest at `last` (µs since the start); undefined when done. */
  dueAt(sent: number, last: number): number | undefined;
  /** The value for the progress bar. @param elapsed µs */
  progress(done: number, elapsed: number): number;
  readonly total: number;
  /** µs between progress bar updates. */
  readonly barInterval: number;
}

/** The latency of each write in seconds, error counts by message, and the total duration. */
interface Report {
  readonly latencies: readonly number[];
  readonly errors: ReadonlyMap<Bytes, number>;
  readonly seconds: number;
}

/** `check perf`: writes at a steady rate for a minute, then reports whether the cluster kept up. An interrupt stops the writes. */
export function* checkPerf(context: CommandContext): Steps<ExitCode> {
  const { flags } = context;
  const size = sizeOf(context);
  if (size === undefined) return yield* rejectUnknownLoad(context);
  const { limit, clients } = RATES[size];
  const prefix = textFlag(flags, CHECK_PERF.prefix);
  const opened = yield* openWithEmptyPrefix(context, clients, prefix, (text) => `'${text}'`);
  if ('exit' in opened) return opened.exit;
  const { client } = opened;
  const report = yield* runLoad(client, {
    pairs: { prefix, keySize: 256, valueSize: 1024 },
    clients,
    dueAt(sent, last) {
      // Puts that missed their slot are not made up later.
      const due = sent === 0 ? 0 : Math.ceil(last + SECOND / limit);
      return due < RATE_SECONDS * SECOND ? due : undefined;
    },
    progress: (_, elapsed) => Math.min(RATE_SECONDS, Math.floor(elapsed / SECOND)),
    total: RATE_SECONDS,
    barInterval: SECOND,
  });
  const removed = yield* callThroughInterrupt(
    client,
    { type: 'deleteRange', ...keyRange(prefix, true, false, ''), prevKv: false },
    30 * SECOND,
  );
  if (!removed.ok) yield* print(`FAIL: Cleanup failed during key deletion: ERROR(${describeApiError(removed.error).text})\n`);
  const exit = yield* compactAndDefrag(context, client, removed.ok ? removed.response.header.revision : undefined);
  if (exit !== undefined) return exit;
  return yield* printVerdict(report, limit);
}

/** `check datascale`: writes as fast as possible, then reports how much the first endpoint's store grew. */
export function* checkDatascale(context: CommandContext): Steps<ExitCode> {
  const size = sizeOf(context);
  if (size === undefined) return yield* rejectUnknownLoad(context);
  const { limit, clients } = SCALES[size];
  const prefix = textFlag(context.flags, CHECK_DATASCALE.prefix);
  const opened = yield* openWithEmptyPrefix(context, clients, prefix, (text) => text);
  if ('exit' in opened) return opened.exit;
  const { client } = opened;
  const before = yield* storeSize(client, 'before');
  if (before === undefined) return EXIT.error;
  const what = `${limit} key-value pairs, ${PAIR_SIZE} bytes per key-value, ${clients} concurrent clients`;
  yield* print(`Start data scale check for work load [${what}].\n`);
  const report = yield* runLoad(client, {
    pairs: { prefix, keySize: PAIR_SIZE / 2, valueSize: PAIR_SIZE / 2 },
    clients,
    dueAt: (sent) => (sent < limit ? 0 : undefined),
    progress: (done) => done,
    total: limit,
    barInterval: SECOND / 5,
  });
  const after = yield* storeSize(client, 'after');
  if (after === undefined) return EXIT.error;
  const removed = yield* callThroughInterrupt(
    client,
    { type: 'deleteRange', ...keyRange(prefix, true, false, ''), prevKv: false },
    undefined,
  );
  if (!removed.ok) return yield* exitForError(client, 'deleteRange', removed.error, undefined);
  const exit = yield* compactAndDefrag(context, client, removed.response.header.revision);
  if (exit !== undefined) return exit;
  if (report.errors.size > 0) {
    yield* printErrors(report);
    return EXIT.error;
  }
  yield* print(`PASS: Approximate system memory used : ${((after - before) / (1024 * 1024)).toFixed(2)} MB.\n`);
  yield* emitHint({ code: 'storeAsMemory' });
  return EXIT.success;
}

/**
 * Opens a client and checks that no keys exist under the prefix.
 * @param quote quotes the delete command in the error message
 */
function* openWithEmptyPrefix(
  context: CommandContext,
  clientCount: number,
  prefix: Bytes,
  quote: (text: Bytes) => Bytes,
): Steps<{ readonly client: ClientConfig } | { readonly exit: ExitCode }> {
  let opened = yield* openClient(context);
  // Each of etcdctl's clients logs in. Here the last one sends all requests.
  for (let count = 1; count < clientCount && opened.ok; count++)
    opened = yield* logInOrExit(opened.value, opened.value.login, dialTimeoutOf(opened.value.flags));
  if (!opened.ok) return { exit: opened.error };
  const range = keyRange(prefix, true, false, '');
  const found = yield* callOrExit(opened.value, { ...rangeRequest(range.key, range.rangeEnd), limit: 1 }, undefined);
  if (!found.ok) return { exit: found.error };
  if (found.value.kvs.length === 0) return { client: opened.value };
  const command = quote(`etcdctl del --prefix ${prefix}`);
  return {
    exit: yield* exitWithError(EXIT.invalidInput, `prefix ${goQuote(prefix)} has keys. Delete with ${command} first`),
  };
}

/**
 * Compacts and defragments if the flags request it. Returns an exit code only on failure.
 *
 * @param revision the revision of the cleanup delete; undefined if that failed
 */
function* compactAndDefrag(
  { flags }: CommandContext,
  client: ClientConfig,
  revision: number | undefined,
): Steps<ExitCode | undefined> {
  if (boolFlag(flags, CHECK.autoCompact) && revision !== undefined) {
    yield* print(`Compacting with revision ${revision}\n`);
    const compacted = yield* callThroughInterrupt(client, { type: 'compaction', revision, physical: true }, undefined);
    if (!compacted.ok) return yield* exitForError(client, 'compaction', compacted.error, undefined);
    yield* print(`Compacted with revision ${revision}\n`);
  }
  if (boolFlag(flags, CHECK.autoDefrag)) {
    for (const endpoint of client.endpoints) {
      yield* print(`Defragmenting ${goQuote(utf8Encode(endpoint))}\n`);
      const one = { ...client, endpoints: [endpoint] };
      const done = yield* callThroughInterrupt(one, { type: 'defragment' }, undefined);
      if (!done.ok) return yield* exitForError(one, 'defragment', done.error, undefined);
      yield* print(`Defragmented ${goQuote(utf8Encode(endpoint))}\n`);
    }
  }
  return undefined;
}

/** Returns the bytes in use in the first endpoint's store. On failure, prints etcdctl's message and returns undefined. */
function* storeSize(client: ClientConfig, when: 'before' | 'after'): Steps<number | undefined> {
  const status = yield* callThroughInterrupt(
    { ...client, endpoints: client.endpoints.slice(0, 1) },
    { type: 'status' },
    10 * SECOND,
  );
  if (status.ok) return status.response.dbSizeInUse;
  yield* print(`FAIL: Could not read process_resident_memory_bytes ${when} the put operations.\n`);
  return undefined;
}

/**
 * Makes a call, retrying it after the first interrupt, which is meant for the write phase. A second interrupt kills the program.
 */
function* callThroughInterrupt<R extends UnaryRequest>(
  connection: Connection,
  request: R,
  timeout: number | undefined,
): Steps<OutcomeOf<R>> {
  const outcome = yield* callOrInterrupt(connection, request, timeout);
  return outcome === INTERRUPTED ? yield* call(connection, request, timeout) : outcome;
}

/** Runs a workload with at most `clients` puts in flight, and shows its progress. The first interrupt stops it. */
function* runLoad(client: ClientConfig, load: Load): Steps<Report> {
  yield { type: 'catchInterrupt' };
  const startedAt = yield* now();
  const started = new Map<number, number>();
  const latencies: number[] = [];
  const errors = new Map<Bytes, number>();
  let sent = 0;
  let last = 0;
  let isFinished = false;
  let lastBar = '';
  let at = startedAt;
  let nextUpdate = startedAt;
  const show = function* (): Steps<void> {
    const bar = renderBar(load.progress(latencies.length, at - startedAt), load.total, at - startedAt);
    if (bar !== lastBar) yield* printError(`\r${bar}`);
    lastBar = bar;
    while (nextUpdate <= at) nextUpdate += load.barInterval;
  };
  for (;;) {
    if (at >= nextUpdate) yield* show();
    const due = isFinished ? undefined : load.dueAt(sent, last);
    if (due === undefined && started.size === 0) break;
    const canSend = due !== undefined && started.size < load.clients;
    if (canSend && due <= at - startedAt) {
      started.set(++sent, at);
      last = at - startedAt;
      yield { type: 'begin', call: sent, connection: client, request: pairOf(load.pairs, sent), timeout: undefined };
      continue;
    }
    const until = Math.min(nextUpdate, canSend ? startedAt + due : Number.POSITIVE_INFINITY);
    const reply = yield { type: 'receive', input: false, until };
    at = yield* now();
    if (reply.type === 'interrupted') isFinished = true;
    if (reply.type !== 'answer') continue;
    latencies.push((at - (started.get(reply.call) ?? at)) / SECOND);
    started.delete(reply.call);
    if (!reply.outcome.ok) count(errors, reply.outcome.error);
  }
  yield* show();
  yield* printError('\n');
  return { latencies, errors, seconds: (at - startedAt) / SECOND };
}

function* printVerdict(report: Report, limit: number): Steps<ExitCode> {
  const { latencies, errors, seconds } = report;
  const rate = latencies.length / Math.max(seconds, 1e-6);
  const slowest = latencies.reduce((most, one) => Math.max(most, one), 0);
  const mean = latencies.reduce((sum, one) => sum + one, 0) / Math.max(1, latencies.length);
  const stddev = Math.sqrt(latencies.reduce((sum, one) => sum + (one - mean) ** 2, 0) / Math.max(1, latencies.length));
  if (errors.size > 0) yield* printErrors(report);
  const isFast = rate / limit > 0.9;
  const writes = Math.floor(rate) + 1;
  yield* print(isFast ? `PASS: Throughput is ${writes} writes/s\n` : `FAIL: Throughput too low: ${writes} writes/s\n`);
  yield* print(
    slowest > 0.5
      ? `Slowest request took too long: ${slowest.toFixed(6)}s\n`
      : `PASS: Slowest request took ${slowest.toFixed(6)}s\n`,
  );
  yield* print(stddev > 0.1 ? `Stddev too high: ${stddev.toFixed(6)}s\n` : `PASS: Stddev is ${stddev.toFixed(6)}s\n`);
  const passes = errors.size === 0 && isFast && slowest <= 0.5 && stddev <= 0.1;
  yield* print(passes ? 'PASS\n' : 'FAIL\n');
  return passes ? EXIT.success : EXIT.error;
}

function* printErrors({ errors }: Report): Steps<void> {
  yield* print('FAIL: too many errors\n');
  for (const [text, times] of errors) yield* print(`FAIL: ERROR(${text}) -> ${times}\n`);
}

function sizeOf(context: CommandContext): 's' | 'm' | 'l' | 'xl' | undefined {
  const name = textFlag(context.flags, CHECK.load);
  return Object.hasOwn(LOAD_NAMES, name) ? LOAD_NAMES[name] : undefined;
}

function rejectUnknownLoad(context: CommandContext): Steps<ExitCode> {
  return exitWithUsage(context, `unknown load option ${textFlag(context.flags, CHECK.load)}`, EXIT.badFeature);
}

function count(errors: Map<Bytes, number>, error: ApiError): void {
  const { text } = describeApiError(error);
  errors.set(text, (errors.get(text) ?? 0) + 1);
}

/** Builds the nth put. Keys are sequential here; etcdctl generates random ones. */
function pairOf({ prefix, keySize, valueSize }: Pairs, number: number): PutRequest {
  const key = prefix + String(number).padStart(keySize, '0');
  return defaultPut(key, '\0'.repeat(valueSize), ZERO_ID);
}

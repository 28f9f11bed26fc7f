/** The `watch` command, including its interactive mode and running a program for each event. */
import { assert, type Bytes, fail, ok, type Result, utf8Decode, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { WatchRequest, WatchResponse } from '../../engine/server/api/index.ts';
import { WATCH } from '../parse/commandTable.ts';
import { boolFlag, intFlag, type ParsedFlags, parseFlags } from '../parse/flags.ts';
import { goQuote } from '../parse/goText.ts';
import {
  type ExitCode,
  emitHint,
  type Program,
  print,
  printError,
  type Steps,
  type StreamEvent,
  type StreamNumber,
} from '../program/effects.ts';
import type { Hint } from '../program/hints.ts';
import { keyRange } from '../program/keyRange.ts';
import { createIdleKeeper, type LeaseKeeper, nextKeeperEvent, runChildProgram } from '../program/leaseKeepAlive.ts';
import { execute } from './builtInPrograms.ts';
import { openClient } from './clientSetup.ts';
import {
  type ClientConfig,
  type CommandContext,
  display,
  EXIT,
  emitErrorHint,
  exitWithError,
  exitWithUsage,
} from './commandHelpers.ts';
import { hintForKeys } from './keyHints.ts';
import { splitWords } from './txnParser.ts';

/** The parsed arguments of a watch. */
interface WatchArgs {
  readonly args: readonly Bytes[];
  readonly flags: ParsedFlags;
  /** The program to run for each event; empty if there is none. */
  readonly exec: readonly Bytes[];
}

/** The values of ETCDCTL_WATCH_KEY and ETCDCTL_WATCH_RANGE_END; '' if unset. */
interface KeyVariables {
  readonly key: Bytes;
  readonly end: Bytes;
}

/** An open watch. */
interface OpenWatch {
  readonly request: WatchRequest;
  readonly exec: readonly Bytes[];
  /** About its keys, for when the server has answered. */
  readonly hint: Hint | undefined;
}

const NO_COMMANDS = 'bad number of arguments (found separator --, but no commands)';
const CONFLICT = 'bad number of arguments (found conflicting environment key)';
const NO_KEY = 'bad number of arguments';

/** `watch [options] [key or prefix] [range_end] [-- exec …]`; ends by an interrupt, or when the server ends it. */
export function* watch(context: CommandContext): Steps<ExitCode> {
  const { flags } = context;
  const variables: KeyVariables = {
    key: utf8Encode(context.options.env.ETCDCTL_WATCH_KEY ?? ''),
    end: utf8Encode(context.options.env.ETCDCTL_WATCH_RANGE_END ?? ''),
  };
  if (variables.key === '' && variables.end !== '')
    return yield* exitWithUsage(context, `ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=${goQuote(variables.end)}`);
  if (boolFlag(flags, WATCH.interactive)) return yield* watchInteractively(context, variables);
  const read = parseWatchArgs(context, variables);
  if (!read.ok) return yield* exitWithUsage(context, read.error);
  const client = yield* openClient(context);
  if (!client.ok) return client.error;
  const request = watchRequest(read.value);
  if (!request.ok) return yield* exitWithUsage(context, request.error);
  const open: OpenWatch = { request: request.value, exec: read.value.exec, hint: hintForWatch(read.value, variables) };
  const keeper = createIdleKeeper(client.value);
  yield* openWatch(client.value, 1, open.request);
  for (;;) {
    const reply = yield* nextKeeperEvent(keeper);
    assert(reply.type === 'event', 'a watch receives from its stream', { reply: reply.type });
    const eventResult = yield* handleEvent(context, client.value, keeper, open, reply.event);
    if (eventResult === 'continue') continue;
    if (eventResult !== 'canceled') return eventResult;
    const exitCode = yield* exitWithError(EXIT.interrupted, 'watch is canceled by the server');
    yield* hintAtEnd(client.value, open, reply.event);
    return exitCode;
  }
}

/** `watch -i`: reads one command per line, `watch …` or `progress`, until standard input ends. */
function* watchInteractively(context: CommandContext, variables: KeyVariables): Steps<ExitCode> {
  const opened = yield* openClient(context);
  if (!opened.ok) return opened.error;
  const client = opened.value;
  const keeper = createIdleKeeper(client);
  const watches = new Map<StreamNumber, OpenWatch>();
  for (;;) {
    const reply = yield* nextKeeperEvent(keeper, true);
    if (reply.type === 'event') {
      const open = watches.get(reply.stream);
      assert(open !== undefined, 'a stream is a watch', { stream: reply.stream });
      const eventResult = yield* handleEvent(context, client, keeper, open, reply.event);
      if (eventResult === 'continue') continue;
      if (eventResult !== 'canceled') return eventResult;
      // The session continues without this watch.
      watches.delete(reply.stream);
      yield { type: 'close', stream: reply.stream };
      yield* hintAtEnd(client, open, reply.event);
      continue;
    }
    if (reply.type !== 'line') return yield* exitWithError(EXIT.invalidInput, 'error reading watch request line: EOF');
    const { line } = reply;
    const words = splitWords(line);
    if (words === undefined) return yield* exitWithError(EXIT.invalidInput, 'invalid syntax');
    const [command] = words;
    if (command === undefined) yield* printError(`Invalid command: ${line} (watch and progress supported)\n`);
    else if (command === 'progress') {
      // Without a watch, etcd's client sends the request on a new stream whose responses are never read.
      if (watches.size === 0) continue;
      // The outcome is ignored: a stream that is lost meanwhile is reopened.
      yield { type: 'requestProgress', streams: [...watches.keys()] };
    } else if (command !== 'watch') yield* printError(`Invalid command ${line} (only support watch)\n`);
    else if (words.length < 2 && variables.key === '')
      yield* printError(`Invalid command ${line} (command type or key is not provided)\n`);
    else {
      const read = parseInteractiveArgs(words.slice(1), variables);
      if (!read.ok) return yield* exitWithUsage(context, read.error);
      const request = watchRequest(read.value);
      if (!request.ok) {
        yield* printError(`Invalid command ${line} (${request.error})\n`);
        continue;
      }
      const stream = ++keeper.streams;
      watches.set(stream, { request: request.value, exec: read.value.exec, hint: hintForWatch(read.value, variables) });
      yield* openWatch(client, stream, request.value);
    }
  }
}

function* openWatch(client: ClientConfig, stream: StreamNumber, request: WatchRequest): Steps<void> {
  yield { type: 'open', stream, connection: client, requireLeader: true, request };
}

/** Prints a watch response and runs the program for each event. Returns an exit code if the command must exit. */
function* handleEvent(
  context: CommandContext,
  client: ClientConfig,
  keeper: LeaseKeeper,
  open: OpenWatch,
  event: StreamEvent,
): Steps<ExitCode | 'continue' | 'canceled'> {
  const response = toResponse(event);
  // The creation response prints nothing unless the watch was rejected.
  if (response.created && !response.canceled) {
    yield* emitHint(open.hint);
    return 'continue';
  }
  if (response.canceled) yield* printError(`watch was canceled (${describeEnd(response)})\n`);
  else if (response.events.length === 0) yield* print(`progress notify: ${response.header.revision}\n`);
  const exit = yield* showEvents(response, client);
  if (exit !== EXIT.success) return exit;
  if (open.exec.length > 0) {
    for (const { type, kv } of response.events) {
      const env = {
        ...context.options.env,
        ETCD_WATCH_REVISION: String(response.header.revision),
        ETCD_WATCH_EVENT_TYPE: `"${type.toUpperCase()}"`,
        ETCD_WATCH_KEY: utf8Decode(goQuote(kv.key)),
        ETCD_WATCH_VALUE: utf8Decode(goQuote(kv.value)),
      };
      const failureCode = yield* runForEvent(context, keeper, open.exec, env);
      if (failureCode !== undefined) return failureCode;
    }
  }
  return response.canceled ? 'canceled' : 'continue';
}

/** Prints events separately with the `simple` writer, so each is tagged with its revision. Other writers use the last revision. */
function* showEvents(response: WatchResponse, client: ClientConfig): Steps<ExitCode> {
  const parts = client.writer === 'simple' ? response.events.map((event) => ({ ...response, events: [event] })) : [response];
  for (const part of parts) {
    const exit = yield* display(part, client, undefined, part.events.at(-1)?.kv.modRevision);
    if (exit !== EXIT.success) return exit;
  }
  return EXIT.success;
}

/** Runs the program for one event to completion. Returns an exit code only on failure. */
function* runForEvent(
  context: CommandContext,
  keeper: LeaseKeeper,
  exec: readonly Bytes[],
  env: Readonly<Record<string, string>>,
): Steps<ExitCode | undefined> {
  let error: Bytes | undefined;
  function* child(): Program {
    const result = yield* execute(exec, env, context.etcdctl);
    error = result.error;
    return result.code;
  }
  yield* runChildProgram(keeper, child());
  if (error === undefined) return undefined;
  yield* printError(`command [${exec.map(goQuote).join(' ')}] error (${error})\n`);
  return EXIT.error;
}

/** Parses and validates the arguments before connecting. Like etcdctl, it inspects the raw words, including flags. */
function parseWatchArgs(context: CommandContext, variables: KeyVariables): Result<WatchArgs, Bytes> {
  const words = wordsAfterCommand(context.words);
  const dash = words.indexOf('--');
  const { args, flags } = context;
  if (dash >= 0 && dash === words.length - 1) return fail(NO_COMMANDS);
  if (dash < 0 && words.length === 0 && variables.key === '') return fail(NO_KEY);
  if (variables.key !== '' && (dash < 0 ? args.length > 0 : hasOwnKey(args, words, dash))) return fail(CONFLICT);
  const named = [...keysOf(variables), ...args];
  if (dash < 0) return ok({ args: named, flags, exec: [] });
  const exec = words.slice(dash + 1);
  // The key arguments end at the last occurrence of the program's name, even if that is one of the program's arguments.
  const end = named.lastIndexOf(exec[0] ?? '');
  return ok({ args: named.slice(0, Math.max(0, end)), flags, exec });
}

/** Whether a positional argument precedes `--`, found by matching the arguments against the raw words from the end. */
function hasOwnKey(args: readonly Bytes[], words: readonly Bytes[], dash: number): boolean {
  let raw = words.length - 1;
  for (let i = args.length - 1; i >= 0; i--) {
    if (args[i] === words[raw]) raw--;
    else if (raw === dash) return true;
  }
  return false;
}

/** Like {@link parseWatchArgs}, for the words after `watch` in an interactive session. */
function parseInteractiveArgs(words: readonly Bytes[], variables: KeyVariables): Result<WatchArgs, Bytes> {
  const dash = words.indexOf('--');
  if (dash >= 0 && dash === words.length - 1) return fail(NO_COMMANDS);
  const flags = parseFlags(Object.values(WATCH), words);
  if (!flags.ok) return fail(flags.error.text);
  const { args } = flags.value;
  if (dash < 0 && args.length === 0 && variables.key === '') return fail(NO_KEY);
  if (dash < 0 && args.length > 0 && variables.key !== '') return fail(CONFLICT);
  const named = [...keysOf(variables), ...args];
  if (dash < 0) return ok({ args: named, flags: flags.value, exec: [] });
  const exec = words.slice(dash + 1);
  return ok({ args: named.slice(0, Math.max(0, named.lastIndexOf(exec[0] ?? ''))), flags: flags.value, exec });
}

function keysOf({ key, end }: KeyVariables): Bytes[] {
  return key === '' ? [] : end === '' ? [key] : [key, end];
}

function watchRequest({ args, flags }: WatchArgs): Result<WatchRequest, Bytes> {
  const [first, second] = args;
  if (first === undefined) return fail(NO_KEY);
  const prefix = boolFlag(flags, WATCH.prefix);
  if (prefix && args.length === 2) return fail('`range_end` and `--prefix` are mutually exclusive');
  return ok({
    type: 'watch',
    // With three or more arguments, the second is ignored too.
    ...keyRange(first, prefix, false, args.length === 2 ? (second ?? '') : ''),
    startRevision: intFlag(flags, WATCH.rev),
    prevKv: boolFlag(flags, WATCH.prevKv),
    progressNotify: boolFlag(flags, WATCH.progressNotify),
    noPut: false,
    noDelete: false,
  });
}

/** There is none for a key from the environment, because a corrected line would conflict with it. */
function hintForWatch({ args, flags, exec }: WatchArgs, variables: KeyVariables): Hint | undefined {
  if (variables.key !== '') return undefined;
  if (args.length > 2) return { code: 'dropped', words: args.slice(1).map(utf8Decode), instead: undefined };
  return hintForKeys({ name: 'watch', args, flags, isPrefix: boolFlag(flags, WATCH.prefix), isFromKey: false, exec });
}

function* hintAtEnd(client: ClientConfig, { request, hint }: OpenWatch, event: StreamEvent): Steps<void> {
  const { startRevision } = request;
  const error: ApiError | undefined = event.type === 'end' ? event.error : undefined;
  if (error !== undefined) yield* emitErrorHint(client, 'watch', error, undefined, { revision: startRevision });
  else if (toResponse(event).compactRevision > 0) yield* emitHint({ code: 'watchCompacted' });
  else if (startRevision < 0) yield* emitHint({ code: 'compacted', revision: startRevision });
  else if (hint?.code === 'watchedKeys' && hint.range.is === 'backwards') yield* emitHint(hint);
}

/** Returns the client library's message for a cancelled watch. Without a reason, it reports a compacted or future revision. */
function describeEnd({ compactRevision, cancelReason }: WatchResponse): Bytes {
  if (compactRevision > 0) return describeApiError({ code: 'compacted' }).text;
  return cancelReason === '' ? describeApiError({ code: 'futureRevision' }).text : utf8Encode(cancelReason);
}

/** Converts a stream event as the client library does: an ended stream or rejected watch is a cancelled response with no header. */
function toResponse(event: StreamEvent): WatchResponse {
  let reason = '';
  if (event.type === 'message') {
    assert(event.response.type === 'watch', 'a watch is answered by its own messages');
    if (!event.response.created || !event.response.canceled) return event.response;
    reason = event.response.cancelReason;
  } else if (event.error !== undefined) reason = describeApiError(event.error).text;
  const header = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };
  return { type: 'watch', header, created: true, canceled: true, cancelReason: reason, compactRevision: 0, events: [] };
}

/** Returns the words after `watch`. If the command was abbreviated, returns all words, including `etcdctl`. */
function wordsAfterCommand(words: readonly Bytes[]): readonly Bytes[] {
  const at = words.indexOf('watch');
  return at < 0 ? ['etcdctl', ...words] : words.slice(at + 1);
}

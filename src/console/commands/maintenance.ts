/** The `alarm`, `defrag`, `move-leader` and `snapshot save` commands. */
import { type Bytes, formatHex, goJsonString, goSize, toId64, utf8Decode, utf8Encode, ZERO_ID } from '../../base/index.ts';
import { describeApiError } from '../../engine/server/api/errors.ts';
import type { AlarmMember } from '../../engine/server/api/index.ts';
import { DEFRAG, GLOBAL } from '../parse/commandTable.ts';
import { durationFlag } from '../parse/flags.ts';
import { formatGoDuration, goQuote, parseGoUint } from '../parse/goText.ts';
import { quoteWord } from '../parse/tokenize.ts';
import { wireError } from '../program/clientRetryWarnings.ts';
import { callWithin, type ExitCode, emitHint, now, print, printError, type Steps } from '../program/effects.ts';
import { callAndDisplay } from './callAndDisplay.ts';
import { configureClient, dialTimeoutOf, logInOrExit, openClient } from './clientSetup.ts';
import {
  type CommandContext,
  callOrExit,
  commandTimeout,
  display,
  EXIT,
  emitErrorHint,
  exitForError,
  exitWithError,
  exitWithUsage,
  timestamp,
} from './commandHelpers.ts';
import { clientPerEndpoint, endpointsOf, forRound } from './endpoint.ts';
import { exitWithoutId } from './invalidId.ts';
import { panic } from './txn.ts';

/** `alarm list`. */
export function* alarmList(context: CommandContext): Steps<ExitCode> {
  if (context.args.length > 0) return yield* exitWithUsage(context, 'alarm list command accepts no arguments');
  return yield* callAndDisplay(context, { type: 'alarm', action: 'get', memberId: ZERO_ID, alarm: 'none' });
}

/** `alarm disarm`: deactivates the alarms one by one. The client assembles the printed response, so it has no header. */
export function* alarmDisarm(context: CommandContext): Steps<ExitCode> {
  if (context.args.length > 0) return yield* exitWithUsage(context, 'alarm disarm command accepts no arguments');
  const timeout = commandTimeout(context);
  const opened = yield* openClient(context);
  if (!opened.ok) return opened.error;
  const client = opened.value;
  const until = (yield* now()) + timeout;
  const found = yield* callOrExit(client, { type: 'alarm', action: 'get', memberId: ZERO_ID, alarm: 'none' }, timeout);
  if (!found.ok) return found.error;
  const alarms: AlarmMember[] = [];
  for (const [i, { memberId, alarm }] of found.value.alarms.entries()) {
    const own = forRound(client, i, found.value.alarms.length);
    const remaining = until - (yield* now());
    const response = yield* callOrExit(own, { type: 'alarm', action: 'deactivate', memberId, alarm }, remaining);
    if (!response.ok) return response.error;
    alarms.push(...response.value.alarms);
  }
  if (client.writer === 'fields') return yield* panic('runtime error: invalid memory address or nil pointer dereference');
  return yield* display({ type: 'alarm', header: NO_HEADER, alarms }, client);
}

const NO_HEADER = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: 0, raftTerm: 0 };

/** `defrag [--cluster]`: defragments each endpoint, and stops only if a login fails. The output is the same for every writer. */
export function* defrag(context: CommandContext): Steps<ExitCode> {
  const timeout = commandTimeout(context);
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured.error;
  const { client, login, dialTimeout } = configured.value;
  const endpoints = yield* endpointsOf(context, DEFRAG.cluster, client);
  if (!endpoints.ok) return endpoints.error;
  let exit: ExitCode = EXIT.success;
  for (const [endpoint, own] of clientPerEndpoint(client, endpoints.value)) {
    const opened = yield* logInOrExit(own, login, dialTimeout);
    if (!opened.ok) return opened.error;
    const startedAt = yield* now();
    const outcome = yield* callWithin(opened.value, { type: 'defragment' }, timeout);
    const took = formatGoDuration((yield* now()) - startedAt);
    const member = `etcd member[${utf8Encode(endpoint)}]. took ${took}`;
    if (outcome.ok) yield* print(`Finished defragmenting ${member}\n`);
    else {
      exit = EXIT.error;
      yield* printError(`Failed to defragment ${member}. (${describeApiError(outcome.error).text})\n`);
      yield* emitErrorHint(opened.value, 'defragment', outcome.error, timeout);
    }
  }
  return exit;
}

/** `move-leader ID`: finds the leader among the endpoints and asks it to transfer leadership. */
export function* moveLeader(context: CommandContext): Steps<ExitCode> {
  const [typed] = context.args;
  if (typed === undefined || context.args.length !== 1)
    return yield* exitWithUsage(context, 'move-leader command needs 1 argument');
  const target = parseGoUint(typed, 16);
  if (!target.ok) return yield* exitWithoutId(typed, `strconv.ParseUint: parsing ${goQuote(typed)}: ${target.error}`);
  const timeout = commandTimeout(context);
  const opened = yield* openClient(context);
  if (!opened.ok) return opened.error;
  const client = opened.value;
  const until = (yield* now()) + timeout;
  for (const [, own] of clientPerEndpoint(client, client.endpoints)) {
    const reopened = yield* logInOrExit(own, client.login, dialTimeoutOf(client.flags));
    if (!reopened.ok) return reopened.error;
    const one = reopened.value;
    const status = yield* callOrExit(one, { type: 'status' }, until - (yield* now()));
    if (!status.ok) return status.error;
    const { leader, header } = status.value;
    if (leader !== header.memberId) continue;
    const targetId = toId64(target.value);
    const moved = yield* callOrExit({ ...one, command: client.command }, { type: 'moveLeader', targetId }, until - (yield* now()));
    if (!moved.ok) return moved.error;
    return yield* display(moved.value, client, `Leadership transferred from ${formatHex(leader)} to ${formatHex(targetId)}\n`);
  }
  const names = client.endpoints.map(utf8Encode).join(' ');
  const exit = yield* exitWithError(EXIT.badArgs, `no leader endpoint given at [${names}]`);
  yield* emitHint({ code: 'notLeader', endpoints: client.endpoints });
  return exit;
}

/** The source file in the client library's snapshot log lines. */
const MAINTENANCE = 'v3@v3.6.14/maintenance.go';

/** `snapshot save FILE`: delivers the file to the user. The output is the same for every writer. */
export function* snapshotSave(context: CommandContext): Steps<ExitCode> {
  const [path] = context.args;
  if (path === undefined || context.args.length !== 1)
    return yield* exitWithUsage(context, 'snapshot save expects one argument <filename>');
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured.error;
  const { client: unauthenticated, login, dialTimeout } = configured.value;
  // A snapshot can be slow, so there is no deadline unless the flag or a valid environment variable sets one.
  const hasTimeout =
    unauthenticated.flags.values.has(GLOBAL.commandTimeout.name) &&
    !unauthenticated.flags.unparsable.has(GLOBAL.commandTimeout.name);
  const timeout = hasTimeout ? durationFlag(unauthenticated.flags, GLOBAL.commandTimeout) : undefined;
  const [endpoint, ...others] = unauthenticated.endpoints;
  if (endpoint === undefined || others.length > 0) {
    const names = unauthenticated.endpoints.map(utf8Encode).join(' ');
    return yield* exitWithError(EXIT.interrupted, `snapshot must be requested to one selected node, not multiple [${names}]`);
  }
  // etcdctl creates the client and authenticates only at this point.
  const opened = yield* logInOrExit({ ...unauthenticated, logger: 'client' as const }, login, dialTimeout, EXIT.interrupted);
  if (!opened.ok) return opened.error;
  const client = opened.value;
  const part = `${path}.part`;
  const folder = /^[\s\S]*(?=\/)/.exec(path)?.[0];
  const found = folder === undefined ? undefined : yield { type: 'findFolder', path: utf8Decode(folder) || '/' };
  const folderExists = found?.type === 'folder' ? found.exists : undefined;
  if (folderExists === false || (folderExists === undefined && !isWritable(path))) {
    const exit = yield* exitWithError(EXIT.interrupted, `could not open ${part} (open ${part}: no such file or directory)`);
    if (folderExists === false) yield* emitHint({ code: 'noFolder', folder: quoteWord(utf8Decode(folder ?? '')) });
    return exit;
  }
  const log = function* (caller: string, msg: string, fields = '', logger = '', level = 'info'): Steps<void> {
    yield* printError(
      `{"level":"${level}","ts":"${yield* timestamp(context)}",${logger}"caller":"${caller}","msg":"${msg}"${fields}}\n`,
    );
  };
  const clientLogger = '"logger":"client",';
  yield* log('snapshot/v3_snapshot.go:83', 'created temporary db file', `,"path":${goJsonString(part)}`);
  const startedAt = yield* now();
  yield {
    type: 'open',
    stream: 1,
    connection: client,
    requireLeader: false,
    request: { type: 'snapshot' },
  };
  const at = `,"endpoint":${goJsonString(utf8Encode(endpoint))}`;
  const parts: string[] = [];
  let version = '';
  for (;;) {
    const reply = yield timeout === undefined
      ? { type: 'receive', input: false }
      : { type: 'receive', input: false, until: startedAt + timeout };
    const error =
      reply.type === 'timedOut'
        ? ({ code: 'deadlineExceeded' } as const)
        : reply.type === 'event' && reply.event.type === 'end'
          ? reply.event.error
          : undefined;
    if (error !== undefined) {
      // Errors on an open stream are printed in gRPC's form, not converted to etcd errors.
      const grpcText = wireError(error, endpoint);
      const wrap = (text: Bytes) => (reply.type === 'timedOut' ? text : utf8Encode(grpcText));
      if (reply.type !== 'timedOut') {
        if (parts.length === 0) yield* log(`${MAINTENANCE}:236`, 'opened snapshot stream; downloading', '', clientLogger);
        const errorField = `,"error":${goJsonString(utf8Encode(grpcText))}`;
        yield* log(`${MAINTENANCE}:304`, 'failed to receive from snapshot stream; closing', errorField, clientLogger, 'warn');
      }
      return yield* exitForError(client, 'status', error, timeout, { wrap, code: EXIT.interrupted });
    }
    if (reply.type !== 'event' || reply.event.type === 'end') break;
    const { response } = reply.event;
    if (response.type !== 'snapshot') continue;
    if (parts.length === 0) {
      yield* log(`${MAINTENANCE}:236`, 'opened snapshot stream; downloading', '', clientLogger);
      yield* log('snapshot/v3_snapshot.go:96', 'fetching snapshot', at);
    }
    parts.push(response.blob);
    if (response.version !== '') version = response.version;
  }
  const data = parts.join('');
  const took = formatGoDuration((yield* now()) - startedAt);
  yield* log(`${MAINTENANCE}:302`, 'completed snapshot read; closing', '', clientLogger);
  const fields = `${at},"size":"${goSize(data.length)}","took":"${took}","etcd-version":"${version}"`;
  yield* log('snapshot/v3_snapshot.go:111', 'fetched snapshot', fields);
  if (path === '')
    return yield* exitWithError(EXIT.interrupted, 'could not rename .part to  (rename .part : no such file or directory)');
  yield { type: 'save', path: utf8Decode(path), data };
  yield* log('snapshot/v3_snapshot.go:121', 'saved', `,"path":${goJsonString(path)}`);
  yield* print(`Snapshot saved at ${path}\n`);
  if (version !== '') yield* print(`Server version ${utf8Encode(version)}\n`);
  yield* emitHint({ code: 'restoreHere' });
  return EXIT.success;
}

/** Without a file system, only the working directory, the root and /tmp are writable. */
function isWritable(path: string): boolean {
  return /^(?:\.\/|\/tmp\/|\/)?[^/]*$/.test(path) || path.startsWith('/tmp/');
}

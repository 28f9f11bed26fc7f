/** Helpers shared by all commands: their context, calls, errors and output. */
import { type Bytes, fail, ok, type Result } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { UnaryRequest } from '../../engine/server/api/index.ts';
import { GLOBAL } from '../parse/commandTable.ts';
import { durationFlag, type FlagSpec, type ParsedFlags } from '../parse/flags.ts';
import type { HelpTexts } from '../parse/help.ts';
import { type PrintOptions, printResponse, type Writer } from '../print/print.ts';
import type { PrintedResponse } from '../print/printable.ts';
import { NO_TIME } from '../program/clientRetryWarnings.ts';
import {
  type Connection,
  callWithin,
  type ExitCode,
  emitHint,
  now,
  print,
  printError,
  type ResponseTo,
  type Steps,
} from '../program/effects.ts';
import { dialEndpoints } from '../program/endpointAddress.ts';
import { type Hint, type HintContext, hintFor } from '../program/hints.ts';
import type { RunEtcdctl } from './builtInPrograms.ts';

/** Exit codes of etcdctl. etcd-io/etcd:pkg/cobrautl/error.go */
export const EXIT = {
  success: 0,
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArgs: 128,
} as const;

/** The environment in which a command line runs. */
export interface CommandOptions {
  /** Environment variables. etcdctl reads ETCDCTL_*; its child programs see all of them. */
  readonly env: Readonly<Record<string, string>>;
  /** The default endpoints, in place of 127.0.0.1:2379. A flag or variable overrides them. */
  readonly endpoints: readonly string[];
  readonly helpTexts?: HelpTexts | undefined;
  /** Formats a virtual time (µs) as RFC 3339 with microseconds, for etcdctl's own log lines. */
  readonly timestampOf?: ((at: number) => string) | undefined;
  /** Standard input is a file or pipe: passwords cannot be hidden, and an interrupt reaches only etcdctl, not its child. */
  readonly isPiped?: boolean | undefined;
  /** The caller runs the command of `lock`. So `lock` prints that command's variables as JSON, and holds until an interrupt. */
  readonly hasExternalChild?: boolean | undefined;
  /** The command was entered by itself at the page's prompt, so `help` is short and `lease grant` offers the next steps. */
  readonly offersGuidance?: boolean | undefined;
  /** The cluster is real, so its members are not at `n1:2379` and so on. */
  readonly isReal?: boolean | undefined;
  /** Whether `etcd` is a command. */
  readonly canStartMember?: boolean | undefined;
  /** The page completes a restore by itself, and supplies the flags that are missing. */
  readonly completesRestore?: boolean | undefined;
  /** Says what has happened to the machine of a member that was just added. */
  readonly hintsForAdded?: ((name: string, peerUrls: readonly string[]) => readonly Hint[]) | undefined;
  /** Converts an argument to bytes; defaults to UTF-8. */
  readonly encode?: ((text: string) => Bytes) | undefined;
}

/** One invocation of a command. */
export interface CommandContext {
  /** e.g. `member list` */
  readonly name: string;
  readonly flags: ParsedFlags;
  readonly args: readonly Bytes[];
  /** All arguments after `etcdctl`, as typed. */
  readonly words: readonly Bytes[];
  /** Flags inherited from parent groups. Like the global flags, environment variables can set them. */
  readonly inherited: readonly FlagSpec[];
  readonly options: CommandOptions;
  /** For commands that run commands. */
  readonly etcdctl: RunEtcdctl;
}

/** A client, as a command line configures it. */
export interface ClientConfig extends Connection {
  readonly writer: Writer;
  readonly isHex: boolean;
  /** The command line's flags, merged with those set by environment variables. */
  readonly flags: ParsedFlags;
}

/** Prints `Error: TEXT` and returns the exit code. */
export function* exitWithError(code: ExitCode, text: Bytes): Steps<ExitCode> {
  yield* printError(`Error: ${text}\n`);
  return code;
}

/** Prints an error with a usage hint. The exit code defaults to 128. */
export function* exitWithUsage(context: Pick<CommandContext, 'name'>, text: Bytes, code: ExitCode = EXIT.badArgs): Steps<ExitCode> {
  const exit = yield* exitWithError(code, text);
  yield* emitHint({ code: 'usage', command: context.name });
  return exit;
}

/** The command timeout in µs. As in etcdctl, it is read before the environment, so ETCDCTL_COMMAND_TIMEOUT has no effect. */
export function commandTimeout(context: Pick<CommandContext, 'flags'>): number {
  return durationFlag(context.flags, GLOBAL.commandTimeout);
}

/**
 * Makes a call, and on failure prints the error as etcdctl does.
 * @param timeout µs
 * @param revision the requested one, for the hint
 */
export function* callOrExit<R extends UnaryRequest>(
  client: ClientConfig,
  request: R,
  timeout: number | undefined,
  revision?: number,
): Steps<Result<ResponseTo<R>, ExitCode>> {
  const outcome = yield* callWithin(client, request, timeout);
  if (outcome.ok) return ok(outcome.response);
  const details = request.type === 'range' ? { revision: request.revision, isOwnStore: request.serializable } : { revision };
  return fail(yield* exitForError(client, request.type, outcome.error, timeout, details));
}

type RequestDetails = Pick<HintContext, 'revision' | 'isOwnStore'>;

/** Prints a call's error and its hint, and returns the exit code. `wrap` adds etcdctl's context to the error text. */
export function* exitForError(
  client: Connection,
  request: UnaryRequest['type'],
  error: ApiError,
  timeout: number | undefined,
  {
    wrap = (text) => text,
    code = EXIT.error,
    ...details
  }: RequestDetails & {
    readonly wrap?: (text: Bytes) => Bytes;
    readonly code?: ExitCode;
  } = {},
): Steps<ExitCode> {
  const exit = yield* exitWithError(code, wrap(describeApiError(error).text));
  yield* emitErrorHint(client, request, error, timeout, details);
  return exit;
}

/** Emits the hint for an error, except on a TLS connection, which has already produced its own hint. */
export function* emitErrorHint(
  { endpoints, tls }: Connection,
  request: string,
  error: ApiError,
  timeout: number | undefined,
  details: RequestDetails = {},
): Steps<void> {
  if (tls !== true) yield* emitHint(hintFor(error, { request, endpoints: dialEndpoints({ endpoints, tls }), timeout, ...details }));
}

/**
 * Prints a response, or an error if the writer does not support it.
 * @param simple overrides the `simple` writer's output
 */
export function* display(
  response: PrintedResponse,
  options: Omit<PrintOptions, 'valueOnly'> & Partial<PrintOptions>,
  simple?: Bytes,
  revision?: number,
): Steps<ExitCode> {
  const { writer, isHex, valueOnly = false } = options;
  return yield* displayText(printResponse(response, { writer, isHex, valueOnly }, simple), writer, revision);
}

/** Prints a writer's output, or the unsupported-format error if it is undefined. */
export function* displayText(text: Bytes | undefined, writer: Writer, revision?: number): Steps<ExitCode> {
  if (text === undefined) return yield* exitWithError(EXIT.badFeature, `${writer} not supported as output format`);
  yield* print(text, revision);
  return EXIT.success;
}

/** Returns the current time formatted for a log line. */
export function* timestamp({ options }: Pick<CommandContext, 'options'>): Steps<string> {
  return options.timestampOf?.(yield* now()) ?? NO_TIME;
}

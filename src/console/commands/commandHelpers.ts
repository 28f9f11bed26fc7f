/** Helpers shared by all commands: client setup from flags and environment variables, authentication, errors and output. */
import { type Bytes, byText, fail, ok, type Result, utf8Encode } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/api/errors.ts';
import type { UnaryRequest } from '../../engine/server/api/index.ts';
import { GLOBAL, GLOBAL_FLAGS } from '../parse/commandTable.ts';
import {
  boolFlag,
  durationFlag,
  type FlagSpec,
  intFlag,
  type ParsedFlags,
  showFlag,
  splitList,
  textFlag,
  validateFlagValue,
  variableOf,
} from '../parse/flags.ts';
import type { HelpTexts } from '../parse/help.ts';
import { type PrintOptions, printResponse, type Writer } from '../print/print.ts';
import type { PrintedResponse } from '../print/printable.ts';
import { NO_TIME } from '../program/clientRetryWarnings.ts';
import {
  type Connection,
  call,
  callWithin,
  type ExitCode,
  emitHint,
  type Login,
  now,
  print,
  printError,
  type ResponseTo,
  readLine,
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
 * Reads environment variables and global flags, and authenticates if a user is given. Fails with etcdctl's exit code for a variable
 * that conflicts with a flag (1), DNS discovery (1), an unknown writer (4), TLS files (128), and no endpoint or a wrong password
 * (2).
 */
export function* openClient(context: CommandContext): Steps<Result<ClientConfig, ExitCode>> {
  const configured = yield* configureClient(context);
  if (!configured.ok) return configured;
  const { client, login, dialTimeout } = configured.value;
  return yield* logInOrExit(client, login, dialTimeout);
}

/** Authenticates if there are credentials, and returns the client with its token. @param timeout µs, undefined for none */
export function* logInOrExit<C extends Connection>(
  client: C,
  login: Login | undefined,
  timeout: number | undefined,
  code: ExitCode = EXIT.badConnection,
): Steps<Result<C, ExitCode>> {
  if (login === undefined) return ok(client);
  const token = yield* logIn(client, login, timeout);
  if (token.ok) return ok({ ...client, token: token.value, login });
  return fail(yield* exitForError(client, 'authenticate', token.error, timeout, { code }));
}

/** Exchanges credentials for a token; the token is undefined if authentication is disabled. @param timeout µs */
export function* logIn(
  connection: Connection,
  login: Login,
  timeout: number | undefined,
): Steps<Result<Bytes | undefined, ApiError>> {
  const outcome = yield* call({ ...connection, token: undefined }, { type: 'authenticate', ...login }, timeout);
  if (outcome.ok) return ok(outcome.response.token);
  return outcome.error.code === 'authNotEnabled' ? ok(undefined) : fail(outcome.error);
}

/** Like {@link openClient}, but does not authenticate yet. */
export function* configureClient(
  context: CommandContext,
): Steps<
  Result<{ readonly client: ClientConfig; readonly login: Login | undefined; readonly dialTimeout: number | undefined }, ExitCode>
> {
  const resolvedFlags = yield* applyEnvironment(context);
  if (!resolvedFlags.ok) return resolvedFlags;
  const flags = resolvedFlags.value;
  const endpoints = (flags.lists.get(GLOBAL.endpoints.name) ?? context.options.endpoints).map((one) => one.trim());
  if (boolFlag(flags, GLOBAL.debug)) yield* printError(describeEnvironment(context, flags, endpoints));
  const domain = textFlag(flags, GLOBAL.discoverySrv);
  if (domain !== '') return fail(yield* failDiscovery(domain, textFlag(flags, GLOBAL.discoverySrvName)));
  for (const spec of [GLOBAL.cert, GLOBAL.key, GLOBAL.cacert]) {
    if (context.flags.values.get(spec.name) === '')
      return fail(yield* exitWithError(EXIT.badArgs, `empty string is passed to --${spec.name} option`));
  }
  const login = yield* readLogin(context, textFlag(flags, GLOBAL.user), textFlag(flags, GLOBAL.password), 'Password: ');
  const writer = textFlag(flags, GLOBAL.writeOut);
  if (writer !== 'simple' && writer !== 'json' && writer !== 'fields' && writer !== 'table' && writer !== 'protobuf')
    return fail(yield* exitWithError(EXIT.badFeature, 'unsupported output format'));
  const tls = yield* resolveTls(flags, endpoints, GLOBAL);
  if (!tls.ok) return tls;
  if (endpoints.length === 0) {
    const exit = yield* exitWithError(EXIT.badConnection, 'etcdclient: no available endpoints');
    yield* emitHint({ code: 'noEndpoints', endpoints: context.options.endpoints });
    return fail(exit);
  }
  const maxSent = positive(intFlag(flags, GLOBAL.maxRequestBytes));
  const maxReceived = positive(intFlag(flags, GLOBAL.maxRecvBytes));
  if (maxSent !== undefined && maxReceived !== undefined && maxSent > maxReceived) {
    const text = `gRPC message recv limit (${maxReceived} bytes) must be greater than send limit (${maxSent} bytes)`;
    return fail(yield* exitWithError(EXIT.badConnection, text));
  }
  const client: ClientConfig = {
    command: /^(?:check|make-mirror)/.test(context.name) ? undefined : context.name, // their puts are shown as puts
    endpoints,
    writer,
    isHex: boolFlag(flags, GLOBAL.hex),
    token: undefined,
    tls: tls.value,
    flags,
    maxSent,
    maxReceived,
  };
  return ok({ client, login, dialTimeout: dialTimeoutOf(flags) });
}

/** The timeout for authentication in µs; undefined = none. */
export function dialTimeoutOf(flags: ParsedFlags): number | undefined {
  return positive(durationFlag(flags, GLOBAL.dialTimeout));
}

/** Zero or less means no limit. */
function positive(limit: number): number | undefined {
  return limit > 0 ? limit : undefined;
}

/** File extensions of TLS certificates and keys. */
const CERTIFICATE = /\.(?:crt|pem|key|cert?)$/i;

/**
 * Decides the connection's TLS mode. Members do not support TLS and no files are read: a command with plausible certificate options
 * is served unchecked, and any other file name fails as a missing file does in etcdctl.
 */
export function* resolveTls(
  flags: ParsedFlags,
  endpoints: readonly string[],
  specs: Readonly<Record<'cert' | 'key' | 'cacert' | 'insecureTransport', FlagSpec>> & { readonly insecureSkipVerify?: FlagSpec },
): Steps<Result<Connection['tls'], ExitCode>> {
  const cert = textFlag(flags, specs.cert);
  const key = textFlag(flags, specs.key);
  const cacert = textFlag(flags, specs.cacert);
  const file = [cert, key, cacert].find((name) => name !== '' && !CERTIFICATE.test(name)) ?? '';
  const skipsVerify = specs.insecureSkipVerify !== undefined && boolFlag(flags, specs.insecureSkipVerify);
  const usesTls = cert !== '' || cacert !== '' || (skipsVerify && endpoints.some((endpoint) => /^https:/i.test(endpoint)));
  const fault =
    (cert === '') !== (key === '')
      ? `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`
      : file === ''
        ? undefined
        : `open ${file}: no such file or directory`;
  if (fault === undefined && usesTls) {
    yield* emitHint({ code: 'uncheckedTls' });
    return ok('unchecked');
  }
  const tls = !boolFlag(flags, specs.insecureTransport) || skipsVerify;
  if (fault === undefined && !tls) return ok(false);
  const exit = fault === undefined ? undefined : yield* exitWithError(EXIT.badArgs, fault);
  yield* emitHint({ code: 'noTls' });
  return exit === undefined ? ok(true) : fail(exit);
}

/** Fails DNS discovery with the error of Go's resolver. @see etcd-io/etcd:client/pkg/srv/srv.go */
function* failDiscovery(domain: Bytes, name: Bytes): Steps<ExitCode> {
  const suffix = name === '' ? '' : `-${name}`;
  const lookup = (service: string) => `lookup _${service}${suffix}._tcp.${domain}: no such host`;
  const exit = yield* exitWithError(EXIT.error, `dns lookup errors: ${lookup('etcd-client-ssl')} and ${lookup('etcd-client')}`);
  yield* emitHint({ code: 'noDns' });
  return exit;
}

/** Formats the flags as environment variables, which `--debug` prints first. */
function describeEnvironment(context: CommandContext, flags: ParsedFlags, endpoints: readonly string[]): Bytes {
  const own = [...GLOBAL_FLAGS, ...context.inherited].map((spec) => [
    spec.name,
    spec === GLOBAL.endpoints ? `[${endpoints.map(utf8Encode).join(',')}]` : showFlag(flags, spec),
  ]);
  const watch = context.name === 'watch' ? ['watch-key', 'watch-range-end'].map((name) => [name, '']) : [];
  return [...own, ...watch]
    .sort(([a = ''], [b = '']) => byText(a, b))
    .map(([name = '', value]) => `${variableOf(name)}=${value}\n`)
    .join('');
}

/** Builds credentials from `name[:password]` and `--password`, prompting if needed. Undefined if the name or password is empty. */
export function* readLogin(context: CommandContext, user: Bytes, fromFlag: Bytes, prompt: Bytes): Steps<Login | undefined> {
  const colon = user.indexOf(':');
  const hasBoth = user !== '' && fromFlag === '' && colon >= 0;
  const name = hasBoth ? user.slice(0, colon) : user;
  const mustAsk = user !== '' && fromFlag === '';
  const password = hasBoth ? user.slice(colon + 1) : mustAsk ? yield* askPassword(context, prompt) : fromFlag;
  return name === '' || password === '' ? undefined : { name, password };
}

/** Prompts for a password without echo. If input is piped, prints stty's errors for turning echo off and on, as etcdctl does. */
export function* askPassword({ options }: CommandContext, prompt: Bytes): Steps<Bytes> {
  const sttyError = options.isPiped ? "stty: 'standard input': Inappropriate ioctl for device\n" : '';
  yield* print(prompt);
  yield* printError(sttyError);
  const password = yield* readLine({ interruptMessage: sttyError });
  yield* printError(sttyError);
  yield* print('\n');
  return (password ?? '').trim();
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

/** Prints a response, or an error if the writer does not support it. @param simple overrides the `simple` writer's output */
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

/** The value a flag gets when its environment variable cannot be parsed. */
const ZERO_VALUES: Readonly<Partial<Record<FlagSpec['kind'], Bytes>>> = { bool: 'false', int: '0', uint: '0', duration: '0s' };

/** Sets flags that the command line omits from ETCDCTL_* variables. @see etcd-io/etcd:pkg/flags/flag.go */
function* applyEnvironment(context: CommandContext): Steps<Result<ParsedFlags, ExitCode>> {
  const { env } = context.options;
  const values = new Map(context.flags.values);
  const lists = new Map(context.flags.lists);
  const unparsable = new Set<string>();
  const used = new Set<string>();
  if (context.name === 'watch') for (const name of ['ETCDCTL_WATCH_KEY', 'ETCDCTL_WATCH_RANGE_END']) if (env[name]) used.add(name);
  const inherited = [...GLOBAL_FLAGS, ...context.inherited];
  const shadowed = new Set(inherited.filter((spec) => context.flags.values.has(spec.name)).map(({ name }) => variableOf(name)));
  for (const spec of inherited) {
    const name = variableOf(spec.name);
    const value = utf8Encode(env[name] ?? '');
    if (value === '' || shadowed.has(name)) continue;
    used.add(name);
    // An unparsable value is not reported, and the flag keeps the zero value that Go's parser returns.
    if (validateFlagValue(spec.kind, value) !== undefined) unparsable.add(spec.name);
    values.set(spec.name, unparsable.has(spec.name) ? (ZERO_VALUES[spec.kind] ?? value) : value);
    const elements = spec.kind === 'list' ? splitList(value) : undefined;
    if (elements?.ok) lists.set(spec.name, elements.value);
  }
  for (const name of Object.keys(env)) {
    if (used.has(name) || !name.startsWith('ETCDCTL_')) continue;
    if (shadowed.has(name)) {
      const message =
        'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))';
      const fields = `"msg":"${message}","environment-variable":"${name}","stacktrace":"go.etcd.io/etcd/pkg/v3/flags.verifyEnv"`;
      yield* printError(`{"level":"fatal","ts":"${yield* timestamp(context)}","caller":"flags/flag.go:86",${fields}}\n`);
      return fail(EXIT.error);
    }
    const variable = utf8Encode(JSON.stringify(`${name}=${env[name]}`));
    const fields = `"msg":"unrecognized environment variable","environment-variable":${variable}`;
    yield* printError(`{"level":"warn","ts":"${yield* timestamp(context)}","caller":"flags/flag.go:94",${fields}}\n`);
  }
  return ok({ ...context.flags, values, lists, unparsable });
}

/** Returns the current time formatted for a log line. */
export function* timestamp({ options }: Pick<CommandContext, 'options'>): Steps<string> {
  return options.timestampOf?.(yield* now()) ?? NO_TIME;
}

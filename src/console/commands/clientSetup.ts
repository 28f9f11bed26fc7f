/** Sets up a command's client from flags and environment variables, and authenticates it. */
import { type Bytes, byText, fail, ok, type Result, utf8Encode } from '../../base/index.ts';
import type { ApiError } from '../../engine/server/api/errors.ts';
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
import {
  type Connection,
  call,
  type ExitCode,
  emitHint,
  type Login,
  type PasswordPurpose,
  print,
  printError,
  readLine,
  type Steps,
} from '../program/effects.ts';
import { type ClientConfig, type CommandContext, EXIT, exitForError, exitWithError, timestamp } from './commandHelpers.ts';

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

/**
 * Authenticates if there are credentials, and returns the client with its token.
 * @param timeout µs, undefined for none
 */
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

/**
 * Exchanges credentials for a token; the token is undefined if authentication is disabled.
 * @param timeout µs
 */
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
  const password = hasBoth ? user.slice(colon + 1) : mustAsk ? yield* askPassword(context, prompt, 'login') : fromFlag;
  return name === '' || password === '' ? undefined : { name, password };
}

/** Prompts for a password without echo. If input is piped, prints stty's errors for turning echo off and on, as etcdctl does. */
export function* askPassword({ options }: CommandContext, prompt: Bytes, purpose: PasswordPurpose): Steps<Bytes> {
  const sttyError = options.isPiped ? "stty: 'standard input': Inappropriate ioctl for device\n" : '';
  yield* print(prompt);
  yield* printError(sttyError);
  const password = yield* readLine({ purpose, interruptMessage: sttyError });
  yield* printError(sttyError);
  yield* print('\n');
  return (password ?? '').trim();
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

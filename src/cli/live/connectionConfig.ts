/** Reads the endpoints, TLS settings and credentials of a real cluster from etcdctl's flags and environment variables. */
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { type Bytes, utf8Encode } from '../../base/index.ts';
import { type ParsedArgs, UsageError } from '../shared/parseArguments.ts';
import { readCertificates } from './certificates.ts';
import type { TlsConfig } from './grpcConnection.ts';

export interface ConnectionConfig {
  /** `host:port`, in the order in which they are tried. */
  readonly endpoints: readonly string[];
  /** undefined: no TLS. */
  readonly security: TlsConfig | undefined;
  readonly login: { readonly name: Bytes; readonly password: Bytes } | undefined;
}

export const CONNECTION_OPTIONS = {
  flags: [],
  booleans: ['insecure-skip-tls-verify'],
  values: ['endpoints', 'user', 'password', 'cacert', 'cert', 'key'],
} as const;

/** Prompts for the password if a user is given without one. Throws {@link UsageError}. */
export async function readConnectionConfig(args: ParsedArgs, env: NodeJS.ProcessEnv): Promise<ConnectionConfig> {
  const option = (name: (typeof CONNECTION_OPTIONS.values)[number]) =>
    args.values.get(name) ?? env[`ETCDCTL_${name.toUpperCase()}`];
  const typed = (option('endpoints') ?? '').split(',').map((endpoint) => endpoint.trim());
  // Unlike etcdctl there is no default endpoint: exposing a cluster to a page must be explicit.
  if (typed.every((endpoint) => endpoint === '')) throw new UsageError('--endpoints HOST:PORT,… is required');
  const endpoints = typed.filter((endpoint) => endpoint !== '').map(bareAddress);
  const files = readCertificates(option);
  const isUnchecked = (args.values.get('insecure-skip-tls-verify') ?? env.ETCDCTL_INSECURE_SKIP_TLS_VERIFY) === 'true';
  const hasTls =
    isUnchecked || files.ca !== undefined || files.cert !== undefined || typed.some((each) => each.startsWith('https://'));
  return {
    endpoints,
    security: hasTls ? { ...files, skipVerify: isUnchecked } : undefined,
    login: await loginOf(option('user'), option('password')),
  };
}

/** Normalizes an endpoint to `host:port`. Throws {@link UsageError}. */
export function bareAddress(endpoint: string): string {
  const bare = endpoint.replace(/^https?:\/\//, '').replace(/\/$/, '');
  if (!/^(\[[\da-fA-F:]+\]|[^\s:/@?#]+):\d{1,5}$/.test(bare)) throw new UsageError(`an endpoint is HOST:PORT, not "${endpoint}"`);
  const port = Number(bare.slice(bare.lastIndexOf(':') + 1));
  if (port < 1 || port > 65_535) throw new UsageError(`there is no port ${port}, as in "${endpoint}": they go from 1 to 65535`);
  return bare;
}

async function loginOf(user: string | undefined, password: string | undefined): Promise<ConnectionConfig['login']> {
  if (user === undefined || user === '') return undefined;
  // As in etcdctl, `user:password` is split at the first colon, unless the password is given separately.
  const colon = password === undefined ? user.indexOf(':') : -1;
  const name = colon < 0 ? user : user.slice(0, colon);
  const givenPassword = colon < 0 ? password : user.slice(colon + 1);
  return { name: utf8Encode(name), password: utf8Encode(givenPassword ?? (await promptPassword(name))) };
}

/** Prompts without echo. */
async function promptPassword(name: string): Promise<string> {
  if (!process.stdin.isTTY) throw new UsageError(`no password for ${name}: set ETCDCTL_PASSWORD, or run in a terminal`);
  const discard = new Writable({ write: (_part, _encoding, done) => done() });
  const prompt = createInterface({ input: process.stdin, output: discard, terminal: true });
  prompt.on('SIGINT', () => process.exit(130));
  process.stderr.write(`Password for ${name}: `);
  const password = await prompt.question('');
  prompt.close();
  process.stderr.write('\n');
  return password;
}

/** Parses etcd's `--auth-token` flag into a token provider: simple or JWT (etcd-io/etcd:server/auth/store.go, options.go). */
import { type Bytes, byText, fail, type HmacHash, ok, parseGoDuration, type Result, utf8Encode } from '../../../base/index.ts';

export type TokenProvider =
  /** Every member holds the tokens in memory until it stops. */
  { readonly type: 'simple' } | JwtProvider;

/** Signed, self-contained tokens. Any holder of the key can issue and verify them. */
export interface JwtProvider {
  readonly type: 'jwt';
  readonly method: JwtMethod;
  /** The HMAC key shared by all members. */
  readonly key: Bytes;
  /** Virtual µs. Using a token does not extend it. */
  readonly ttl: number;
  /** Names of unrecognized options. */
  readonly unknown: readonly string[];
}

export type JwtMethod = 'HS256' | 'HS384' | 'HS512';

export const JWT_HASHES: Readonly<Record<JwtMethod, HmacHash>> = { HS256: 'SHA-256', HS384: 'SHA-384', HS512: 'SHA-512' };

/** etcd: DefaultTTL, 5 min. */
const JWT_TTL = 300_000_000;
/** The other methods that etcd supports. They need a key pair from files. */
const ASYMMETRIC = /^(?:[RPE]S(?:256|384|512)|EdDSA)$/;

/** Whether etcd's JWT library knows a signing method, even if it is unsupported here. */
export function isKnownMethod(name: string): boolean {
  return name in JWT_HASHES || ASYMMETRIC.test(name) || name === 'none';
}

/**
 * Parses the flag as etcd does, except that `priv-key` is the key itself instead of a file name, because a member has no file
 * system: `jwt,priv-key=hush,sign-method=HS256,ttl=10m`.
 *
 * @returns the provider, or etcd's startup error followed in parentheses by the message that it logs first
 */
export function readAuthToken(text: string): Result<TokenProvider, string> {
  const [type, ...pairs] = text.split(',');
  const options = new Map<string, string>();
  for (const pair of pairs) {
    const [name = '', value, ...rest] = pair.split('=');
    if (value === undefined || rest.length > 0) return invalid(`invalid token option: ${text}`);
    if (options.has(name)) return invalid(`invalid token option: ${text}, duplicate-parameter: ${name}`);
    options.set(name, value);
  }
  if (type === 'simple') return ok({ type });
  return type === 'jwt' ? readJwtOptions(options) : invalid(`unknown token type: ${type}`);
}

function readJwtOptions(options: ReadonlyMap<string, string>): Result<JwtProvider, string> {
  const problem = (text: string) => invalid(`problem loading JWT options: ${text}`);
  const time = options.get('ttl') ?? '';
  const ttl = time === '' ? ok(JWT_TTL) : parseGoDuration(utf8Encode(time));
  if (!ttl.ok) return problem(`time: ${ttl.error}`);
  const name = options.get('sign-method') ?? '';
  if (!isKnownMethod(name)) return problem('auth: invalid auth signature method');
  if (name === 'none') return fail('unsupported signing method: *jwt.signingMethodNone');
  if (ASYMMETRIC.test(name)) return fail(`${name} signs with a key from a file, and here are none: take HS256, HS384 or HS512`);
  const key = utf8Encode(options.get('priv-key') ?? '');
  if (key === '') return fail('auth: missing key data');
  const known = ['sign-method', 'pub-key', 'priv-key', 'ttl'];
  const unknown = [...options.keys()].filter((option) => !known.includes(option)).sort(byText);
  return ok({ type: 'jwt', method: name as JwtMethod, key, ttl: ttl.value, unknown }); // other known methods were rejected above
}

function invalid(logged: string): Result<never, string> {
  return fail(`auth: invalid auth options (${logged})`);
}

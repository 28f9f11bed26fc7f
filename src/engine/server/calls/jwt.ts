/** Signs and verifies JSON Web Tokens as etcd does (RFC 7519; etcd-io/etcd:server/auth/jwt.go with golang-jwt/jwt v5). */
import {
  type Bytes,
  base64Decode,
  fail,
  goJsonString,
  hmac,
  ok,
  type Result,
  toBase64Url,
  utf8Decode,
  utf8Encode,
} from '../../../base/index.ts';
import type { AuthInfo } from '../codec/loggedRequests.ts';
import { isKnownMethod, JWT_HASHES, type JwtProvider } from '../process/authTokenFlag.ts';

const SECOND = 1_000_000;

/** Why a token is invalid: etcd's log message and, in `error`, the text from golang-jwt. */
export interface JwtError {
  readonly message: string;
  readonly error?: string;
}

type Claims = Readonly<Record<string, unknown>>;

/** Issues a token for an authenticated user. @param wallTime µs since 1970 */
export function signJwt(provider: JwtProvider, { user, revision }: AuthInfo, wallTime: number): Bytes {
  const header = `{"alg":"${provider.method}","typ":"JWT"}`;
  const expiresAt = Math.floor((wallTime + provider.ttl) / SECOND);
  const claims = `{"exp":${expiresAt},"revision":${revision},"username":${goJsonString(user)}}`;
  const text = `${toBase64Url(header)}.${toBase64Url(claims)}`;
  return `${text}.${toBase64Url(signatureOf(provider, text))}`;
}

/**
 * Verifies a token and returns its user and the auth revision at which it was issued.
 * @param wallTime µs since 1970
 */
export function verifyJwt(provider: JwtProvider, token: Bytes, wallTime: number): Result<AuthInfo, JwtError> {
  const claims = verify(provider, token, wallTime);
  if (!claims.ok) return fail({ message: 'failed to parse a JWT token', error: claims.error });
  const { username, revision } = claims.value;
  if (typeof username !== 'string') return fail({ message: 'failed to obtain user claims from jwt token' });
  if (typeof revision !== 'number') return fail({ message: 'failed to obtain revision claims from jwt token' });
  return ok({ user: utf8Encode(username), revision: Math.max(0, Math.trunc(revision)) });
}

/** Returns the claims if the token is well formed, correctly signed and currently valid. Checks run in golang-jwt's order. */
function verify(provider: JwtProvider, token: Bytes, wallTime: number): Result<Claims, string> {
  const malformed = (what: string) => fail(`token is malformed: ${what}`);
  const [first = '', second, third, ...rest] = token.split('.');
  if (second === undefined || third === undefined || rest.length > 0)
    return malformed('token contains an invalid number of segments');
  const header = readObject(first, 'map[string]interface {}');
  if (!header.ok) return malformed(`could not ${header.error.step} decode header: ${header.error.reason}`);
  const claims = readObject(second, 'jwt.MapClaims');
  if (!claims.ok) return malformed(`could not ${claims.error.step} decode claim: ${claims.error.reason}`);
  const { alg } = header.value;
  if (typeof alg !== 'string' || !isKnownMethod(alg))
    return fail(`token is unverifiable: signing method (alg) is ${typeof alg === 'string' ? 'unavailable' : 'unspecified'}`);
  const signature = decodeSegment(third);
  if (!signature.ok) return malformed(`could not base64 decode signature: ${signature.error}`);
  if (alg !== provider.method) return fail('token is unverifiable: error while executing keyfunc: invalid signing method');
  if (signature.value !== signatureOf(provider, `${first}.${second}`))
    return fail('token signature is invalid: signature is invalid');
  const errors = [expiryError(claims.value, wallTime), notBeforeError(claims.value, wallTime)].filter(
    (reason) => reason !== undefined,
  );
  return errors.length === 0 ? claims : fail(`token has invalid claims: ${errors.join(', ')}`);
}

function expiryError(claims: Claims, wallTime: number): string | undefined {
  const time = timeOf(claims, 'exp');
  if (!time.ok) return time.error;
  return time.value === undefined || wallTime < time.value ? undefined : 'token is expired';
}

/** etcd never sets `nbf`, but another holder of the key can issue a token that does. */
function notBeforeError(claims: Claims, wallTime: number): string | undefined {
  const time = timeOf(claims, 'nbf');
  if (!time.ok) return time.error;
  return time.value === undefined || wallTime >= time.value ? undefined : 'token is not valid yet';
}

/** Converts a time claim from seconds (truncated) to µs since 1970. Undefined if the claim is missing or 0. */
function timeOf(claims: Claims, name: string): Result<number | undefined, string> {
  if (!Object.hasOwn(claims, name)) return ok(undefined);
  const seconds = claims[name];
  if (typeof seconds !== 'number') return fail(`invalid type for claim: ${name} is invalid`);
  return ok(seconds === 0 ? undefined : Math.trunc(seconds) * SECOND);
}

function signatureOf({ method, key }: JwtProvider, text: Bytes): Bytes {
  return hmac(JWT_HASHES[method], key, text);
}

type SegmentError = { readonly step: 'base64' | 'JSON'; readonly reason: string };

/**
 * Decodes a segment as a JSON object. As in Go, `null` is an empty object.
 * @param type the Go type named in error messages
 */
function readObject(segment: Bytes, type: string): Result<Claims, SegmentError> {
  const bytes = decodeSegment(segment);
  if (!bytes.ok) return fail({ step: 'base64', reason: bytes.error });
  const text = utf8Decode(bytes.value);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return fail({ step: 'JSON', reason: jsonError(text) });
  }
  if (value === null) return ok({});
  const kind = typeof value === 'boolean' ? 'bool' : Array.isArray(value) ? 'array' : typeof value;
  if (kind === 'object') return ok(value as Claims); // neither null nor an array
  return fail({ step: 'JSON', reason: `json: cannot unmarshal ${kind} into Go value of type ${type}` });
}

/** Approximates Go's JSON errors: an invalid first character is named, and any other problem is reported as an unexpected end. */
function jsonError(text: string): string {
  const first = text.trimStart().charAt(0);
  if (first === '' || /[[{"\dtfn-]/.test(first)) return 'unexpected end of JSON input';
  return `invalid character '${first}' looking for beginning of value`;
}

/** Decodes unpadded base64url (RFC 4648 section 5). */
function decodeSegment(segment: Bytes): Result<Bytes, string> {
  const invalidAt = segment.search(/[^\w-]/);
  const at = invalidAt >= 0 ? invalidAt : segment.length % 4 === 1 ? segment.length - 1 : -1;
  const bytes = at >= 0 ? undefined : base64Decode(segment.replaceAll('-', '+').replaceAll('_', '/'));
  return bytes === undefined ? fail(`illegal base64 data at input byte ${at}`) : ok(bytes);
}

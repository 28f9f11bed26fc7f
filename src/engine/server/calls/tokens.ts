/**
 * Issues and resolves auth tokens. Simple tokens (etcd-io/etcd:server/auth/simple_token.go) are replicated through the log and held
 * in memory, so a restart loses them. JWTs (`jwt.ts`) are self-contained, and any member can verify them.
 */
import { assert, type Bytes, digestOf, fail, ok, type Result, utf8Decode } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { ANONYMOUS, type AuthInfo } from '../codec/loggedRequests.ts';
import { fingerprintOf } from '../logging/authLog.ts';
import { isDebugEnabled, writeServerLine } from '../logging/logger.ts';
import type { JwtProvider } from '../process/authTokenFlag.ts';
import { isReplay } from '../state/isReplaying.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { wallTime } from '../state/wallClock.ts';
import { signJwt, verifyJwt } from './jwt.ts';

/** etcd: --auth-token-ttl, 300 s. */
const TOKEN_TTL = 300;
const SECOND = 1_000_000;
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Generates the unique prefix of a simple token, which the login entry carries. Returns '' for JWTs. */
export function makeTokenPrefix(member: Member): Bytes {
  if (member.logins.provider.type === 'jwt') return '';
  const digest = digestOf([member.config.seed, nextRequestId(member)]);
  let prefix = '';
  for (const digit of digest) {
    const letter = LETTERS[(Number.parseInt(digit, 16) * 7 + prefix.length * 3) % LETTERS.length];
    assert(letter !== undefined, 'an alphabet has no gap');
    prefix += letter;
  }
  return prefix;
}

/**
 * Builds the token when a login is applied. A simple token ends in the applied index, so it is identical on all members. A JWT
 * depends on the local time, and only the member that received the request returns it to a client.
 */
export function makeToken(member: Member, user: Bytes, prefix: Bytes): Bytes {
  const { logins, appliedIndex, auth } = member;
  const { provider } = logins;
  if (provider.type === 'simple') return `${prefix}.${appliedIndex}`;
  return signJwt(provider, { user, revision: auth.revision }, wallTime(member));
}

/** Whether a simple token comes from a login that this member has not applied yet. Requests with such a token wait. */
export function isTokenUnapplied({ auth, appliedIndex, logins }: Member, token: Bytes | undefined): boolean {
  if (!auth.isEnabled || token === undefined || logins.provider.type !== 'simple') return false;
  const index = /^[^.]+\.(\d+)$/.exec(withoutScheme(token))?.[1];
  return index !== undefined && Number(index) > appliedIndex;
}

/** Registers the token of an applied login. */
export function addToken(member: Member, token: Bytes, user: Bytes): void {
  if (isReplay(member)) return; // tokens do not survive a restart
  if (member.logins.provider.type === 'simple') member.logins.tokens.set(token, { user, expiresAt: member.now + ttlOf(member) });
  else logJwtIssued(member, { user, revision: member.auth.revision }, token);
}

/** Invalidates the simple tokens of a user who was deleted or changed password. JWTs are invalidated by the auth revision. */
export function dropTokens(member: Member, user: Bytes): void {
  for (const [token, { user: other }] of member.logins.tokens) if (other === user) member.logins.tokens.delete(token);
}

/** Resolves a token to its user and auth revision. */
export function authInfoOf(member: Member, rawToken: Bytes | undefined): Result<AuthInfo, ApiErrorCode> {
  const { auth, logins } = member;
  const { provider } = logins;
  if (!auth.isEnabled || rawToken === undefined) return ok(ANONYMOUS);
  const token = withoutScheme(rawToken);
  const info = provider.type === 'simple' ? infoOfSimple(member, token) : infoOfJwt(member, provider, token);
  if (info !== undefined) return ok(info);
  writeServerLine(member, 'warn', 'invalid auth token', [['token-fingerprint', fingerprintOf(token)]]);
  return fail('invalidAuthToken');
}

/** Looks up a simple token and extends its expiry. */
function infoOfSimple(member: Member, token: Bytes): AuthInfo | undefined {
  const known = member.logins.tokens.get(token);
  if (known === undefined || known.expiresAt <= member.now) {
    if (known !== undefined) deleteExpiredToken(member, token, known.user);
    return undefined;
  }
  member.logins.tokens.set(token, { ...known, expiresAt: member.now + ttlOf(member) });
  return { user: known.user, revision: member.auth.revision };
}

/** Deletes an expired simple token. */
function deleteExpiredToken(member: Member, token: Bytes, user: Bytes): void {
  member.logins.tokens.delete(token);
  writeServerLine(member, 'debug', 'deleted a simple token', [
    ['user-name', utf8Decode(user)],
    ['token', utf8Decode(token)],
  ]);
}

function infoOfJwt(member: Member, provider: JwtProvider, token: Bytes): AuthInfo | undefined {
  const info = verifyJwt(provider, token, wallTime(member));
  if (info.ok) return info.value;
  const { message, error } = info.error;
  writeServerLine(member, 'warn', message, error === undefined ? [] : [['error', error]]);
  return undefined;
}

/** Logs the JWT that etcd issues for its own requests as root. The token has no other effect here. */
export function logInternalToken(member: Member, info: AuthInfo): void {
  const { auth, logins } = member;
  const { provider } = logins;
  if (auth.isEnabled && provider.type === 'jwt' && isDebugEnabled(member))
    logJwtIssued(member, info, signJwt(provider, info, wallTime(member)));
}

function logJwtIssued(member: Member, { user, revision }: AuthInfo, token: Bytes): void {
  if (!isDebugEnabled(member)) return;
  writeServerLine(member, 'debug', 'created/assigned a new JWT token', [
    ['user-name', utf8Decode(user)],
    ['revision', revision],
    ['token-fingerprint', fingerprintOf(token)],
  ]);
}

/** Strips the `Bearer ` prefix that HTTP clients may send. */
function withoutScheme(token: Bytes): Bytes {
  return token.startsWith('Bearer ') ? token.slice('Bearer '.length) : token;
}

function ttlOf({ config }: Member): number {
  return (config.options?.authTokenTtl ?? TOKEN_TTL) * SECOND;
}

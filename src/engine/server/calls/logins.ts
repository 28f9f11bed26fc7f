/**
 * Password hashing and the Authenticate call. The member that receives a request hashes or verifies the password, so the log never
 * contains it (etcd-io/etcd:server/etcdserver/v3_server.go).
 */
import { assert, BCRYPT_MAX_PASSWORD, BCRYPT_MIN_COST, type Bytes, bcryptHash, digestOf, utf8Decode } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import { ANONYMOUS } from '../codec/loggedRequests.ts';
import { writeServerLine } from '../logging/logger.ts';
import type { CallId } from '../process/inputsAndOutputs.ts';
import type { Member } from '../state/memberState.ts';
import { nextRequestId } from '../state/requestId.ts';
import { checkPassword, findUser } from '../stateMachine/auth.ts';
import { internalErrorText } from '../stateMachine/internalErrorText.ts';
import { makeTokenPrefix } from './tokens.ts';
import { beginWrite } from './writes.ts';

/**
 * Hashes a password with bcrypt. The hash is computed once and replicated in the entry.
 * @param password at most 72 bytes
 */
export function hashPassword(member: Member, password: Bytes): Bytes {
  assert(password.length <= BCRYPT_MAX_PASSWORD, 'a password that is too long has been refused', { length: password.length });
  return bcryptHash(password, member.config.options?.bcryptCost ?? BCRYPT_MIN_COST, saltOf(member));
}

/** Verifies a password and, if it is correct, proposes an entry that registers the new token on every member. */
export function beginLogin(member: Member, call: CallId, name: Bytes, password: Bytes): ApiErrorCode | undefined {
  const { auth } = member;
  const refusal = checkPassword(auth, name, password);
  if (refusal === undefined) {
    const request = { type: 'authenticate' as const, name, token: makeTokenPrefix(member) };
    return beginWrite(member, call, request, ANONYMOUS, { login: { password, revision: auth.revision } });
  }
  if (refusal === 'authNotEnabled') return refusal;
  const user = utf8Decode(name);
  if (refusal === 'authFailed' && findUser(auth, name) !== undefined)
    writeServerLine(member, 'info', 'invalid password', [['user-name', user]]);
  writeServerLine(member, 'warn', 'invalid authentication was requested', [
    ['user', user],
    ['error', internalErrorText(refusal)],
  ]);
  return refusal;
}

/** Verifies the password again, because users or roles changed while the login was being replicated. */
export function retryLogin(member: Member, call: CallId, name: Bytes, password: Bytes): void {
  writeServerLine(member, 'info', 'revision when password checked became stale; retrying');
  const code = beginLogin(member, call, name, password);
  if (code !== undefined) member.outputs.push({ type: 'refuse', call, error: { code } });
}

/** Derives a 16-byte salt that is unique in the cluster. */
function saltOf(member: Member): Bytes {
  const id = nextRequestId(member);
  const digits = digestOf([member.config.seed, id, 0]) + digestOf([member.config.seed, id, 1]);
  let salt = '';
  for (let at = 0; at < 32; at += 2) salt += String.fromCharCode(Number.parseInt(digits.slice(at, at + 2), 16));
  return salt;
}

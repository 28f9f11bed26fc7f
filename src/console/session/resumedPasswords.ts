/** A session stores no hidden password, so a resumed command finds its passwords in the calls that it had made. */
import type { Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/api/index.ts';
import type { PasswordPurpose } from '../program/effects.ts';

/** A call of a command, as the journal has it. */
export interface EarlierCall {
  readonly request: ApiRequest;
  readonly login?: { readonly password: Bytes } | undefined;
}

/** The first password with this purpose. Undefined if the command had not sent one yet. */
export function findPassword(calls: readonly EarlierCall[], purpose: PasswordPurpose): Bytes | undefined {
  return calls.map((call) => passwordOf(call, purpose)).find((password) => password !== undefined);
}

function passwordOf({ request, login }: EarlierCall, purpose: PasswordPurpose): Bytes | undefined {
  if (purpose === 'login') return request.type === 'authenticate' ? request.password : login?.password;
  return request.type === 'authUserAdd' || request.type === 'authUserChangePassword' ? request.password : undefined;
}

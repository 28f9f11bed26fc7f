/** Member state for authentication: the token provider and the active simple tokens. */
import type { Bytes } from '../../../base/index.ts';
import type { TokenProvider } from '../process/authTokenFlag.ts';

export interface Logins {
  /** Parsed from `config.options.authToken`. */
  readonly provider: TokenProvider;
  /** Simple tokens only; JWTs need no state. */
  readonly tokens: Map<Bytes, Token>;
}

/** etcd's simple tokens: in memory only. */
export interface Token {
  readonly user: Bytes;
  /** Virtual µs. Each use extends it. */
  readonly expiresAt: number;
}

export function createLogins(provider: TokenProvider): Logins {
  return { provider, tokens: new Map() };
}

/** Parses endpoint addresses and resolves them to members. Shared by etcdctl, curl and the targets that serve them. */

import type { ConsoleTarget } from './consoleTarget.ts';
import type { Connection } from './effects.ts';

/** The client port of every member. */
const PORT = 2379;
/** Host names for the local machine, including the empty host of `:2379`. */
const LOOPBACK_HOST = /^(?:|localhost|127(?:\.\d{1,3}){3}|0\.0\.0\.0|\[::1?\])$/;

/** `[127.0.0.1]:2379` as `127.0.0.1:2379`. Go accepts brackets around any host, except in a URL. IPv6 addresses keep them. */
export function withoutBrackets(endpoint: string): string {
  return endpoint.replace(/^\[(?:::ffff:(?=\d+\.))?([^:[\]]+)\]/i, '$1');
}

/**
 * Extracts `host:port` from `http://HOST:PORT/…` or `HOST:PORT`; undefined for any other form. Go's client accepts a path only
 * after a scheme.
 */
export function bareEndpoint(endpoint: string): string | undefined {
  const [, afterScheme] = /^http:\/\/(?:[^/?#@]*@)?([^/?#]*)/i.exec(endpoint) ?? [];
  const bare = (afterScheme ?? withoutBrackets(endpoint.trim())).trim().toLowerCase();
  return /^(?:\[[\da-f:]*\]|[^:/\s]*):\d+$/.test(bare) ? bare : undefined;
}

/**
 * Returns the 1-based position of the member that listens at an address, or 0 if none does.
 *
 * @param names the member names, in order
 * @param ownEndpoint the address that localhost resolves to, if any
 */
export function memberAt(endpoint: string, names: readonly string[], ownEndpoint?: string): number {
  const bare = bareEndpoint(ownEndpoint === undefined ? endpoint : resolveLoopback(endpoint, ownEndpoint));
  return 1 + names.findIndex((name) => bare === endpointOf(name));
}

/** The address at which a member serves clients. */
export function endpointOf(name: string): string {
  return `${name}:${PORT}`;
}

/** Whether a real member would listen at this port: 2380 for its peers, or 2381 for metrics. */
export function isUnsimulatedPort(endpoint: string): boolean {
  return /:238[01](?:\/|$)/.test(endpoint);
}

/** Maps a loopback address on the client port to `ownEndpoint`; other addresses are unchanged. */
export function resolveLoopback(endpoint: string, ownEndpoint: string): string {
  const bare = bareEndpoint(endpoint);
  return bare?.endsWith(`:${PORT}`) && LOOPBACK_HOST.test(bare.slice(0, -`:${PORT}`.length)) ? ownEndpoint : endpoint;
}

/**
 * Wraps a target so that localhost resolves to the member at `ownEndpoint`. Failed attempts report the endpoint as it was typed.
 */
export function withLocalhostAs(target: ConsoleTarget, ownEndpoint: string | undefined): ConsoleTarget {
  if (ownEndpoint === undefined) return target;
  const resolve = <T extends { readonly endpoints: readonly string[] }>(request: T): T => ({
    ...request,
    endpoints: request.endpoints.map((endpoint) => resolveLoopback(endpoint, ownEndpoint)),
  });
  const typed = (endpoints: readonly string[], peer: string | undefined): string | undefined =>
    endpoints.find((endpoint) => endpoint === peer || resolveLoopback(endpoint, ownEndpoint) === peer);
  return {
    now: () => target.now(),
    sleep: (duration, onDone, renewedLease) => target.sleep(duration, onDone, renewedLease),
    request: (call, onReply, onFailed) =>
      target.request(resolve(call), onReply, (failed) => onFailed?.({ ...failed, peer: typed(call.endpoints, failed.peer) })),
    openStream: (stream, onEvent, onFailed) =>
      target.openStream(resolve(stream), onEvent, (failed) =>
        onFailed?.({ ...failed, peer: typed(stream.endpoints, failed.peer) }),
      ),
  };
}

/** Returns the endpoints to pass to the target. No member listens on `https://`, so those endpoints are unreachable. */
export function dialEndpoints({ endpoints, tls }: Pick<Connection, 'endpoints' | 'tls'>): readonly string[] {
  if (tls === 'unchecked') return endpoints.map((endpoint) => endpoint.replace(/^https:/i, 'http:'));
  return tls === true ? endpoints.map((endpoint) => `https://${endpoint.replace(/^https?:\/\//, '')}`) : endpoints;
}

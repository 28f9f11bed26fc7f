/** Whom an address reaches, as people write addresses: one answer for etcdctl, curl and whoever serves them. */
import type { Connection } from './program.ts';
import type { ConsoleTarget } from './target.ts';
import type { Trouble } from './trouble.ts';

/** Where each member listens for clients. */
const PORT = 2379;
/** This machine, as an address names it; nothing before the colon means the same. */
const HERE = /^(?:|localhost|127(?:\.\d{1,3}){3}|0\.0\.0\.0|\[::1?\])$/;

/** `[127.0.0.1]:2379` as `127.0.0.1:2379`. Go accepts brackets around any host, except in a URL. IPv6 addresses keep them. */
export function withoutBrackets(endpoint: string): string {
  return endpoint.replace(/^\[(?:::ffff:(?=\d+\.))?([^:[\]]+)\]/i, '$1');
}

/** `host:port` of `http://HOST:PORT/…` and of `HOST:PORT`; undefined: it is neither. Go's client takes a path only behind a scheme. */
export function bareEndpoint(endpoint: string): string | undefined {
  const [, behindScheme] = /^http:\/\/(?:[^/?#@]*@)?([^/?#]*)/i.exec(endpoint) ?? [];
  const bare = (behindScheme ?? withoutBrackets(endpoint.trim())).trim().toLowerCase();
  return /^(?:\[[\da-f:]*\]|[^:/\s]*):\d+$/.test(bare) ? bare : undefined;
}

/**
 * The place of the member that listens at an address, from 1; 0: nobody does.
 *
 * @param names of the members, by place
 * @param own the address that localhost stands for; left out: none
 */
export function memberAt(endpoint: string, names: readonly string[], own?: string): number {
  const bare = bareEndpoint(own === undefined ? endpoint : fromHere(endpoint, own));
  return 1 + names.findIndex((name) => bare === `${name}:${PORT}`);
}

/** What is at fault where none of these addresses is a member's. @param names, own as of {@link memberAt} */
export function nowhere(endpoints: readonly string[], names: readonly string[], own?: string): Trouble | undefined {
  if (endpoints.some((endpoint) => memberAt(endpoint, names, own) > 0)) return undefined;
  return { is: 'nowhere', address: endpoints.join(','), members: names.map((name) => `${name}:${PORT}`) };
}

/** The address of a member for one that means this machine, where that member stands for it; any other as it is. */
function fromHere(endpoint: string, own: string): string {
  const bare = bareEndpoint(endpoint);
  return bare?.endsWith(`:${PORT}`) && HERE.test(bare.slice(0, -`:${PORT}`.length)) ? own : endpoint;
}

/** The same world, seen from the machine of the member at `own`: localhost is that one. What is told of endpoints names them as they were typed. */
export function atHome(target: ConsoleTarget, own: string | undefined): ConsoleTarget {
  if (own === undefined) return target;
  const resolve = <T extends { readonly endpoints: readonly string[] }>(asked: T): T => ({
    ...asked,
    endpoints: asked.endpoints.map((endpoint) => fromHere(endpoint, own)),
  });
  const typed = (endpoints: readonly string[], peer: string | undefined): string | undefined =>
    endpoints.find((endpoint) => endpoint === peer || fromHere(endpoint, own) === peer);
  return {
    now: () => target.now(),
    sleep: (duration, onDone) => target.sleep(duration, onDone),
    request: (call, onReply, onFailed) =>
      target.request(resolve(call), onReply, (failed) => onFailed?.({ ...failed, peer: typed(call.endpoints, failed.peer) })),
    openStream: (stream, onEvent, onFailed) =>
      target.openStream(resolve(stream), onEvent, (failed) =>
        onFailed?.({ ...failed, peer: typed(stream.endpoints, failed.peer) }),
      ),
  };
}

/** Addresses as the target takes them: behind `https://` nobody listens. */
export function dialed({ endpoints, tls }: Pick<Connection, 'endpoints' | 'tls'>): readonly string[] {
  if (tls === 'unchecked') return endpoints.map((endpoint) => endpoint.replace(/^https:/i, 'http:'));
  return tls === true ? endpoints.map((endpoint) => `https://${endpoint.replace(/^https?:\/\//, '')}`) : endpoints;
}

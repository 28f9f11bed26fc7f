/**
 * Runs a command as `docker exec NAME` would, by rewriting its addresses. A container is given as the words of `locateContainer`:
 * the tool, then the candidates for its name. No words mean no container.
 */
import { memberName } from '../../base/index.ts';
import type { CommandOptions } from '../commands/commandHelpers.ts';
import { membersIn } from '../parse/memberNames.ts';
import type { Program } from '../program/effects.ts';
import { bareEndpoint, endpointOf, resolveLoopback } from '../program/endpointAddress.ts';
import type { Hint } from '../program/hints.ts';

export function hintForContainer(
  [tool, ...names]: readonly string[],
  { isReal }: CommandOptions,
): Hint & { code: 'ignoredContainer' } {
  return { code: 'ignoredContainer', member: isReal ? 0 : (membersIn(names, tool)[0] ?? 0) };
}

/** The container's member is localhost and the default endpoint, and the names of containers are host names. */
export function* inContainer(
  container: readonly string[],
  options: CommandOptions,
  start: (options: CommandOptions) => Program,
): Program {
  if (container.length === 0) return yield* start(options);
  const { ETCDCTL_ENDPOINTS, ...others } = options.env;
  const env = ETCDCTL_ENDPOINTS ? options.env : others;
  const { member } = hintForContainer(container, options);
  if (member === 0) return yield* start({ ...options, env });
  const own = endpointOf(memberName(member));
  const resolve = (endpoint: string): string => {
    // The scheme stays, because the connection's TLS mode decides whether `https://` reaches a member.
    const address = resolveLoopback(endpoint.replace(/^https:/i, 'http:'), own);
    const [named] = bareEndpoint(address)?.endsWith(':2379') ? membersIn([address], container[0]) : [];
    return named === undefined ? endpoint : `${/^https?:\/\//i.exec(endpoint)?.[0] ?? ''}${endpointOf(memberName(named))}`;
  };
  const resolved = <T extends object>(value: T): T =>
    'endpoints' in value && Array.isArray(value.endpoints) ? { ...value, endpoints: value.endpoints.map(resolve) } : value;
  const program = start({ ...options, env, endpoints: [own] });
  for (let step = program.next(); ;) {
    if (step.done) return step.value;
    const effect = step.value;
    if (effect.type === 'hint') step = program.next(yield { ...effect, hint: resolved(effect.hint) });
    else step = program.next(yield 'connection' in effect ? { ...effect, connection: resolved(effect.connection) } : effect);
  }
}

/** Finds the members beside which a run's named clients stand, and all watches, from the requests in its journal and its plan. */
import type { WatchAction } from '../../../../view/index.ts';
import type { Run } from '../../../../workers/index.ts';

type NamedRun = Pick<Run, 'state' | 'journal' | 'planned'>;

/**
 * Each is at the member of its latest request. Before its first, it is at that request's member, once every stop until then draws
 * clients.
 */
export function namedClientsAt(run: NamedRun, time: number): readonly { readonly client: number; readonly member: number }[] {
  const { clients = [], marks } = run.state().annotations;
  return clients.flatMap(({ client }) => {
    const call = latestEndpoint(run, client, time);
    if (call === undefined) return [];
    const isEarly = marks.some(({ at, draw }) => at > time && at <= call.at && draw?.includes('clients') === false);
    return isEarly ? [] : { client, member: call.member };
  });
}

/** Of a client's latest request, or else of its first. */
export function latestEndpoint(
  run: NamedRun,
  client: number,
  time: number,
): { readonly at: number; readonly member: number } | undefined {
  const calls = [...run.journal(), ...run.planned()].flatMap(({ at, action }) =>
    action.type === 'call' && action.client === client ? { at, member: action.endpoints[0] ?? 0 } : [],
  );
  return calls.findLast(({ at }) => at < time) ?? calls[0];
}

export function watchActions(run: NamedRun): readonly WatchAction[] {
  return [...run.journal(), ...run.planned()].flatMap(({ action }) =>
    action.type === 'call' && action.request.type === 'watch' ? { ...action, request: action.request } : [],
  );
}

/** The members of the named clients at each stop, without repetitions, and of a single client at either of the first two. */
export function namedClientsAtStops(run: NamedRun): readonly (readonly number[])[] {
  const all = run.state().annotations.marks.map(({ at }) => namedClientsAt(run, at).map(({ member }) => member));
  return [...new Map([[1], [2], ...all].map((members) => [members.join(), members])).values()];
}

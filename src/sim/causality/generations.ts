/**
 * Tells apart the events of clusters that use the same terms and indexes: those before and after a forced new cluster
 * (`KernelMember.generation`).
 */
import type { SimTime } from '../run/scenario.ts';
import type { CausalEvent, EventOf } from './events.ts';
import { changeFilter } from './recording.ts';
import { stateBefore, type Window, type Windows, windowsWhere } from './windows.ts';

export function hasGenerations({ source }: Windows): boolean {
  return source.run.kernel.lastEmittedChange.length > 1;
}

/** A window's events at members before `until`, each with the generation that its member was in. */
export function* eventsWithGeneration(windows: Windows, window: Window, until: SimTime): Generator<readonly [CausalEvent, number]> {
  const members = hasGenerations(windows) ? stateBefore(windows, window.number * windows.length).kernel.members : [];
  const generations = members.map(({ generation }) => generation);
  for (const event of window.events) {
    if (event.at >= until || !('member' in event)) continue;
    if (event.kind === 'boot') generations[event.member - 1] = event.generation;
    yield [event, generations[event.member - 1] ?? 0];
  }
}

/** The boots before `until` that began a generation, by that generation. */
export function forcedBoots(windows: Windows, until: SimTime): Map<number, EventOf<'boot'>> {
  const boots = new Map<number, EventOf<'boot'>>();
  if (!hasGenerations(windows)) return boots;
  const filter = changeFilter(({ kernel }) => kernel.lastEmittedChange.length);
  for (const { events } of windowsWhere(windows, 0, until, filter)) {
    for (const event of events)
      if (event.kind === 'boot' && event.forcedFrom && event.at < until) boots.set(event.generation, event);
  }
  return boots;
}

/** The generation that wrote the entries at an index in the logs of `generation`: an earlier one if the forced member kept them. */
export function originOf(boots: ReadonlyMap<number, EventOf<'boot'>>, generation: number, index: number): number {
  const from = boots.get(generation)?.forcedFrom;
  return from !== undefined && index <= from.commit ? originOf(boots, from.generation, index) : generation;
}

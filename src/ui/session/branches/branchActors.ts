/** Carries who performed each action over to a run that replays the same journal, which does not record that. */
import type { Run } from '../../../workers/index.ts';

/** By the `order` of the journal entry. */
export type Actors = ReadonlyMap<number, ReturnType<Run['actorOf']>>;

export function actorsOf(run: Run): Actors {
  return new Map(run.journal().map(({ order, action }) => [order, run.actorOf(action)]));
}

export function restoreActors(run: Run, actors: Actors | undefined): void {
  for (const { order, action } of run.journal()) run.setActor(action, actors?.get(order));
}

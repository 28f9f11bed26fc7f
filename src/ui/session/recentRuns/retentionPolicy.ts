/** Decides which replaced runs are kept, which are dropped, and which one the user returns to. Pure. */
import type { RunOrigin } from '../../core/stores/activity.ts';
import type { RecentKind, RecentRun, RunInfo } from '../../core/stores/recentRuns.ts';

/** Applies to each kind separately, so that scenes and guided runs never push out the user's own runs. */
export const RECENT_LIMIT = 20;

export interface RunStatus extends RunInfo {
  readonly origin: RunOrigin;
}

/**
 * Undefined: the replaced run need not be kept.
 * @param isInterrupted the user opened it, and an activity replaces it
 */
export function kindOf({ isEdited, origin }: RunStatus, isInterrupted = false): RecentKind | undefined {
  if (isEdited) return origin;
  return isInterrupted && origin === 'own' ? 'untouched' : undefined;
}

export function holdsWork({ kind }: RecentRun): boolean {
  return kind !== 'untouched' && kind !== 'visited';
}

/** All except the run on the page, newest first. */
export function othersOf(all: readonly RecentRun[], current: RunInfo): readonly RecentRun[] {
  return all.filter(({ id }) => id !== current.id).sort((a, b) => b.leftAt - a.leftAt);
}

/** The runs beyond the limit of their kind. */
export function overLimit(all: readonly RecentRun[], current: RunInfo): readonly RecentRun[] {
  const counts = { own: 0, scene: 0, guided: 0, untouched: 0, visited: 0 };
  return othersOf(all, current).filter(({ kind }) => ++counts[kind] > RECENT_LIMIT);
}

/**
 * The target of "Back to my cluster": the last run that the user opened or worked in. A lesson's run is not theirs, and is only
 * listed.
 */
export function previousRun(ofTab: readonly RecentRun[], current: RunStatus): RecentRun | undefined {
  const runs = othersOf(ofTab, current).filter(({ kind }) => kind !== 'guided' && kind !== 'visited');
  const oldest = runs.at(-1);
  // The cluster that the page started with.
  if (oldest?.kind === 'untouched' && oldest.title === '' && oldest.lastCommand === '') runs.pop();
  // Consecutive scenes are one activity, or else two attempts at a drill would only lead to each other.
  return runs.find(({ kind }) => kind !== 'scene' || current.origin !== 'scene') ?? runs[0];
}

/** The run to return to from a lesson or the tutorial. Undefined: the run on the page stays. */
export function runBeforeGuidedRuns(ofTab: readonly RecentRun[], current: RunStatus): RecentRun | undefined {
  if (current.isEdited && current.origin !== 'guided') return undefined;
  return previousRun(ofTab, current) ?? othersOf(ofTab, current).find(({ kind }) => kind === 'untouched');
}

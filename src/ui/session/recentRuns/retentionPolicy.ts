/** Decides which replaced runs are kept, which are dropped, and which one the user returns to. Pure. */
import type { RunOrigin } from '../../core/stores/activity.ts';
import type { RecentKind, RecentRun, RunInfo } from '../../core/stores/recentRuns.ts';

/** Applies to each kind separately, so that scenes and guided runs never push out the user's own runs. */
export const RECENT_LIMIT = 20;

export interface RunStatus extends RunInfo {
  readonly origin: RunOrigin;
}

/** Undefined: the replaced run need not be kept. @param next the origin of the run that replaced it */
export function kindOf({ isEdited, origin }: RunStatus, next?: RunOrigin): RecentKind | undefined {
  if (isEdited) return origin;
  return next === 'guided' && origin !== 'guided' ? 'untouched' : undefined;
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

/** The target of "Back to my run". A lesson's run is not the user's, and is only listed. */
export function previousRun(ofTab: readonly RecentRun[], current: RunInfo): RecentRun | undefined {
  const others = othersOf(ofTab, current);
  return others.find(({ kind }) => kind === 'own') ?? others.find(({ kind }) => kind === 'scene');
}

/** The run to return to from a lesson or the tutorial. Undefined: the run on the page stays. */
export function runBeforeGuidedRuns(ofTab: readonly RecentRun[], current: RunStatus): RecentRun | undefined {
  if (current.isEdited && current.origin !== 'guided') return undefined;
  return othersOf(ofTab, current).find(({ kind }) => kind !== 'guided' && kind !== 'visited');
}

/** Decides which replaced runs are kept, which are dropped, and which one the user returns to. Pure. */
import type { RecentKind, RecentRun, RunInfo } from '../../core/stores/recentRuns.ts';

/** Applies to each kind separately, so that scenes and exercises never push out the user's own runs. */
export const RECENT_LIMIT = 20;

/** Undefined: the replaced run need not be kept. */
export function kindOf(replaced: RunInfo, isReplacedByGuide: boolean): RecentKind | undefined {
  if (replaced.isEdited) return replaced.isGuided ? 'exercise' : replaced.isScene ? 'scene' : 'own';
  return isReplacedByGuide && !replaced.isGuided ? 'untouched' : undefined;
}

/** All except the run on the page, newest first. */
export function othersOf(all: readonly RecentRun[], current: RunInfo): readonly RecentRun[] {
  return all.filter(({ id }) => id !== current.id).sort((a, b) => b.leftAt - a.leftAt);
}

/** The runs beyond the limit of their kind. */
export function overLimit(all: readonly RecentRun[], current: RunInfo): readonly RecentRun[] {
  const counts = { own: 0, scene: 0, exercise: 0, untouched: 0 };
  return othersOf(all, current).filter(({ kind }) => ++counts[kind] > RECENT_LIMIT);
}

/** The target of "Back to my run". */
export function previousRun(ofTab: readonly RecentRun[], current: RunInfo): RecentRun | undefined {
  const others = othersOf(ofTab, current);
  return (
    others.find(({ kind }) => kind === 'own') ??
    others.find(({ kind }) => kind === 'scene' || (kind === 'exercise' && !current.isGuided))
  );
}

/** The run to return to from a lesson or the tutorial. Undefined: the run on the page stays. */
export function runBeforeGuide(ofTab: readonly RecentRun[], current: RunInfo): RecentRun | undefined {
  if (current.isEdited && !current.isGuided) return undefined;
  return othersOf(ofTab, current).find(({ kind }) => kind !== 'exercise');
}

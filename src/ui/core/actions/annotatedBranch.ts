/** A new branch keeps only the annotations before its fork. This finds the branch that has the later ones, and returns to it. */
import type { Mark } from '../../../workers/index.ts';
import type { ArrangementStore } from '../arrangement/arrangementStore.ts';
import type { BranchStore } from '../stores/branches.ts';
import type { PageStateStore } from '../stores/pageState.ts';
import type { RunStore } from '../stores/runs.ts';
import type { ToastStore } from '../stores/toasts.ts';

export interface AnnotationStores {
  readonly runs: RunStore;
  readonly branches: BranchStore;
  readonly pageState: PageStateStore;
  readonly arrangement: ArrangementStore;
  readonly toasts: ToastStore;
}

interface AnnotatedBranch {
  readonly id: number;
  /** The annotation to return to: the last before those that the current branch lacks, or else the first. Virtual µs. */
  readonly at: number;
}

/**
 * The older branch with the most annotations, if the current one lacks some of them and has no more of its own. Lessons and
 * challenges have their own way back.
 */
export function findAnnotatedBranch({ runs, branches }: AnnotationStores): AnnotatedBranch | undefined {
  const { run, activity } = runs.getState();
  const { tree, marksByBranch } = branches.getState();
  const { marks: own, challenge } = run.state().annotations;
  if (tree === undefined || activity.type === 'lesson' || challenge !== undefined) return undefined;
  const firstFork = Math.min(...tree.branches.flatMap(({ from, forkAt }) => (from === undefined ? [] : [forkAt])));
  const isMissing = ({ at }: Mark) => at >= firstFork && !own.some((mark) => mark.at === at);
  const fullest = tree.branches
    .map(({ id }) => ({ id, marks: marksByBranch.get(id) ?? [] }))
    .filter(({ id, marks }) => id < tree.present && marks.length >= own.length && marks.some(isMissing))
    .sort((a, b) => a.marks.length - b.marks.length)
    .at(-1);
  const mark = fullest?.marks[Math.max(0, fullest.marks.findIndex(isMissing) - 1)];
  return fullest && mark && { id: fullest.id, at: mark.at };
}

export function returnToAnnotatedBranch({ arrangement, branches, toasts }: AnnotationStores, { id, at }: AnnotatedBranch): void {
  toasts.getState().dismissAction();
  arrangement.dispatch({ type: 'set', phoneTab: 'stage' });
  void branches
    .getState()
    .loadManager()
    .then((manager) => manager?.switchTo(id, at));
}

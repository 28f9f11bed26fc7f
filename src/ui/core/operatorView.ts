/** Until its verdict or a request to reveal, a drill is shown in the operator view: console and server logs, without the simulator's knowledge. */
import type { SavedRun } from '../../workers/index.ts';
import { type AppServices, useApp } from './appContext.tsx';
import { usePageState, useRunState, useRuns } from './hooks.ts';
import { isDrill } from './run/drill.ts';

/** Whether the current run has a challenge whose explanations are still hidden. A teacher who reviews an attempt sees everything. */
function isUnrevealed({ runs, pageState }: AppServices): boolean {
  const { run, activity, clusterKey } = runs.getState();
  if (run.state().annotations.challenge === undefined || activity.type === 'grading') return false;
  return pageState.getState().revealedClusterKey !== clusterKey;
}

export function isOperatorView(app: AppServices): boolean {
  return isUnrevealed(app) && isDrill(app.runs.getState().run);
}

/** Whether a comparison with `other` would show a hidden drill. A saved drill counts as hidden unless the same drill is open and revealed. */
export function wouldRevealDrill(app: AppServices, other: SavedRun): boolean {
  const story = other.challenge?.story;
  const openStory = app.runs.getState().run.state().annotations.challenge?.story;
  return isOperatorView(app) || (story !== undefined && story.en !== openStory?.en);
}

/** Lasts until the cluster is replaced, so a new attempt is hidden again. */
export function reveal(app: AppServices): void {
  if (isUnrevealed(app)) app.pageState.setState({ revealedClusterKey: app.runs.getState().clusterKey });
}

export function useIsUnrevealed(): boolean {
  return useChallengeState(isUnrevealed);
}

export function useIsOperatorView(): boolean {
  return useChallengeState(isOperatorView);
}

/** Subscribes to everything that the two selectors read. */
function useChallengeState(select: (app: AppServices) => boolean): boolean {
  useRuns(({ activity, clusterKey }) => `${activity.type} ${clusterKey}`);
  useRunState(({ annotations }) => annotations.challenge);
  usePageState(({ revealedClusterKey }) => revealedClusterKey);
  return select(useApp());
}

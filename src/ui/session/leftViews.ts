/** Remembers how the page showed a run when an activity replaced it, and shows it so again when the user returns to it. */
import type { AppServices } from '../core/appContext.tsx';
import type { RunView } from '../core/tabStore.ts';

/** An earlier run opens with the views that are on the page. */
const MAX_LEFT_VIEWS = 20;

export function currentView({ arrangement, pageState, runs, sequence, settings }: AppServices): RunView {
  const { viewMode, timeView } = settings.getState();
  const { hasDetails, range, follow, filter, listFilter, historyKey } = sequence.getState();
  return {
    opened: arrangement.opened(),
    settings: { viewMode, timeView },
    sequence: { hasDetails, range, follow, filter, listFilter, historyKey },
    followedKey: pageState.getState().followedKey,
    speed: runs.getState().run.state().chosenSpeed,
  };
}

/** Leaves the settings, which the tabs share, as they are. */
export function showView(app: AppServices, view: RunView): void {
  app.arrangement.dispatch({ type: 'restore', state: view.opened });
  app.sequence.setState(view.sequence);
  app.pageState.getState().followKey(view.followedKey);
  app.runs.getState().run.setSpeed(view.speed);
}

export function currentRunId({ recent, runs }: AppServices): string {
  return recent.getState().infoOf(runs.getState().run).id;
}

export function rememberView(app: AppServices): void {
  const newest = Object.entries(app.tab.getState().leftViews).slice(1 - MAX_LEFT_VIEWS);
  app.tab.setState({ leftViews: { ...Object.fromEntries(newest), [currentRunId(app)]: currentView(app) } });
}

/** Does nothing if no view of the current run is remembered. */
export function restoreView(app: AppServices): void {
  const { [currentRunId(app)]: left, ...others } = app.tab.getState().leftViews;
  if (left === undefined) return;
  app.tab.setState({ leftViews: others });
  showView(app, left);
  app.settings.setState(left.settings);
}

/** Remembers how the page showed a run when an activity replaced it, and shows it so again when the user returns to it. */
import type { RunState } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import type { OpenedState } from '../core/arrangement/opened.ts';
import { perApp } from '../core/perApp.ts';
import type { SequenceView } from '../core/stores/sequence.ts';
import type { Settings } from '../core/stores/settings.ts';

/** The view state of a run that the user has left. Its consoles and its playhead are stored with the run itself. */
interface LeftView {
  readonly opened: OpenedState;
  /** The stored part of the arrangement. */
  readonly settings: Pick<Settings, 'viewMode' | 'timeView'>;
  readonly sequence: SequenceView;
  readonly followedKey: string;
  readonly speed: RunState['chosenSpeed'];
}

/** By `RunInfo.id`. */
const leftViewsOf = perApp(() => new Map<string, LeftView>());

export function rememberView(app: AppServices): void {
  const { run } = app.runs.getState();
  const { viewMode, timeView } = app.settings.getState();
  leftViewsOf(app).set(app.recent.getState().infoOf(run).id, {
    opened: app.arrangement.opened(),
    settings: { viewMode, timeView },
    sequence: app.sequence.getState(),
    followedKey: app.pageState.getState().followedKey,
    speed: run.state().chosenSpeed,
  });
}

/** Does nothing if no view of the current run is remembered. */
export function restoreView(app: AppServices): void {
  const { run } = app.runs.getState();
  const { id } = app.recent.getState().infoOf(run);
  const left = leftViewsOf(app).get(id);
  if (left === undefined) return;
  leftViewsOf(app).delete(id);
  app.arrangement.dispatch({ type: 'restore', state: left.opened });
  app.settings.setState(left.settings);
  app.sequence.setState(left.sequence);
  app.pageState.getState().followKey(left.followedKey);
  run.setSpeed(left.speed);
}

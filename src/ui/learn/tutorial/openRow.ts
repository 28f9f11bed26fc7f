/** Opens a row of the tutorial: a lesson step, a scene or a prepared cluster, with the view that the row refers to. */

import { loadLesson, loadScene } from '../../../lessons/index.ts';
import { loadRunFormat, openSavedRun, type SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { FREE, originOf, tutorialRowOf } from '../../core/stores/activity.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { showSubject } from '../../regions/annotations/showSubject.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { replaceRun, suspendActivity } from '../../session/replaceRun.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { stepsOf, stepWithId } from '../lessons/player/steps.ts';
import { preparedRun } from './preparedRun.ts';
import { type PageTarget, type RowTarget, rowActionsOf, type SceneTarget, subjectOfRow } from './rows/row.ts';
import { ROWS } from './rows/table.ts';
import { saveVisit } from './storedProgress.ts';

interface TutorialState {
  hideView: (() => void) | undefined;
}

/**
 * Resolves when the row is on screen, or another one has been asked for.
 *
 * @param number counted from 1 @param title the title for its run @param target if not the row's own
 */
export async function openRow(app: AppServices, number: number, title: string, target = ROWS[number - 1]?.opens): Promise<void> {
  if (target === undefined) return;
  const { open, close } = app.overlay.getState();
  const signal = beginOpenRequest(app);
  const endOpening = () => app.pageState.setState({ openingRow: undefined });
  signal.addEventListener('abort', endOpening);
  saveVisit(ROWS.length, number);
  close('tutorial');
  app.pageState.setState({ openingRow: { row: number } });
  try {
    await openTarget(app, number, target, title, signal);
  } catch {
    if (!signal.aborted) endTutorial(app);
    return app.actions.reportChunkError();
  }
  if (signal.aborted) return;
  const { exhibit } = rowActionsOf(target);
  showRow(app, target);
  endOpening();
  if (exhibit !== undefined) open('exhibit', { exhibit });
}

/** Brings the row's view back with its run. */
export function resumeRow(app: AppServices, number: number): void {
  const target = ROWS[number - 1]?.opens;
  hideView(stateOf(app));
  if (target !== undefined) showRow(app, target);
}

/** Closes the tutorial's bar. A lesson stays open; any other run of a row becomes the user's own. */
export function endTutorial(app: AppServices): void {
  const { activity, setActivity } = app.runs.getState();
  if (app.pageState.getState().openingRow !== undefined) beginOpenRequest(app);
  if (activity.type === 'lesson') setActivity({ ...activity, tutorialRow: undefined });
  else if (activity.type === 'tutorial') setActivity(FREE);
}

/** Creates the state on first use. From then on the row's view closes with the tutorial. */
const stateOf = perApp(({ runs }): TutorialState => {
  const state: TutorialState = { hideView: undefined };
  runs.subscribe(({ activity }) => tutorialRowOf(activity) === undefined && hideView(state));
  return state;
});

function hideView(state: TutorialState): void {
  state.hideView?.();
  state.hideView = undefined;
}

function showRow(app: AppServices, target: RowTarget): void {
  const subject = subjectOfRow(target);
  stateOf(app).hideView = subject && showSubject(app, subject);
  if (rowActionsOf(target).isRealTime === true) app.runs.getState().run.setSpeed(1);
}

async function openTarget(app: AppServices, row: number, target: RowTarget, title: string, signal: AbortSignal): Promise<void> {
  if (target.type === 'lesson') {
    const step = target.step === undefined ? 0 : stepWithId(stepsOf(await loadLesson(target.id)), target.step);
    if (signal.aborted) return;
    const { activity } = app.runs.getState();
    clearPage(app);
    // A step's dock tab would otherwise remember an earlier row's console, and reopen it when the step ends.
    if (originOf(activity) === 'guided') app.workbench.setState({ isConsoleOpen: false });
    return openLesson(app, target.id, { step, tutorialRow: row }, signal);
  }
  const saved = await loadRun(target, title);
  if (signal.aborted) return;
  const run = openSavedRun(saved);
  clearPage(app);
  replaceRun(app, {
    run,
    activity: { type: 'tutorial', row },
    sessions: importSessions({ ...saved.consoles, isOpen: false }),
    signal,
  });
  app.pageState.getState().followKey((target.type === 'page' ? (target.follows ?? target.puts?.at(-1)?.[0]) : undefined) ?? 'name');
  await whenStarted(run);
}

async function loadRun(target: SceneTarget | PageTarget, title: string): Promise<SavedRun> {
  if (target.type === 'scene') return { ...(await loadScene(target.id)), title };
  const read = (await loadRunFormat()).readRun(preparedRun(target, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value.run;
}

/** Removes whatever the previous row, or the user in it, has left on the page. */
function clearPage(app: AppServices): void {
  const { overlay, panels, storeView, toasts, workbench } = app;
  hideView(stateOf(app));
  suspendActivity(app);
  overlay.getState().close('exhibit');
  panels.setState({ open: [], focusTarget: undefined });
  storeView.setState({ isShown: false, details: undefined });
  workbench.setState({ dockView: undefined, maximized: undefined });
  toasts.setState({ current: undefined });
}

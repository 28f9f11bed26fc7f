/** Opens a row of the tutorial: a lesson step, a scene or a prepared cluster, with the view that the row refers to. */

import { loadLesson, loadScene } from '../../../lessons/index.ts';
import { loadRunFormat, openSavedRun, type SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { FREE } from '../../core/stores/activity.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { replaceRun, suspendActivity } from '../../session/replaceRun.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { stepsOf, stepWithId } from '../lessons/player/steps.ts';
import { preparedRun } from './preparedRun.ts';
import { type PageTarget, type RowTarget, rowActionsOf, type SceneTarget, subjectOfRow } from './rows/row.ts';
import { ROWS } from './rows/table.ts';
import { saveVisit } from './storedProgress.ts';

/**
 * Resolves when the row is on screen, or another one has been asked for.
 *
 * @param number counted from 1 @param title the title for its run @param target if not the row's own
 */
export async function openRow(app: AppServices, number: number, title: string, target = ROWS[number - 1]?.opens): Promise<void> {
  if (target === undefined) return;
  const { open } = app.overlay.getState();
  const signal = beginOpenRequest(app);
  const endOpening = () => app.pageState.setState({ openingRow: undefined });
  signal.addEventListener('abort', endOpening);
  saveVisit(ROWS.length, number);
  app.pageState.setState({ openingRow: { row: number } });
  try {
    await openTarget(app, number, target, title, signal);
  } catch {
    if (!signal.aborted) endTutorial(app);
    return app.actions.reportChunkError();
  }
  if (signal.aborted) return;
  const { exhibit, isRealTime } = rowActionsOf(target);
  if (isRealTime === true) app.runs.getState().run.setSpeed(1);
  endOpening();
  if (exhibit !== undefined) open('exhibit', { exhibit });
}

/** Brings the row's view back with its run. */
export function resumeRow(app: AppServices, number: number): void {
  const target = ROWS[number - 1]?.opens;
  if (target === undefined) return;
  app.pageState.setState({ tutorialSubject: { row: number, subject: subjectOfRow(target) } });
  if (rowActionsOf(target).isRealTime === true) app.runs.getState().run.setSpeed(1);
}

/** Closes the tutorial's bar. A lesson stays open; any other run of a row becomes the user's own. */
export function endTutorial(app: AppServices): void {
  const { activity, setActivity } = app.runs.getState();
  if (app.pageState.getState().openingRow !== undefined) beginOpenRequest(app);
  if (activity.type === 'lesson') setActivity({ ...activity, tutorialRow: undefined });
  else if (activity.type === 'tutorial') setActivity(FREE);
}

async function openTarget(app: AppServices, row: number, target: RowTarget, title: string, signal: AbortSignal): Promise<void> {
  if (target.type === 'lesson') {
    const step = target.step === undefined ? 0 : stepWithId(stepsOf(await loadLesson(target.id)), target.step);
    if (signal.aborted) return;
    clearPage(app);
    return openLesson(app, target.id, { step, tutorialRow: row }, signal);
  }
  const saved = await loadRun(target, title);
  if (signal.aborted) return;
  const run = openSavedRun(saved);
  clearPage(app);
  app.pageState.setState({ tutorialSubject: { row, subject: subjectOfRow(target) } });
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

/** Closes the previous row, with its exhibit and its toast. */
function clearPage(app: AppServices): void {
  suspendActivity(app);
  app.overlay.getState().close('exhibit');
  app.toasts.setState({ current: undefined });
}

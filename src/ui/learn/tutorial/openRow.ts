/** Opens a row of the tutorial: a lesson step, a scene or a prepared cluster, with the view that the row refers to. */
import { loadLesson, loadScene } from '../../../lessons/index.ts';
import { loadRunFormat, openSavedRun, type SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { whenStarted } from '../../core/stores/runs.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { showView } from '../../regions/annotations/showView.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { stepsOf } from '../lessons/steps.ts';
import { loadLessonPosition } from '../lessons/storedPosition.ts';
import { preparedRun } from './preparedRun.ts';
import { type Exercise, exerciseOf, type LessonTarget, type PageTarget, type RowTarget, type SceneTarget } from './rows/row.ts';
import { ROWS } from './rows/table.ts';
import { saveTutorialPosition, saveVisit } from './storedProgress.ts';

interface TutorialState {
  /** Rows open one after the other, so that a slow one cannot replace a later one. */
  opening: Promise<void>;
  hideView: (() => void) | undefined;
}

const states = new WeakMap<AppServices, TutorialState>();

/**
 * Resolves when the row is on screen, or another one has been asked for.
 *
 * @param number counted from 1 @param title the title for its run @param target if not the row's own
 */
export function openRow(app: AppServices, number: number, title: string, target = ROWS[number - 1]?.opens): Promise<void> {
  if (target === undefined) return Promise.resolve();
  const state = stateOf(app);
  const { open, close } = app.overlay.getState();
  const request = { number, isOpening: true };
  const isWanted = () => app.overlay.getState().opened.tutorialBar === request;
  saveVisit(ROWS.length, number);
  close('tutorial');
  open('tutorialBar', request);
  state.opening = state.opening.then(async () => {
    if (!isWanted()) return;
    try {
      await replaceRun(app, target, title, isWanted);
    } catch {
      if (isWanted()) close('tutorialBar');
      return app.actions.reportChunkError();
    }
    if (!isWanted()) return;
    const { exhibit, showsLog } = exerciseOf(target);
    if (showsLog === true) app.pageState.getState().setTab('log');
    showRow(app, number, exerciseOf(target));
    if (exhibit !== undefined) open('exhibit', { exhibit });
  });
  return state.opening;
}

/** Brings the bar and the row's view back after a reload. @param runId the stored run, which a link may have replaced since */
export async function resumeRow(app: AppServices, number: number, runId: string): Promise<void> {
  await whenStarted(app.runs.getState().run);
  const { id, isGuided } = app.recent.getState().infoOf(app.runs.getState().run);
  const target = ROWS[number - 1]?.opens;
  if (target === undefined || (id !== runId && !isGuided)) return;
  // A lesson, also a related one, opens its own views.
  showRow(app, number, loadLessonPosition() === undefined ? exerciseOf(target) : {});
}

/** The positions of the lesson's captions and questions that contain the target's words. */
export async function matchingSteps({ id, step: words }: LessonTarget): Promise<readonly number[]> {
  return stepsOf(await loadLesson(id)).flatMap((step, at) =>
    (step.type === 'say' || step.type === 'ask') && localize('en', step.mark.text).includes(words) ? [at] : [],
  );
}

/** Creates the state on first use. From then on the tab remembers its row, and closing the bar closes the row's view. */
function stateOf(app: AppServices): TutorialState {
  const known = states.get(app);
  if (known !== undefined) return known;
  const { overlay, recent, runs } = app;
  const state: TutorialState = { opening: Promise.resolve(), hideView: undefined };
  const update = () => {
    const bar = overlay.getState().opened.tutorialBar;
    saveTutorialPosition(bar && { row: bar.number, run: recent.getState().infoOf(runs.getState().run).id });
    if (bar === undefined) hideView(state);
  };
  overlay.subscribe(update);
  runs.subscribe(update);
  states.set(app, state);
  return state;
}

function hideView(state: TutorialState): void {
  state.hideView?.();
  state.hideView = undefined;
}

function showRow(app: AppServices, number: number, { show, isRealTime }: Exercise): void {
  stateOf(app).hideView = show && showView(app, show);
  if (isRealTime === true) app.runs.getState().run.setPace(1);
  app.overlay.getState().open('tutorialBar', { number });
}

async function replaceRun(app: AppServices, target: RowTarget, title: string, isWanted: () => boolean): Promise<void> {
  const { actions, recent, runs, scheduler } = app;
  if (target.type === 'lesson') {
    const [step] = await matchingSteps(target);
    if (!isWanted()) return;
    const replaced = runs.getState().run;
    clearPage(app, 'name');
    // A step's dock tab would otherwise remember an earlier row's console, and reopen it when the step ends.
    if (recent.getState().infoOf(replaced).isGuided) app.workbench.setState({ isConsoleOpen: false });
    // The bar already describes the step, so the lesson must not play up to it first.
    await openLesson(app, target.id, step, false);
    if (runs.getState().run !== replaced) actions.announceReplacement((messages) => messages.persistence.opened(title, []));
    return;
  }
  const saved = await loadRun(target, title);
  if (!isWanted()) return;
  const run = openSavedRun(saved);
  clearPage(app, (target.type === 'page' ? (target.follows ?? target.puts?.at(-1)?.[0]) : undefined) ?? 'name');
  app.attachSessions({ run, sessions: importSessions({ ...saved.consoles, isOpen: false }) });
  recent.getState().track(run, { isGuided: true });
  actions.open(run, title, []);
  scheduler.wake();
  await whenStarted(run);
}

async function loadRun(target: SceneTarget | PageTarget, title: string): Promise<SavedRun> {
  if (target.type === 'scene') return { ...(await loadScene(target.id)), title };
  const read = (await loadRunFormat()).readRun(preparedRun(target, title));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value.run;
}

/** Removes whatever the previous row, or the user in it, has left on the page. */
function clearPage(app: AppServices, followedKey: string): void {
  const { overlay, pageState, panels, toasts, workbench } = app;
  hideView(stateOf(app));
  pageState.getState().guide?.close();
  overlay.getState().close('exhibit');
  panels.setState({ open: [], focusTarget: undefined });
  workbench.setState({ dockView: undefined, maximized: undefined });
  pageState.setState({ tab: 'stage', followedKey });
  toasts.setState({ current: undefined });
}

/** Carries what the tab is doing over a reload: reads it from the stores into the tab's record, and puts it back. */
import type { AppServices } from '../core/appContext.tsx';
import { keptStateOf } from '../core/keptState.ts';
import { indexOfAnnotation } from '../core/run/annotationNavigation.ts';
import { canAnnotate, whenStarted } from '../core/stores/runs.ts';
import { resumeLesson } from '../learn/lessons/openLesson.ts';
import { KEPT_DIALOGS, type StoredScreen, type StoredTab, writeTab } from '../persistence/storedTab.ts';
import { currentRunId, currentView, showView } from '../session/leftViews.ts';
import { currentOpenRequest } from '../session/openRequests.ts';
import { suspendActivity } from '../session/replaceRun.ts';
import { resumesStoredRun, type UrlParams } from './urlParams.ts';

/** The record is also written when the page unloads. This is for a tab that is duplicated, or that the browser discards; ms. */
const WRITE_INTERVAL_MS = 1_000;

interface OpenedPage {
  /** See `StoredTab.address`. */
  readonly address: string;
  readonly params: UrlParams;
  /** It has a link to a run, an assignment or a submission. */
  readonly hasFragmentLink: boolean;
}

/**
 * The part of the tab's record that applies to a page. Work continues unless a link takes its place. The screen and the dialogs
 * return only to the page that was left.
 */
export function continuedPart(stored: StoredTab, { address, params, hasFragmentLink }: OpenedPage): StoredTab {
  const { contentLink, preset } = params;
  const { assignment, leftViews = {}, lesson, note, lessonEditor } = stored;
  const isOtherAddress = (stored.address ?? address) !== address;
  // Practice and the log editor are dialogs, below which a lesson stays.
  const replacesRun = preset !== undefined || (contentLink !== undefined && !['practice', 'logs'].includes(contentLink.kind));
  const lasting = {
    assignment,
    leftViews,
    lesson: replacesRun ? undefined : lesson && { ...lesson, isAway: lesson.isAway || isOtherAddress },
  };
  if (hasFragmentLink || contentLink !== undefined) return lasting;
  return isOtherAddress || !resumesStoredRun(params) ? { ...lasting, note, lessonEditor } : { ...stored, ...lasting };
}

/** Gives the stores their state. Call it before the first render, once the run has its id. */
export function restoreStores(app: AppServices, { lesson, assignment, leftViews = {}, kept = {}, screen }: StoredTab): void {
  app.tab.setState({ lesson, assignment, leftViews });
  keptStateOf(app).restore(kept);
  if (screen?.runId !== currentRunId(app)) return;
  const { run, clusterKey } = app.runs.getState();
  const { marks } = run.state().annotations;
  showView(app, screen.view);
  app.arrangement.dispatch({ type: 'restoreOverrides', overrides: screen.view.opened.overrides });
  app.stageTool.setState(screen.stageTool);
  if (screen.playsOnAction) run.pauseUntilAction();
  app.pageState.setState({
    ...screen.page,
    answered: new Map(marks.map((mark, i) => [mark, screen.answers[i] ?? []] as const).filter(([, { length }]) => length > 0)),
    revealedClusterKey: screen.isChallengeRevealed ? clusterKey : 0,
  });
}

/**
 * Continues the lesson, and opens the dialogs above it.
 * @param assignmentsOpened an assignment has its own lessons, and its own dialog
 */
export async function resumeActivities(
  app: AppServices,
  { lesson, lessonEditor, dialogs = {} }: StoredTab,
  cause: 'reload' | 'link',
  assignmentsOpened?: Promise<void>,
): Promise<void> {
  const signal = currentOpenRequest(app);
  const { open } = app.overlay.getState();
  // A link, or another page with `?seed=`, has closed the lesson of the stored run.
  if (lesson === undefined && app.runs.getState().activity.type === 'lesson') suspendActivity(app);
  await (lesson === undefined ? assignmentsOpened : resumeLesson(app, cause, assignmentsOpened));
  if (signal.aborted) return;
  if (lessonEditor !== undefined) open('lessonEditor', lessonEditor);
  for (const id of KEPT_DIALOGS) if (dialogs[id] !== undefined) open(id, dialogs[id]);
}

/**
 * Restores what needs the run to have started, and keeps the tab's record up to date.
 * @param resumed resolves when the activity is on the page
 */
export async function keepTab(app: AppServices, left: StoredTab, resumed: Promise<unknown>): Promise<void> {
  const signal = currentOpenRequest(app);
  let isRestoring = true;
  function write(): void {
    // A reload in the middle of another one finds the same screen again.
    saveTab(app, isRestoring && !signal.aborted ? left : shownIn(app));
  }
  app.tab.subscribe(write);
  setInterval(write, WRITE_INTERVAL_MS);
  window.addEventListener('pagehide', write);
  // Whatever the user opens from now on starts afresh.
  for (const type of ['pointerdown', 'keydown', 'click'])
    window.addEventListener(type, keptStateOf(app).forgetRestored, { capture: true, once: true });
  await resumed;
  // Only these wait for the run. Without them, what the user does while it starts is recorded at once.
  isRestoring = (left.screen ?? left.note) !== undefined;
  await whenStarted(app.runs.getState().run);
  if (!signal.aborted) restoreInStartedRun(app, left);
  isRestoring = false;
}

export function saveTab(app: AppServices, shown = shownIn(app)): void {
  writeTab({ ...shown, ...app.tab.getState(), address: window.location.pathname + window.location.search });
}

export function restoreInStartedRun(app: AppServices, { screen, note }: StoredTab): void {
  const { arrangement, pageState, runs } = app;
  const { run } = runs.getState();
  if (note !== undefined && canAnnotate(runs.getState())) {
    if (note.draft !== undefined) run.pause();
    pageState.setState({ editedAnnotation: run.state().annotations.marks[note.markIndex] ?? 'new', annotationDraft: note.draft });
  }
  if (screen?.runId !== currentRunId(app)) return;
  if (screen.isTxnFormOpen) pageState.setState({ txnForm: { sketch: '' } });
  // An override lasts only as long as its request, which the lesson or the note at the playhead may only now have made.
  arrangement.refresh();
  arrangement.dispatch({ type: 'restoreOverrides', overrides: screen.view.opened.overrides });
}

function shownIn(app: AppServices): StoredTab {
  const { opened } = app.overlay.getState();
  const { editedAnnotation, annotationDraft } = app.pageState.getState();
  const { marks } = app.runs.getState().run.state().annotations;
  return {
    note: editedAnnotation && { draft: annotationDraft, markIndex: indexOfAnnotation(marks, editedAnnotation) },
    lessonEditor: opened.lessonEditor,
    dialogs: Object.fromEntries(KEPT_DIALOGS.map((id) => [id, opened[id]])),
    kept: keptStateOf(app).values(),
    screen: screenOf(app),
  };
}

function screenOf(app: AppServices): StoredScreen {
  const { run, clusterKey } = app.runs.getState();
  const state = app.pageState.getState();
  const { showsControls, showsProgress, showsDepartures, showsAllRules, isPracticePaused, isWelcomeOpen } = state;
  const { mode, showsMoveButtons } = app.stageTool.getState();
  return {
    runId: currentRunId(app),
    view: currentView(app),
    page: { showsControls, showsProgress, showsDepartures, showsAllRules, isPracticePaused, isWelcomeOpen },
    answers: run.state().annotations.marks.map((mark) => state.answered.get(mark) ?? []),
    stageTool: { mode, showsMoveButtons },
    isTxnFormOpen: state.txnForm !== undefined,
    isChallengeRevealed: state.revealedClusterKey === clusterKey,
    playsOnAction: run.state().playsOnAction === true,
  };
}

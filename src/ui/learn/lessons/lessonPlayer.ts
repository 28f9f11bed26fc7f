/**
 * The lesson player. Each scene is a run that is simulated only as far as the current step, so the timeline reveals nothing;
 * earlier steps are in its past. That run is read-only: a user's action starts a branch, from which the user can return to the
 * lesson.
 */

import { playingChallenge, runWithChallenge } from '../../../lessons/index.ts';
import { openSavedRun, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { FREE, tutorialRowOf } from '../../core/stores/activity.ts';
import type { Sessions } from '../../core/stores/consoles.ts';
import type { PlaybackControl } from '../../core/stores/pageState.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { ORIGINAL_BRANCH } from '../../session/branches/branchTree.ts';
import { leaveGuidedRuns, replaceRun, suspendActivity } from '../../session/replaceRun.ts';
import { challengeSessionOf } from '../challenge/challengeSession.ts';
import { type AssignedLesson, commitAnswer, committedAnswers, type PlayedLesson, withoutTexts } from './assignedLesson.ts';
import { FILE_LESSON_ID, lessonOfRun } from './fileLesson.ts';
import { followDrawnParts } from './followDrawnParts.ts';
import { followFirstKey } from './followFirstKey.ts';
import { followStepViews } from './followStepViews.ts';
import { createLessonLibrary } from './lessonLibrary.ts';
import { createLessonResumer, type LessonResumer } from './lessonResumer.ts';
import {
  createLessonStore,
  isHandedOver,
  type LessonStart,
  type LessonState,
  type LessonStore,
  lastStepOf,
  lessonActivity,
  stateAt,
} from './lessonState.ts';
import { NO_VIEWS, openViewsOf, setOpenViews } from './openViews.ts';
import { type QuestionMark, questionIn, sceneUpTo } from './sceneRun.ts';
import { speedUpLongWaits } from './speedUp.ts';
import { stepAfter, stepAt, stepBefore } from './steps.ts';
import { nextLessonAfter } from './storedPath.ts';
import { saveLessonPosition, saveLessonState } from './storedPosition.ts';

export interface LessonPlayer extends LessonResumer {
  readonly store: LessonStore;
  /** Replaces the current run. */
  open(id?: string, start?: LessonStart): Promise<void>;
  /** Plays the marks of the run on the page as a lesson. */
  playCurrentRun(): void;
  /** Sets the lessons of the open assignment. */
  setAssigned(lessons: readonly AssignedLesson[]): void;
  next(): void;
  back(): void;
  /** Locks in an answer and plays its result. */
  choose(answer: number): void;
  /** Turns automatic advancing on or off. */
  setAutoplay(isAutoplay: boolean): void;
  /** Returns from a branch or a challenge to the last step. */
  returnToLesson(): void;
  startChallenge(): Promise<void>;
  /** Closes the lesson and returns to the run that it replaced. A file's run stays, as does one that was handed over. */
  leave(): Promise<void>;
}

export const lessonPlayerOf = perApp(createLessonPlayer);

function createLessonPlayer(app: AppServices): LessonPlayer {
  const { actions, branches, pageState, runs, scheduler, settings } = app;
  const store = createLessonStore();
  const library = createLessonLibrary(actions.reportChunkError);
  /** The views that were open before the first lesson. */
  let viewsBefore = NO_VIEWS;
  let unsubscribe = (): void => {};
  let detachChallenge = (): void => {};
  /** Counts requests to open a run; only the latest one is carried out. */
  let requestCount = 0;
  /** The player itself is replacing the run. */
  let isReplacing = false;
  /** Other runs come from storage. */
  const playedRuns = new WeakSet<Run>();
  let isOpeningNextScene = false;
  /** The run that is being simulated up to a step. Playing it meanwhile could pass that step. */
  let skippingRun: Run | undefined;

  const lessonState = () => store.getState().current;
  const currentRun = () => runs.getState().run;
  const currentRow = () => tutorialRowOf(runs.getState().activity);

  function rememberViews(): void {
    viewsBefore = openViewsOf(app);
  }

  function change(part: Partial<LessonState>): void {
    const current = lessonState();
    if (current === undefined) return;
    const next = { ...current, ...part };
    store.setState({ current: next });
    runs.getState().setActivity(lessonActivity(next, currentRow()));
    saveLessonState(next);
  }

  /** Updates the current step from the playhead. */
  function syncStep(): void {
    const current = lessonState();
    const run = currentRun();
    const { phase, playing } = run.state();
    if (current === undefined || current.where === 'branch' || current.where === 'challenge' || phase !== 'ready') return;
    const limit = current.assigned && current.steps[lastStepOf(current)];
    if (limit?.type === 'ask' && limit.scene === current.steps[current.at]?.scene && run.playhead() > limit.at) {
      // Stepping by rows, or seeking in a part that has been simulated, must not pass an unanswered question.
      // Deferred, because seeking notifies this subscriber before the playhead has moved.
      queueMicrotask(() => run.seek(limit.at));
      return;
    }
    const found = playing ? undefined : stepAt(current.steps, current.at, run.playhead());
    if (found !== undefined && isHandedOver({ ...current, at: found, where: 'branch' })) {
      change({ at: found, where: 'branch', isAutoplay: false });
      // Deferred, because a seek may be in progress.
      queueMicrotask(play);
      return;
    }
    const where = found === undefined ? 'between' : 'step';
    if (where !== current.where || (found ?? current.at) !== current.at) change({ where, at: found ?? current.at });
  }

  function play(): void {
    currentRun().play();
    scheduler.wake();
  }

  function subscribeToRun(): void {
    unsubscribe();
    playedRuns.add(currentRun());
    unsubscribe = currentRun().subscribe(syncStep);
  }

  runs.subscribe(({ run, activity, clusterKey, isRestored }, before) => {
    // A lesson that is still starting must not replace what the user has opened since.
    if (clusterKey !== before.clusterKey && !isReplacing) requestCount++;
    if (activity.type !== 'lesson') return before.activity.type === 'lesson' && lessonState() && close();
    const current = lessonState();
    if (run === before.run || current === undefined) return;
    // The run may belong to another lesson or step, which `restore` enters.
    if (isRestored) return close();
    subscribeToRun();
    if (current.where === 'challenge' || isReplacing) return;
    if (activity.where === 'branch' || isHandedOver(current)) {
      if (current.where !== 'branch') nameBranch(current);
      change({ where: 'branch', isAutoplay: false });
    } else if (current.where === 'branch') {
      change({ where: 'between' });
      show(current.at);
    }
  });

  /** Names the root branch after the lesson. */
  function nameBranch({ lesson }: LessonState): void {
    const { loadManager, tree } = branches.getState();
    const name = localize(settings.getState().language, lesson.title);
    if (tree !== undefined) void loadManager().then((manager) => manager?.rename(ORIGINAL_BRANCH, name));
  }

  /** Seeks to a step of the current scene. */
  function show(to: number): void {
    const step = lessonState()?.steps[to];
    if (step === undefined) return;
    const run = currentRun();
    change({ at: to });
    if (step.at > run.live()) {
      run.backToLive();
      skippingRun = run;
      void run.advanceTo(step.at).then(() => {
        skippingRun = undefined;
        syncStep();
      });
    } else run.seek(step.at);
    scheduler.wake();
    syncStep();
  }

  /** Waits for a run to start. @returns false, and disposes of the run, if it failed or a later request superseded it */
  async function waitForStart(run: Run, token: number): Promise<boolean> {
    currentRun().pause();
    await whenStarted(run);
    const isWanted = token === requestCount && run.state().phase !== 'failed';
    if (!isWanted) run.dispose();
    return isWanted;
  }

  /** Makes one of the lesson's own runs current. */
  function makeCurrent(state: LessonState, run: Run, tutorialRow: number | undefined, sessions?: Sessions): void {
    store.setState({ current: state });
    isReplacing = true;
    replaceRun(app, { run, sessions, activity: lessonActivity(state, tutorialRow) });
    isReplacing = false;
    saveLessonState(state);
  }

  async function openScene(current: LessonState, to: number, start?: LessonStart): Promise<void> {
    const token = ++requestCount;
    const step = current.steps[to];
    const scene = current.lesson.scenes[step?.scene ?? 0];
    if (step === undefined || scene === undefined) return;
    const isFirst = current.steps[to - 1]?.scene !== step.scene;
    const from = isFirst && start?.tutorialRow === undefined ? Math.min(scene.place.at, step.at) : step.at;
    const { run: saved, examples } = sceneUpTo(current.assigned ? withoutTexts(scene, current.lesson) : scene, from);
    const run = openSavedRun({ ...saved, title: '' }, examples);
    if (!(await waitForStart(run, token))) return;
    if (lessonState() === undefined) rememberViews();
    // Each step opens the panel that it refers to. Another lesson's panels could cover this one's text.
    if (lessonState()?.lesson.id !== current.lesson.id) setOpenViews(app, NO_VIEWS);
    makeCurrent(
      { ...current, at: to, where: 'between' },
      run,
      start ? start.tutorialRow : currentRow(),
      importSessions(saved.consoles),
    );
    followFirstKey(app, scene);
    syncStep();
    if (from < step.at) run.play();
  }

  /** Ignores a repeated Next, which would discard the run that is starting and begin again. */
  async function openNextScene(current: LessonState, to: number): Promise<void> {
    if (isOpeningNextScene) return;
    isOpeningNextScene = true;
    await openScene(current, to).finally(() => (isOpeningNextScene = false));
  }

  async function open(id?: string, start: LessonStart = {}): Promise<void> {
    const loaded = await library.open(id, start.step);
    if (loaded !== undefined) await openScene(loaded, loaded.at, start);
  }

  /** Continues a lesson in the run that is on the page. */
  function enter(state: LessonState): void {
    const { lesson, where } = state;
    store.setState({ current: state });
    change({});
    if (where === 'challenge' && lesson.challenge !== undefined) {
      // A run that an earlier release has saved does not hold its challenge.
      const run = currentRun();
      run.setAnnotations({ challenge: runWithChallenge(lesson.challenge).challenge, ...run.state().annotations });
      attachChallenge(lesson);
    }
    subscribeToRun();
    syncStep();
  }

  function next(isClicker = false): void {
    const current = lessonState();
    if (current === undefined || current.where === 'branch' || current.where === 'challenge') return;
    const run = currentRun();
    const step = current.steps[current.at];
    // An unanswered question blocks advancing, except for a presenter, whose class votes instead.
    const mayPass = isClicker || current.isAutoplay || app.overlay.getState().opened.projector !== undefined;
    if (current.where === 'step' && step?.type === 'ask' && !current.chosen.has(current.at) && !mayPass) {
      document.querySelector<HTMLElement>('[data-answer]')?.focus();
      return;
    }
    const to = Math.min(stepAfter(current.steps, current.at, run.playhead()), lastStepOf(current));
    const goal = current.steps[to];
    if (goal === undefined || run === skippingRun) return;
    if (goal.scene !== step?.scene) void openNextScene(current, to);
    else if (goal.at === run.playhead() || run.state().playing) show(to);
    else play();
  }

  function back(): void {
    const current = lessonState();
    if (current === undefined || current.where === 'branch' || current.where === 'challenge') return;
    const to = stepBefore(current.steps, current.at, currentRun().playhead());
    change({ isAutoplay: false });
    if (current.steps[to]?.scene === current.steps[current.at]?.scene) show(to);
    else void openScene(current, to);
  }

  function navigate(control: PlaybackControl): boolean {
    const current = lessonState();
    const where = current?.where;
    // A clicker may have gone one step too far.
    if (control === 'back' && current && isHandedOver(current) && !app.recent.getState().infoOf(currentRun()).isEdited) {
      returnToLesson();
      return true;
    }
    if (where === undefined || where === 'branch' || where === 'challenge') return false;
    if (control === 'back') back();
    else if (control !== 'play' || where === 'step') next(control === 'forward');
    else return false;
    return true;
  }

  function returnToLesson(): void {
    const current = lessonState();
    if (current === undefined) return;
    if (isHandedOver(current)) return void openScene(current, current.at - 1);
    // The toast of the user's action would contradict the lesson's picture.
    const { current: toast, dismiss } = app.toasts.getState();
    if (toast?.tone === 'done' && toast.button === undefined) dismiss(toast.id);
    const { loadManager, tree } = branches.getState();
    const hasLessonBranch = current.where === 'branch' && tree?.branches.some(({ id }) => id === ORIGINAL_BRANCH) === true;
    if (hasLessonBranch && tree.present !== ORIGINAL_BRANCH)
      void loadManager().then((manager) => manager?.switchTo(ORIGINAL_BRANCH));
    else void openScene(current, current.at);
  }

  async function startChallenge(): Promise<void> {
    const current = lessonState();
    if (current?.lesson.challenge === undefined) return;
    const token = ++requestCount;
    const run = openSavedRun(playingChallenge(current.lesson.challenge));
    if (!(await waitForStart(run, token))) return;
    attachChallenge(current.lesson);
    makeCurrent({ ...current, where: 'challenge', isAutoplay: false }, run, currentRow());
  }

  function attachChallenge({ id, challenge }: PlayedLesson): void {
    if (challenge === undefined) return;
    detachChallenge = challengeSessionOf(app).attach(challenge, { next: nextLessonAfter(id, open) });
  }

  /** The current question, as the current run's own object. */
  function currentQuestion(): QuestionMark | undefined {
    const current = lessonState();
    const step = current?.steps[current.at];
    return current?.where === 'step' && step?.type === 'ask' ? questionIn(currentRun(), step.mark) : undefined;
  }

  // An answer, from the user or from a class vote, is locked in, and playback shows its result.
  pageState.subscribe(({ answered }, before) => {
    if (answered === before.answered) return;
    const question = currentQuestion();
    const answer = question && answered.get(question)?.at(-1);
    const current = lessonState();
    if (current === undefined || answer === undefined) return;
    change({ chosen: new Map(current.chosen).set(current.at, answer) });
    next();
  });

  speedUpLongWaits(scheduler, (run) => {
    const current = lessonState();
    return current?.where === 'between' ? current.steps[stepAfter(current.steps, current.at, run.playhead())] : undefined;
  });

  function close(): void {
    requestCount++;
    unsubscribe();
    detachChallenge();
    store.setState({ current: undefined });
    setOpenViews(app, viewsBefore);
    viewsBefore = NO_VIEWS;
    saveLessonPosition(undefined);
  }

  followStepViews(app, store);
  followDrawnParts(app, store);
  pageState.setState({ navigateLesson: navigate });

  return {
    store,
    open,
    ...createLessonResumer(app, { store, library, playedRuns, openScene, enter, rememberViews }),
    next: () => next(),
    back,
    playCurrentRun() {
      rememberViews();
      enter(stateAt(lessonOfRun(currentRun()), undefined, 0, []));
      currentRun().pause();
      show(0);
    },
    setAssigned: library.setAssigned,
    choose(answer) {
      const current = lessonState();
      const question = currentQuestion();
      if (question !== undefined) pageState.getState().answer(question, answer);
      if (current?.assigned === undefined || current.where !== 'step' || current.steps[current.at]?.type !== 'ask') return;
      commitAnswer(current.assigned, current.steps, current.at, answer);
      change({ chosen: committedAnswers(current.assigned, current.steps) });
      next();
    },
    setAutoplay(isAutoplay) {
      change({ isAutoplay });
      if (!isAutoplay) currentRun().pause();
    },
    returnToLesson,
    startChallenge,
    async leave() {
      const current = lessonState();
      if (current && (isHandedOver(current) || current.lesson.id === FILE_LESSON_ID)) return runs.getState().setActivity(FREE);
      suspendActivity(app);
      return leaveGuidedRuns(app);
    },
  };
}

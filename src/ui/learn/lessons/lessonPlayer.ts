/**
 * The lesson player. Each scene is a run that is simulated only as far as the current step, so the timeline reveals nothing;
 * earlier steps are in its past. That run is read-only: a user's action starts a branch, from which the user can return to the
 * lesson.
 */
import { LESSONS, loadLesson, runWithChallenge } from '../../../lessons/index.ts';
import { openSavedRun, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { LessonControls } from '../../core/stores/pageState.ts';
import type { PanelId } from '../../core/stores/panels.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { saveProgress } from '../../persistence/courseProgress.ts';
import { importSessions } from '../../persistence/importExport/importSessions.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { type ChallengeOwner, challengeSessionOf } from '../challenge/challengeSession.ts';
import {
  type AssignedLesson,
  commitAnswer,
  committedAnswers,
  lastAllowedStep,
  type PlayedLesson,
  withoutTexts,
} from './assignedLesson.ts';
import { followFirstKey } from './followFirstKey.ts';
import { createLessonStore, type LessonState, type LessonStore } from './lessonState.ts';
import { isUnmodifiedScene, type Question, questionIn, sceneUpTo } from './sceneRun.ts';
import { speedUpLongWaits } from './speedUp.ts';
import { stepAfter, stepAt, stepBefore, stepsOf, withShuffledAnswers } from './steps.ts';
import { type LessonPosition, saveLessonPosition } from './storedPosition.ts';

/** The root branch of a scene's run is the lesson itself. */
const LESSON_BRANCH = 1;

export interface LessonPlayer {
  readonly store: LessonStore;
  /** Opens a lesson at a step, replacing the current run. @param playsIntro a scene plays from its start up to its first step */
  open(id: string, step?: number, playsIntro?: boolean): Promise<void>;
  /** Sets the lessons of the open assignment. */
  setAssigned(lessons: readonly AssignedLesson[]): void;
  /** Resumes a lesson after a reload. */
  resume(place: LessonPosition): Promise<void>;
  next(): void;
  back(): void;
  /** Locks in an answer and plays its result. */
  choose(answer: number): void;
  /** Plays a question's result without an answer. */
  skipQuestion(): void;
  /** Turns automatic advancing on or off. */
  setAutoplay(isThrough: boolean): void;
  /** Returns from a branch or a challenge to the last step. */
  returnToLesson(): void;
  startChallenge(): Promise<void>;
  /** Closes the lesson and returns to the run that it replaced. */
  leave(): Promise<void>;
}

/** @param parts the components shown during a lesson */
export function createLessonPlayer(
  app: AppServices,
  parts: Pick<LessonControls, 'Head'> &
    Required<Pick<ChallengeOwner, 'Passed'>> & { readonly Words: NonNullable<LessonControls['Words']> },
): LessonPlayer {
  const { actions, branches, pageState, panels, recent, runs, scheduler, settings } = app;
  const store = createLessonStore();
  /** The panels that were open before the first lesson. */
  let panelsBefore: readonly PanelId[] = [];
  let unsubscribe = (): void => {};
  let detachChallenge = (): void => {};
  /** Counts requests to open a run; only the latest one is carried out. */
  let requestCount = 0;
  /** The player itself is replacing the run. */
  let isReplacing = false;
  let isOpeningNextScene = false;
  let assignedLessons: readonly AssignedLesson[] = [];

  const led = () => store.getState().led;
  const currentRun = () => runs.getState().run;
  const sceneOf = ({ lesson, steps, at }: LessonState) => lesson.scenes[steps[at]?.scene ?? 0];

  const lastStepOf = ({ assigned, steps, chosen }: LessonState) => (assigned ? lastAllowedStep(steps, chosen) : steps.length - 1);

  const withoutContent: LessonControls = { Head: parts.Head, Words: undefined, navigate: press, isReadOnly: keeps, close };
  const withContent: LessonControls = { ...withoutContent, Words: parts.Words };

  function change(part: Partial<LessonState>): void {
    const now = led();
    if (now === undefined) return;
    const next = { ...now, ...part };
    store.setState({ led: next });
    pageState.setState({ guide: next.where === 'step' ? withContent : withoutContent });
    persist(next);
  }

  function persist({ lesson, assigned, steps, at, chosen, where }: LessonState): void {
    const step = where === 'challenge' ? 'challenge' : at;
    saveLessonPosition({ id: lesson.id, step, chosen: [...chosen], isAway: where === 'away' });
    const isDone = steps[at]?.type === 'end';
    if (assigned === undefined) saveProgress(lesson.id, { step: at, isDone });
    else assigned.onStep(at, isDone);
  }

  function keeps(run: Run): boolean {
    const now = led();
    return (now?.where === 'step' || now?.where === 'between') && run === currentRun();
  }

  /** Updates the current step from the playhead. */
  function syncStep(): void {
    const now = led();
    const run = currentRun();
    const { phase, playing } = run.state();
    if (now === undefined || now.where === 'away' || now.where === 'challenge' || phase !== 'ready') return;
    const limit = now.assigned && now.steps[lastStepOf(now)];
    if (limit?.type === 'ask' && limit.scene === now.steps[now.at]?.scene && run.playhead() > limit.at) {
      // Stepping by rows, or seeking in a part that has been simulated, must not pass an unanswered question.
      // Deferred, because seeking notifies this subscriber before the playhead has moved.
      queueMicrotask(() => run.seek(limit.at));
      return;
    }
    const found = playing ? undefined : stepAt(now.steps, now.at, run.playhead());
    const where = found === undefined ? 'between' : 'step';
    if (where !== now.where || (found ?? now.at) !== now.at) change({ where, at: found ?? now.at });
  }

  function subscribeToRun(): void {
    unsubscribe();
    unsubscribe = currentRun().subscribe(syncStep);
  }

  runs.subscribe(({ run }, before) => {
    const now = led();
    const scene = now && sceneOf(now);
    if (run === before.run || now === undefined || scene === undefined) return;
    subscribeToRun();
    if (now.where === 'challenge' || isReplacing) return;
    if (!isUnmodifiedScene(run, scene)) {
      if (now.where !== 'away') nameBranch(now);
      change({ where: 'away', isAutoplay: false });
    } else if (now.where === 'away') {
      change({ where: 'between' });
      show(now.at);
    }
  });

  /** Names the root branch after the lesson. */
  function nameBranch({ lesson }: LessonState): void {
    const { loadManager, tree } = branches.getState();
    const name = localize(settings.getState().language, lesson.title);
    if (tree !== undefined) void loadManager().then((manager) => manager?.rename(LESSON_BRANCH, name));
  }

  /** Seeks to a step of the current scene. */
  function show(to: number): void {
    const step = led()?.steps[to];
    if (step === undefined) return;
    const run = currentRun();
    change({ at: to });
    if (step.at > run.live()) {
      run.backToLive();
      void run.advanceTo(step.at).then(syncStep);
    } else run.seek(step.at);
    scheduler.wake();
    syncStep();
  }

  /** Waits for a run to start. @returns false, and disposes of the run, if it failed or a later request superseded it */
  async function waitForStart(run: Run, token: number): Promise<boolean> {
    currentRun().pause();
    await whenStarted(run);
    if (token !== requestCount || run.state().phase === 'failed') {
      run.dispose();
      return false;
    }
    return true;
  }

  /** Makes one of the lesson's own runs current. */
  function makeCurrent(run: Run): void {
    recent.getState().track(run, { isGuided: true });
    isReplacing = true;
    runs.getState().open(run);
    isReplacing = false;
  }

  async function openScene(now: LessonState, to: number, playsIntro = true): Promise<void> {
    const token = ++requestCount;
    const step = now.steps[to];
    const scene = now.lesson.scenes[step?.scene ?? 0];
    if (step === undefined || scene === undefined) return;
    const isFirst = now.steps[to - 1]?.scene !== step.scene;
    const from = isFirst && playsIntro ? Math.min(scene.place.at, step.at) : step.at;
    const { run: saved, examples } = sceneUpTo(now.assigned ? withoutTexts(scene, now.lesson) : scene, from);
    const run = openSavedRun({ ...saved, title: '' }, examples);
    app.attachSessions({ run, sessions: importSessions(saved.consoles) });
    if (!(await waitForStart(run, token))) return;
    store.setState({ led: { ...now, at: to, where: 'between' } });
    followFirstKey(app, scene);
    makeCurrent(run);
    change({});
    syncStep();
    if (from < step.at) run.play();
    scheduler.wake();
  }

  /** Ignores a repeated Next, which would discard the run that is starting and begin again. */
  async function openNextScene(now: LessonState, to: number): Promise<void> {
    if (isOpeningNextScene) return;
    isOpeningNextScene = true;
    await openScene(now, to).finally(() => (isOpeningNextScene = false));
  }

  async function open(id: string, step = 0, playsIntro = true): Promise<void> {
    const loaded = await load(assignedLessons.find(({ copyOf }) => copyOf === id)?.lesson.id ?? id, step, []);
    if (loaded === undefined) return;
    if (led() === undefined) panelsBefore = panels.getState().open;
    // Each step opens the panel that it refers to (see PointerLine). Another lesson's panels could cover this one's text.
    if (led()?.lesson.id !== loaded.lesson.id) panels.setState({ open: [], focusTarget: undefined });
    await openScene(loaded, loaded.at, playsIntro);
  }

  /** The state at a step, or at the nearest one that may be shown. Undefined: the lesson's chunk failed to load. */
  async function load(id: string, step: number, answers: LessonPosition['chosen']): Promise<LessonState | undefined> {
    const assigned = assignedLessons.find(({ lesson }) => lesson.id === id);
    const stored = assigned?.lesson ?? (await loadLesson(id).catch(() => void actions.reportChunkError()));
    if (stored === undefined) return undefined;
    const lesson = assigned ? stored : { ...stored, scenes: stored.scenes.map(withShuffledAnswers) };
    const steps = stepsOf(lesson);
    const chosen = assigned ? committedAnswers(assigned, steps) : new Map(answers);
    const first: LessonState = { lesson, assigned, steps, at: 0, where: 'between', chosen, isAutoplay: false };
    return { ...first, at: Math.max(0, Math.min(step, lastStepOf(first))) };
  }

  async function resume({ id, step, chosen, isAway }: LessonPosition): Promise<void> {
    // The lesson of an assignment that is no longer open.
    if (![...LESSONS, ...assignedLessons.map(({ lesson }) => lesson)].some((each) => each.id === id))
      return saveLessonPosition(undefined);
    const now = await load(id, step === 'challenge' ? Number.POSITIVE_INFINITY : step, chosen);
    if (now === undefined || led() !== undefined) return;
    const { lesson, at } = now;
    const scene = sceneOf(now);
    const isOurs = scene !== undefined && isUnmodifiedScene(currentRun(), scene);
    if (!isOurs && !isAway && step !== 'challenge') return openScene(now, at);
    const where = isOurs && step !== 'challenge' ? 'between' : step === 'challenge' && !isAway ? 'challenge' : 'away';
    store.setState({ led: { ...now, where } });
    change({});
    if (where === 'challenge' && lesson.challenge !== undefined) {
      // A run that an earlier release has saved does not hold its challenge.
      const run = currentRun();
      run.setAnnotations({ challenge: runWithChallenge(lesson.challenge).challenge, ...run.state().about });
      attachChallenge(lesson);
    }
    subscribeToRun();
    syncStep();
  }

  function next(mayPass = false): void {
    const now = led();
    if (now === undefined || now.where === 'away' || now.where === 'challenge') return;
    const run = currentRun();
    const step = now.steps[now.at];
    if (now.where === 'step' && step?.type === 'ask' && !now.chosen.has(now.at) && !now.isAutoplay && !mayPass) {
      // An unanswered question blocks advancing. In a class, the vote takes the place of the answer buttons.
      if (!app.overlay.getState().opened.projector) document.querySelector<HTMLElement>('[data-answer]')?.focus();
      return;
    }
    const to = Math.min(stepAfter(now.steps, now.at, run.playhead()), lastStepOf(now));
    const goal = now.steps[to];
    if (goal === undefined) return;
    if (goal.scene !== step?.scene) void openNextScene(now, to);
    else if (goal.at === run.playhead() || run.state().playing) show(to);
    else {
      run.play();
      scheduler.wake();
    }
  }

  function back(): void {
    const now = led();
    if (now === undefined || now.where === 'away' || now.where === 'challenge') return;
    const to = stepBefore(now.steps, now.at, currentRun().playhead());
    change({ isAutoplay: false });
    if (now.steps[to]?.scene === now.steps[now.at]?.scene) show(to);
    else void openScene(now, to);
  }

  function press(way: 'back' | 'on' | 'play'): boolean {
    const where = led()?.where;
    if (where === undefined || where === 'away' || where === 'challenge') return false;
    if (way === 'back') back();
    else if (way === 'on' || where === 'step') next();
    else return false;
    return true;
  }

  function comeBack(): void {
    const now = led();
    if (now === undefined) return;
    const { tree } = branches.getState();
    const isKept = now.where === 'away' && tree?.branches.some(({ id }) => id === LESSON_BRANCH) === true;
    if (isKept && tree.present !== LESSON_BRANCH)
      void branches
        .getState()
        .loadManager()
        .then((futures) => futures?.switchTo(LESSON_BRANCH));
    else void openScene(now, now.at);
  }

  async function startChallenge(): Promise<void> {
    const now = led();
    if (now?.lesson.challenge === undefined) return;
    const token = ++requestCount;
    const run = openSavedRun(runWithChallenge(now.lesson.challenge));
    if (!(await waitForStart(run, token))) return;
    change({ where: 'challenge', isAutoplay: false });
    attachChallenge(now.lesson);
    makeCurrent(run);
    run.play();
    scheduler.wake();
  }

  function attachChallenge({ challenge }: PlayedLesson): void {
    if (challenge === undefined) return;
    detachChallenge = challengeSessionOf(app).attach(challenge, { Passed: parts.Passed, hasExit: true });
  }

  /** The current question, as the current run's own object. */
  function currentQuestion(): Question | undefined {
    const now = led();
    const step = now?.steps[now.at];
    return now?.where === 'step' && step?.type === 'ask' ? questionIn(currentRun(), step.mark) : undefined;
  }

  // An answer, from the user or from a class vote, is locked in, and playback shows its result.
  pageState.subscribe(({ answered }, before) => {
    if (answered === before.answered) return;
    const question = currentQuestion();
    const answer = question && answered.get(question)?.at(-1);
    const now = led();
    if (now === undefined || answer === undefined) return;
    change({ chosen: new Map(now.chosen).set(now.at, answer) });
    next();
  });

  speedUpLongWaits(scheduler, (run) => {
    const now = led();
    return now?.where === 'between' ? now.steps[stepAfter(now.steps, now.at, run.playhead())]?.at : undefined;
  });

  function close(): void {
    requestCount++;
    unsubscribe();
    detachChallenge();
    store.setState({ led: undefined });
    pageState.setState({ guide: undefined });
    panels.setState({ open: panelsBefore, focusTarget: undefined });
    panelsBefore = [];
    saveLessonPosition(undefined);
  }

  async function leave(): Promise<void> {
    close();
    await (await recent.getState().loadManager())?.returnFromGuide();
  }

  return {
    store,
    open,
    resume,
    next: () => next(),
    skipQuestion: () => next(true),
    back,
    setAssigned(lessons) {
      assignedLessons = lessons;
    },
    choose(answer) {
      const now = led();
      const question = currentQuestion();
      if (question !== undefined) pageState.getState().answer(question, answer);
      if (now?.assigned === undefined || now.where !== 'step' || now.steps[now.at]?.type !== 'ask') return;
      commitAnswer(now.assigned, now.steps, now.at, answer);
      change({ chosen: committedAnswers(now.assigned, now.steps) });
      next();
    },
    setAutoplay(isThrough) {
      change({ isAutoplay: isThrough });
      if (!isThrough) currentRun().pause();
    },
    returnToLesson: comeBack,
    startChallenge,
    leave,
  };
}

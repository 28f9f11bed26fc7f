/** The lesson player's commands. Each one becomes an event of the state machine in `player/`. */

import type { AppServices } from '../../core/appContext.tsx';
import { perApp } from '../../core/perApp.ts';
import { FILE_LESSON_ID, FREE } from '../../core/stores/activity.ts';
import { ORIGINAL_BRANCH } from '../../core/stores/branches.ts';
import type { PlaybackControl } from '../../core/stores/pageState.ts';
import { currentRunId } from '../../session/leftViews.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { leaveGuidedRuns, suspendActivity } from '../../session/replaceRun.ts';
import { challengeSessionOf } from '../challenge/challengeSession.ts';
import { continuationAfter } from './endingActions.ts';
import { followTasks } from './followTasks.ts';
import { type AssignedLesson, committedAnswers, type PlayedLesson } from './player/assignedLesson.ts';
import { drivePlayer, whenLoaded } from './player/driver.ts';
import { lessonOfRun } from './player/fileLesson.ts';
import { createLateSkipGuard } from './player/lateSkip.ts';
import { createLessonLibrary } from './player/lessonLibrary.ts';
import { isHandedOver, isInScene, type LessonStart, stateAt } from './player/lessonState.ts';
import { createLessonStore, type LessonStore } from './player/playerState.ts';
import type { ResumeCause } from './player/resumeDecision.ts';
import { resumePlayer } from './player/resumePlayer.ts';
import { stepAfter } from './player/steps.ts';
import { preferSimpleOnFirstVisit } from './preferSimple.ts';
import { publishLessonView } from './publishLessonView.ts';
import { speedUpLongWaits } from './speedUp.ts';

export interface LessonPlayer {
  readonly store: LessonStore;
  /** Replaces the current run. */
  open(lesson?: string | PlayedLesson, start?: LessonStart, signal?: AbortSignal): Promise<void>;
  /** Continues the lesson of the tab or of the restored run, or closes it if that is not possible. */
  resume(cause: ResumeCause, signal: AbortSignal): Promise<void>;
  /** Plays the marks of the run on the page as a lesson. */
  playCurrentRun(): void;
  /** Sets the lessons of the open assignment. */
  setAssigned(lessons: readonly AssignedLesson[]): void;
  /** Goes on or skips, unless the press is a late Skip. */
  next(): void;
  /** Whether the press that is being handled was aimed at Skip. Ask before doing anything else in the place of `next`. */
  takeLateSkip(): boolean;
  back(): void;
  /** Goes from the ending to the question at this step. Its explanation leads back to the ending. */
  review(step: number): void;
  /** Locks in an answer and plays its result. */
  choose(answer: number): void;
  /** Turns automatic advancing on or off. */
  setAutoplay(isAutoplay: boolean): void;
  /** Returns from taking over, a branch or a challenge to the last step. */
  returnToLesson(): void;
  startChallenge(): Promise<void>;
  /** Closes the lesson and restores the run that it replaced. The current run stays if it is from a file or was handed over. */
  leave(): Promise<void>;
}

export const lessonPlayerOf = perApp(createLessonPlayer);

function createLessonPlayer(app: AppServices): LessonPlayer {
  const { actions, branches, overlay, pageState, recent, runs, scheduler, toasts } = app;
  const store = createLessonStore();
  const library = createLessonLibrary(actions.reportChunkError);
  const lateSkip = createLateSkipGuard(store);
  const dispatch = drivePlayer(app, store, lateSkip.onStopReached);

  const player: LessonPlayer = {
    store,
    async open(lesson, start = {}, signal = beginOpenRequest(app)) {
      const target = await library.open(lesson, start.step);
      if (target === undefined || signal.aborted) return;
      if (!start.isPreview && !app.arrangement.getState().isProjected) preferSimpleOnFirstVisit(app);
      dispatch({ type: 'open', target: { ...target, openedFrom: openerOf(app) }, start });
      await whenLoaded(store);
    },
    async resume(cause, signal) {
      await resumePlayer(app, { store, library, dispatch }, cause, signal);
      await whenLoaded(store);
    },
    playCurrentRun: () =>
      dispatch({ type: 'enter', target: stateAt(lessonOfRun(runs.getState().run), undefined, 0, []), seeks: true }),
    setAssigned: library.setAssigned,
    next: () => next(overlay.getState().opened.projector !== undefined),
    takeLateSkip: lateSkip.takePress,
    back: () => dispatch({ type: 'back' }),
    review(step) {
      beginOpenRequest(app);
      dispatch({ type: 'review', step });
    },
    choose(answer) {
      const { current } = store.getState();
      dispatch({ type: 'choose', answer, committed: current?.assigned && committedAnswers(current.assigned, current.steps) });
    },
    setAutoplay: (isAutoplay) => dispatch({ type: 'setAutoplay', isAutoplay }),
    returnToLesson() {
      // If an earlier call is still loading the lesson's run, a new open request would restart that load.
      const { load } = store.getState();
      if (load === undefined || load.start !== undefined) beginOpenRequest(app);
      toasts.getState().dismissAction();
      const { tree } = branches.getState();
      const hasLessonBranch = tree?.branches.some(({ id }) => id === ORIGINAL_BRANCH && id !== tree.present) === true;
      dispatch({ type: 'returnToLesson', hasLessonBranch });
    },
    startChallenge() {
      beginOpenRequest(app);
      dispatch({ type: 'startChallenge' });
      return whenLoaded(store);
    },
    async leave() {
      const signal = beginOpenRequest(app);
      const { current } = store.getState();
      if (current && (isHandedOver(current) || current.lesson.id === FILE_LESSON_ID)) return handOver(app, current.lesson);
      suspendActivity(app);
      const toOwnRun = () => leaveGuidedRuns(app, signal);
      return current?.openedFrom === undefined
        ? toOwnRun()
        : (await recent.getState().loadManager())?.revisit(current.openedFrom, signal, toOwnRun);
    },
  };

  function next(isPresenter: boolean): void {
    if (!lateSkip.takePress()) dispatch({ type: 'next', isPresenter });
  }

  function takeOver(): void {
    if (!store.getState().current?.isTakenOver) activateUsableConsole(app);
    dispatch({ type: 'takeOver' });
  }

  function navigateLesson(control: PlaybackControl): boolean {
    const { current } = store.getState();
    if (current === undefined) return false;
    // A presenter may pass the lesson's end by accident, so Back returns to the lesson while the run is unedited.
    if (control === 'back' && isHandedOver(current) && !recent.getState().infoOf(runs.getState().run).isEdited)
      player.returnToLesson();
    else if (!isInScene(current) || (control === 'play' && current.where !== 'step')) return false;
    else if (control === 'back') player.back();
    else if (control === 'takeOver') takeOver();
    else if (control === 'forward') next(true);
    else player.next();
    return true;
  }

  pageState.setState({ navigateLesson });
  publishLessonView(app, store);
  followChallenge(app, player);
  followTasks(scheduler, store, dispatch);
  speedUpLongWaits(scheduler, (run) => {
    const { current } = store.getState();
    return current?.where === 'between' ? current.steps[stepAfter(current.steps, current.at, run.playhead())] : undefined;
  });
  return player;
}

/** The companion's run that a new lesson is opened from, directly or through the open lesson. */
function openerOf(app: AppServices): string | undefined {
  const { activity } = app.runs.getState();
  if (activity.type === 'lesson') return activity.position?.openedFrom;
  return activity.type === 'tutorial' ? currentRunId(app) : undefined;
}

/**
 * Ends the lesson, and leaves its run open for the user to experiment with. The lesson's captions are removed from the run, unless
 * they are the notes of a run file. If the page is in the Simple view, it stays so until the user chooses a view.
 */
function handOver({ arrangement, runs }: AppServices, { id }: PlayedLesson): void {
  const { run, setActivity } = runs.getState();
  const { viewMode } = arrangement.getState();
  if (id !== FILE_LESSON_ID) run.setAnnotations({ ...run.state().annotations, marks: [] });
  setActivity(FREE);
  if (viewMode === 'simple') arrangement.dispatch({ type: 'preferSimple' });
}

/** Activates a console that can run a command, because the lesson may have paused the active one's client or crashed its member. */
function activateUsableConsole({ pageState, runs }: AppServices): void {
  const { prompt } = pageState.getState();
  const member = prompt?.activateIdle();
  const running = runs
    .getState()
    .run.frame()
    .members.filter(({ health }) => health === 'up');
  if (!running.some(({ ordinal }) => ordinal === member)) prompt?.activateIdle(running[0]?.ordinal);
}

/** Makes the lesson the owner of its challenge, so that a pass leads to the next lesson. */
function followChallenge(app: AppServices, player: LessonPlayer): void {
  let detach = (): void => {};
  player.store.subscribe(({ current }, before) => {
    if (current === undefined) return detach();
    const { id, challenge } = current.lesson;
    if (challenge !== undefined && current.where === 'challenge' && before.current?.where !== 'challenge')
      detach = challengeSessionOf(app).attach(challenge, { next: continuationAfter(id, player) });
  });
}

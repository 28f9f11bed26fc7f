/** The assignment that a student has open in this tab: opens its tasks, and records answers and attempts. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Assignment, attemptOf, type Choice, digestOf, indexesOf } from '../../../assignments/index.ts';
import type { Challenge, Outcome } from '../../../lessons/index.ts';
import type { JournalEntry, Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { keptStateOf } from '../../core/keptState.ts';
import { GUIDED_RUN } from '../../core/stores/activity.ts';
import { storeAssignment } from '../../persistence/storedAssignments.ts';
import { hasSameTask } from '../../session/challengeOfRun.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { closeGuidedRun, leaveGuidedRuns, suspendActivity } from '../../session/replaceRun.ts';
import { type Continuation, challengeSessionOf } from '../challenge/challengeSession.ts';
import { openChallenge } from '../challenge/openChallenge.ts';
import type { LessonPlayer } from '../lessons/lessonPlayer.ts';
import type { AssignedLesson } from '../lessons/player/assignedLesson.ts';
import {
  type ItemProgress,
  resetProgress,
  withAnswer,
  withAttempt,
  withExerciseAnswer,
  withFixedName,
  withName,
  withStep,
} from './progress.ts';
import { openProgress, type ProgressStoreState } from './progressStore.ts';

/** The journal is polled, as in autosave. */
const POLL_INTERVAL_MS = 400;

export interface AssignmentState extends ProgressStoreState {
  /** Index of the challenge that the current run holds. */
  readonly challengeAt: number | undefined;
  /** Answers that are selected but not submitted, by item index. They outlive the task list. */
  readonly selected: Readonly<Record<number, Choice | undefined>>;
}

export interface AssignmentSession {
  readonly assignment: Assignment;
  readonly digest: string;
  /** False: after a reload, the student needs its link or file again. */
  readonly isAssignmentStored: boolean;
  readonly store: StoreApi<AssignmentState>;
  /** Opens the task list, and pauses a challenge so that its time does not run out meanwhile. */
  showTasks(): void;
  /** Opens a lesson or a challenge, or returns to it. */
  openItem(index: number): Promise<void>;
  select(index: number, choice: Choice | undefined): void;
  /** Has no effect on a question that has been answered. */
  answer(index: number, question: number, answer: Choice): void;
  /** Like `answer`. @param name the name that the exercise was drawn from */
  answerExercise(name: string, index: number, exercise: number, answer: Choice): void;
  /** Has no effect once the name is fixed. */
  setName(name: string): void;
  /** Fixes the name that exercises are drawn from. */
  fixName(name: string): void;
  /** Discards the name and all work, in every tab. */
  startOver(): void;
  /** Ends the assignment mode. @returns whether one of its tasks was on the page */
  close(): boolean;
}

export function createAssignmentSession(app: AppServices, player: LessonPlayer, assignment: Assignment): AssignmentSession {
  const { overlay, pageState, recent, runs, scheduler } = app;
  const { items } = assignment;
  const digest = digestOf(assignment);
  const challenges = challengeSessionOf(app);
  const isAssignmentStored = storeAssignment(assignment, false);
  const progress = openProgress(digest, assignment);
  const kept = keptStateOf(app);
  const selectedName = `assignment.selected ${digest}`;
  const store = createStore<AssignmentState>(() => ({
    ...progress.store.getState(),
    challengeAt: undefined,
    selected: kept.restoredOr(selectedName, {}),
  }));
  const dropSelected = kept.keep(selectedName, () => store.getState().selected);
  const unsubscribeProgress = progress.store.subscribe((state, before) => {
    store.setState(state);
    if (state.progress.resetAt !== before.progress.resetAt) discardOpenTask();
  });
  /** When the student last acted in this tab. A run that was only left open or reloaded must not replace a later attempt. */
  let actedAt = 0;
  /** The length of the run's journal at that time; undefined until the run that the page loaded has opened. */
  let actionCount: number | undefined;
  let detachChallenge = (): void => {};
  /** The `RunInfo.id` of the run that was last opened from the results of grading: someone else's attempt. */
  let gradedId: string | undefined;
  /** The ids of the runs that were attempts in this tab, each with the `resetAt` of the progress that it belongs to. */
  const attemptRuns = new Map<string, number | undefined>();

  function change(index: number, update: (item: ItemProgress) => ItemProgress): void {
    progress.change((before) => ({ ...before, items: before.items.map((item, i) => (i === index ? update(item) : item)) }));
  }

  const answer: AssignmentSession['answer'] = (index, question, chosen) =>
    change(index, (item) => withAnswer(item, question, chosen, Date.now()));

  const backToTasks: Continuation = {
    id: 'backToTasks',
    label: (messages) => messages.assignments.backToTasks,
    run: showTasks,
  };

  const lessons = items.map((item, index): AssignedLesson | undefined =>
    item.type === 'lesson'
      ? {
          lesson: { ...item, id: `${digest}/${index}` },
          copyOf: item.id,
          backToTasks,
          answers: () => progress.sync().items[index]?.answers.map((choice) => indexesOf(choice)[0]) ?? [],
          commit: (question, chosen) => answer(index, question, chosen),
          storedStep() {
            const { step = 0, hasEnded } = store.getState().progress.items[index] ?? {};
            return hasEnded ? 0 : step;
          },
          onStep(step, isLast) {
            if (step !== store.getState().progress.items[index]?.step)
              change(index, (before) => withStep(before, step, isLast, Date.now()));
          },
        }
      : undefined,
  );

  function challengeAt(index: number | undefined): Challenge | undefined {
    const item = items[index ?? -1];
    return item?.type === 'challenge' ? { ...item.challenge, story: item.story ?? item.challenge.story } : undefined;
  }

  function recordAttempt(index: number, journal: readonly JournalEntry[], end: number, outcome: Outcome): void {
    const challenge = challengeAt(index);
    // A branch from before the start is no attempt at this challenge.
    if (challenge === undefined || outcome === 'changedStart' || end < challenge.run.end) return;
    const attempt = attemptOf(challenge, journal, end);
    const keepsStart = journal.length - attempt.journal.length === challenge.run.journal.length;
    if (keepsStart && (outcome !== 'unfinished' || attempt.journal.length > 0))
      change(index, (item) => withAttempt(item, attempt, outcome, actedAt));
  }

  /** Updates `actedAt`. @returns whether the run has executed an action since the last call */
  function noteActions(run: Run): boolean {
    if (run.state().phase === 'starting') return false;
    const before = actionCount;
    actionCount = run.journal().length;
    if (before === undefined || before === actionCount) return false;
    actedAt = Math.max(Date.now(), actedAt + 1);
    return true;
  }

  /** Keeps what the student has tried so far, unless there is a better attempt. */
  function recordUnfinished(run: Run): void {
    noteActions(run);
    const index = store.getState().challengeAt;
    const end = run.live();
    const journal = run.journal().filter(({ at }) => at < end);
    if (index !== undefined) recordAttempt(index, journal, end, 'unfinished');
  }

  /** Any run that holds one of the challenges is an attempt, also after a reload, a retry or Undo. */
  function followChallenge(): void {
    const isOpen = (index: number | undefined) => {
      const challenge = challengeAt(index);
      return challenge && challenges.isOpen(challenge);
    };
    const { id } = recent.getState().infoOf(runs.getState().run);
    if (runs.getState().activity.type === 'grading') gradedId = id;
    const { resetAt } = store.getState().progress;
    const isDiscarded = attemptRuns.has(id) && attemptRuns.get(id) !== resetAt;
    const matches = id === gradedId || isDiscarded ? [] : [store.getState().challengeAt, ...items.keys()].filter(isOpen);
    // Two items may differ only in their task.
    const index = matches.find((each) => hasSameTask(runs.getState().run, challengeAt(each))) ?? matches[0];
    const challenge = challengeAt(index);
    store.setState({ challengeAt: index });
    detachChallenge();
    if (index === undefined || challenge === undefined) return;
    attemptRuns.set(id, resetAt);
    detachChallenge = challenges.attach(challenge, {
      onVerdict({ verdict, journal, end }) {
        noteActions(runs.getState().run);
        recordAttempt(index, journal, end, verdict.outcome);
      },
      next: backToTasks,
    });
  }

  function showTasks(): void {
    const { run } = runs.getState();
    if (store.getState().challengeAt !== undefined) run.pause();
    recordUnfinished(run);
    progress.sync();
    overlay.getState().open('assignmentTasks');
  }

  const isInLesson = () => player.store.getState().current?.assigned !== undefined;

  const hasOpenTask = () => isInLesson() || store.getState().challengeAt !== undefined;

  /** After starting over, an open lesson or challenge would record the discarded work again. */
  function discardOpenTask(): void {
    const hadTask = hasOpenTask();
    store.setState({ challengeAt: undefined, selected: {} });
    detachChallenge();
    if (isInLesson()) closeGuidedRun(app);
    if (hadTask) void leaveGuidedRuns(app);
  }

  async function openItem(index: number): Promise<void> {
    const signal = beginOpenRequest(app);
    overlay.getState().close('assignmentTasks');
    app.arrangement.dispatch({ type: 'set', phoneTab: 'stage' });
    const lesson = lessons[index]?.lesson;
    const challenge = challengeAt(index);
    if (store.getState().challengeAt === index) {
      const { run } = runs.getState();
      if (!run.state().playing) run.play();
      return scheduler.wake();
    }
    if (lesson !== undefined) {
      progress.sync();
      if (player.store.getState().current?.lesson.id !== lesson.id) await player.open(lesson.id, { step: 'stored' }, signal);
    } else if (challenge !== undefined) {
      openChallenge(app, challenge, { activity: GUIDED_RUN });
      store.setState({ challengeAt: index });
      followChallenge();
    }
  }

  const unsubscribe = runs.subscribe(({ run }, before) => {
    if (run === before.run) return;
    recordUnfinished(before.run);
    actionCount = 0;
    followChallenge();
  });
  // Another tab may hand in at any time, so an attempt is recorded while it is being made.
  const timer = setInterval(() => {
    const { run } = runs.getState();
    if (store.getState().challengeAt !== undefined && noteActions(run)) recordUnfinished(run);
  }, POLL_INTERVAL_MS);
  const recordCurrent = () => recordUnfinished(runs.getState().run);
  window.addEventListener('pagehide', recordCurrent);
  player.setAssigned(lessons.filter((lesson) => lesson !== undefined));
  runs.getState().setInAssignment(true);
  pageState.setState({ editedAnnotation: undefined, isWelcomeOpen: false });
  app.tab.setState({ assignment: digest });
  noteActions(runs.getState().run);
  followChallenge();

  return {
    assignment,
    digest,
    isAssignmentStored,
    store,
    openItem,
    select: (index, choice) => store.setState(({ selected }) => ({ selected: { ...selected, [index]: choice } })),
    answer,
    setName: (name) => progress.change((before) => withName(before, name, Date.now())),
    fixName: (name) => progress.change((before) => withFixedName(before, name, Date.now())),
    answerExercise: (name, index, exercise, chosen) =>
      progress.change((before) => withExerciseAnswer(before, name, index, exercise, chosen, Date.now())),
    showTasks,
    startOver: () => progress.change((before) => resetProgress(before, assignment, Date.now())),
    close() {
      const hadTask = hasOpenTask();
      recordCurrent();
      clearInterval(timer);
      window.removeEventListener('pagehide', recordCurrent);
      unsubscribe();
      unsubscribeProgress();
      dropSelected();
      progress.close();
      detachChallenge();
      if (isInLesson()) suspendActivity(app);
      player.setAssigned([]);
      runs.getState().setInAssignment(false);
      app.tab.setState({ assignment: undefined });
      return hadTask;
    },
  };
}

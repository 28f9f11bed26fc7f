/** The assignment that a student has open in this tab: opens its tasks, and records answers and attempts. */
import type { ComponentType } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Assignment, attemptOf, digestOf } from '../../../assignments/index.ts';
import { type Challenge, type Outcome, runWithChallenge } from '../../../lessons/index.ts';
import type { JournalEntry, Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { importRun } from '../../persistence/importExport/importRun.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { storeAssignment } from '../../persistence/storedAssignments.ts';
import { challengeSessionOf } from '../challenge/challengeSession.ts';
import type { AssignedLesson } from '../lessons/assignedLesson.ts';
import type { LessonPlayer } from '../lessons/lessonPlayer.ts';
import { endTutorial } from '../recentRuns/endTutorial.ts';
import { type ItemProgress, merge, noProgress, type Progress, withAnswer, withAttempt } from './progress.ts';
import { loadProgress, saveProgress } from './storedProgress.ts';

export interface AssignmentState {
  readonly progress: Progress;
  /** False while storage is full or unavailable: the work then lasts only as long as the page. */
  readonly isStored: boolean;
  /** Index of the challenge that the current run holds. */
  readonly challengeAt: number | undefined;
}

export interface AssignmentSession {
  readonly assignment: Assignment;
  readonly digest: string;
  readonly store: StoreApi<AssignmentState>;
  /** Opens the task list, and pauses a challenge so that its time does not run out meanwhile. */
  showTasks(): void;
  /** Opens a lesson or a challenge, or returns to it. */
  openItem(index: number): Promise<void>;
  /** Has no effect on a question that has been answered. */
  answer(index: number, question: number, answer: number): void;
  setName(name: string): void;
  /** Ends the assignment mode. @returns whether one of its tasks was on the page */
  close(): boolean;
}

/** @param TasksButton opens the task list, shown after a lesson and after a passed challenge */
export function createAssignmentSession(
  app: AppServices,
  player: LessonPlayer,
  assignment: Assignment,
  TasksButton: ComponentType,
): AssignmentSession {
  const { overlay, pageState, recent, runs, scheduler } = app;
  const { items } = assignment;
  const digest = digestOf(assignment);
  const challenges = challengeSessionOf(app);
  const isAssignmentStored = storeAssignment(assignment, false);
  const store = createStore<AssignmentState>(() => ({
    progress: loadProgress(digest, assignment) ?? noProgress(assignment),
    isStored: isAssignmentStored,
    challengeAt: undefined,
  }));
  let detachChallenge = (): void => {};
  /** The `RunInfo.id` of the run that was last opened from the results of grading: someone else's attempt. */
  let gradedId: string | undefined;

  /** Storage is read every time, because the assignment may be open in another tab too. */
  function latest(): Progress {
    const { progress, isStored } = store.getState();
    const stored = loadProgress(digest, assignment);
    if (stored === undefined) return progress;
    return isStored ? stored : { ...progress, items: progress.items.map((own, i) => merge(stored.items[i] ?? own, own)) };
  }

  function save(progress: Progress): void {
    store.setState({ progress, isStored: saveProgress(digest, progress) && isAssignmentStored });
  }

  function change(index: number, update: (item: ItemProgress) => ItemProgress): void {
    const progress = latest();
    save({ ...progress, items: progress.items.map((item, i) => (i === index ? update(item) : item)) });
  }

  const answer: AssignmentSession['answer'] = (index, question, chosen) =>
    change(index, (item) => withAnswer(item, question, chosen));

  const lessons = items.map((item, index): AssignedLesson | undefined =>
    item.type === 'lesson'
      ? {
          lesson: { ...item, id: `${digest}/${index}` },
          copyOf: item.id,
          number: index + 1,
          TasksButton,
          answers: () => latest().items[index]?.answers ?? [],
          commit: (question, chosen) => answer(index, question, chosen),
          onStep(step, isLast) {
            if (step !== store.getState().progress.items[index]?.step)
              change(index, (before) => ({ ...before, step, hasEnded: before.hasEnded || isLast }));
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
      change(index, (item) => withAttempt(item, attempt, outcome));
  }

  /** Keeps what the student has tried so far, unless there is a better attempt. */
  function recordUnfinished(run: Run): void {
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
    if ('grading' in overlay.getState().opened) gradedId = id;
    const index = id === gradedId ? undefined : [store.getState().challengeAt, ...items.keys()].find(isOpen);
    const challenge = challengeAt(index);
    store.setState({ challengeAt: index });
    detachChallenge();
    if (index === undefined || challenge === undefined) return;
    detachChallenge = challenges.attach(challenge, {
      onVerdict: ({ verdict, journal, end }) => recordAttempt(index, journal, end, verdict.outcome),
      Passed: TasksButton,
      hasExit: true,
    });
  }

  const isInLesson = () => player.store.getState().led?.assigned !== undefined;

  async function openItem(index: number): Promise<void> {
    overlay.getState().close('assignmentTasks');
    pageState.getState().setTab('stage');
    const [lesson, challenge] = [lessons[index]?.lesson, challengeAt(index)];
    if (store.getState().challengeAt === index) {
      runs.getState().run.play();
      return scheduler.wake();
    }
    if (overlay.getState().opened.tutorialBar !== undefined) endTutorial(app, 'scene');
    if (lesson !== undefined) {
      const { step = 0, hasEnded } = latest().items[index] ?? {};
      if (player.store.getState().led?.lesson.id !== lesson.id) await player.open(lesson.id, hasEnded ? 0 : step);
    } else if (challenge !== undefined) {
      pageState.getState().guide?.close();
      const item = items[index];
      const story = item?.type === 'challenge' ? item.story : undefined;
      const run = { ...runWithChallenge({ ...challenge, story }), place: { at: challenge.run.end, isPlaying: true } };
      importRun(app, '', { ok: true, value: { run, ignored: [] } }, { isGuided: true });
      store.setState({ challengeAt: index });
      followChallenge();
    }
  }

  const unsubscribe = runs.subscribe(({ run }, before) => {
    if (run === before.run) return;
    recordUnfinished(before.run);
    followChallenge();
  });
  player.setAssigned(lessons.filter((lesson) => lesson !== undefined));
  pageState.setState({ isInAssignment: true, editedAnnotation: undefined });
  WEB_STORAGE.openAssignment.write(digest);
  followChallenge();
  if (store.getState().challengeAt !== undefined) {
    // A reload makes it a scene, from which leaving would not return to the student's own run.
    const { infoOf, track } = recent.getState();
    const { run } = runs.getState();
    if (infoOf(run).isScene) track(run, { ...infoOf(run), isGuided: true, isScene: false });
  }

  return {
    assignment,
    digest,
    store,
    openItem,
    answer,
    setName: (name) => save({ ...latest(), name }),
    showTasks() {
      const { run } = runs.getState();
      if (store.getState().challengeAt !== undefined) run.pause();
      recordUnfinished(run);
      store.setState({ progress: latest() });
      overlay.getState().open('assignmentTasks');
    },
    close() {
      const hadTask = isInLesson() || store.getState().challengeAt !== undefined;
      recordUnfinished(runs.getState().run);
      unsubscribe();
      detachChallenge();
      if (isInLesson()) pageState.getState().guide?.close();
      player.setAssigned([]);
      pageState.setState({ isInAssignment: false });
      WEB_STORAGE.openAssignment.write(undefined);
      return hadTask;
    },
  };
}

/** Runs a class in the projector window: executes the commands of the presenter notes and broadcasts the state to them. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark, Run } from '../../../workers/index.ts';
import { clickBack, clickForward } from '../../core/actions/annotationClicker.ts';
import type { AppServices } from '../../core/appContext.tsx';
import type { LessonPlayer } from '../lessons/lessonPlayer.ts';
import { loadingLessonsOf, openTrackedLesson } from '../lessons/loadingLessons.ts';
import { loadLessonPlayer } from '../lessons/openLesson.ts';
import { answersToExplain, isHandedOver } from '../lessons/player/lessonState.ts';
import { nextOnPath } from '../lessons/storedPath.ts';
import { openChannel, type PresenterCommand, type ProjectorMessage, type ProjectorState } from './channelProtocol.ts';
import { endClass } from './classSession.ts';
import { lessonQuestionKey, positionInLesson, positionInRun, questionKey } from './presentationPosition.ts';
import { classRecord, type StoredClass } from './storedClass.ts';
import { leaveFullScreen } from './useRemote.ts';
import { mostVotedAnswer, type VoteCounts } from './voteCounts.ts';

export interface ClassroomController {
  /** The state is undefined until the first update. */
  readonly store: StoreApi<{ readonly projectorState: ProjectorState | undefined; readonly hasNotes: boolean }>;
  execute(command: PresenterCommand): void;
  /** Removes all listeners and closes the channel. */
  dispose(): void;
}

/** Time for the notes window to reload, ms. */
const RELOAD_GRACE_MS = 1_500;

/** @param stored from `beginClass`, or from before a reload */
export function createClassroomController(app: AppServices, stored: StoredClass): ClassroomController {
  const { pageState, runs, scheduler, settings } = app;
  const store: ClassroomController['store'] = createStore(() => ({ projectorState: undefined, hasNotes: false }));
  const channel = openChannel(stored.name);
  const send = (message: ProjectorMessage) => channel.postMessage(message);
  let classState = stored;
  let last = '';
  let notesTimeout: ReturnType<typeof setTimeout> | undefined;

  const currentRun = (): Run => runs.getState().run;
  /** Set once a lesson has been opened. */
  let player: LessonPlayer | undefined;
  let unsubscribe = (): void => {};
  const lessonState = () => {
    const playerState = player?.store.getState().current;
    // The notes would show the right answers of an assignment.
    if (playerState?.assigned !== undefined) return undefined;
    return playerState?.where !== 'branch' || isHandedOver(playerState) ? playerState : undefined;
  };
  /** A lesson may be opened before or during the class. */
  function findPlayer(): void {
    if (player !== undefined || runs.getState().activity.type !== 'lesson') return;
    void loadLessonPlayer(app).then((found) => {
      if (found === undefined || player !== undefined) return;
      player = found;
      unsubscribe = found.store.subscribe(publish);
      publish();
    });
  }

  function voteKey(question: Mark): string {
    const lesson = lessonState();
    return lesson === undefined ? questionKey(question) : lessonQuestionKey(lesson, Object.keys(classState.votes));
  }

  function publish(): void {
    const run = currentRun();
    const { annotations, playing } = run.state();
    findPlayer();
    const lesson = lessonState();
    const moment =
      lesson === undefined
        ? positionInRun(annotations.marks, run, playing, pageState.getState().answered)
        : positionInLesson(lesson, playing);
    const question = moment.current.find((mark) => mark.type === 'question');
    const rounds = question === undefined ? [] : (classState.votes[voteKey(question)] ?? []);
    const next: ProjectorState = {
      ...moment,
      isAway: lesson === undefined ? player?.store.getState().current !== undefined : lesson.where === 'challenge',
      isBlank: classState.isBlank === true,
      language: settings.getState().language,
      rounds,
      begunAt: classState.begunAt,
      minutes: classState.minutes,
    };
    const text = JSON.stringify(next);
    if (text === last) return;
    last = text;
    store.setState({ projectorState: next });
    send({ type: 'state', projectorState: next });
  }

  function update(part: Partial<StoredClass>): void {
    classState = { ...classState, ...part };
    classRecord.write(classState);
    publish();
  }

  /** Plays to the next annotation; a second press skips to it. A lesson's ending and its challenge lead to the next lesson. */
  function goForward(run: Run): void {
    if (player?.takeLateSkip()) return;
    const lesson = lessonState();
    const nextLesson = lesson?.steps[lesson.at]?.type === 'end' ? nextOnPath(lesson.lesson.id) : undefined;
    if (lesson !== undefined && nextLesson !== undefined) {
      update({ passedLessons: [...(classState.passedLessons ?? []), lesson.lesson.id] });
      return void openTrackedLesson(app, nextLesson.id, { step: 0 });
    }
    if (lesson?.where === 'step' && lesson.steps[lesson.at]?.type === 'ask' && !lesson.chosen.has(lesson.at)) return void reveal();
    if (app.pageState.getState().navigateLesson('next')) return;
    if (reveal() || clickForward(app)) return;
    if (run.state().playing) run.pause();
    else run.play();
  }

  function goBack(): void {
    const lesson = lessonState();
    const { passedLessons = [] } = classState;
    const passed = lesson?.at === 0 && currentRun().playhead() <= (lesson.steps[0]?.at ?? 0) ? passedLessons.at(-1) : undefined;
    if (passed !== undefined) update({ passedLessons: passedLessons.slice(0, -1) });
    if (passed !== undefined && nextOnPath(passed)?.id === lesson?.lesson.id)
      return void openTrackedLesson(app, passed, { step: Number.POSITIVE_INFINITY });
    if (app.pageState.getState().navigateLesson('back')) return;
    // From a branch or a challenge, Back returns to the lesson.
    if (player?.store.getState().current !== undefined) player.returnToLesson();
    else clickBack(app);
  }

  /** @returns false if no question is open */
  function reveal(): boolean {
    const { current = [], rounds = [], isAnswered } = store.getState().projectorState ?? {};
    const question = current.find((mark) => mark.type === 'question');
    if (question === undefined || isAnswered) return false;
    const mostVoted = mostVotedAnswer(rounds);
    if (lessonState() !== undefined) {
      if (mostVoted === undefined) player?.next();
      else player?.choose(mostVoted);
      return true;
    }
    for (const answer of answersToExplain(question.answers, mostVoted)) pageState.getState().answer(question, answer);
    return true;
  }

  function count(round: number, votes: VoteCounts): void {
    const question = store.getState().projectorState?.current.find((mark) => mark.type === 'question');
    if (question === undefined) return;
    const name = voteKey(question);
    const rounds = [...(classState.votes[name] ?? [])];
    rounds[round] = votes;
    const end = rounds.findLastIndex((each) => each.some((number) => number > 0));
    update({ votes: { ...classState.votes, [name]: rounds.slice(0, end + 1) } });
  }

  function press(command: PresenterCommand): void {
    const run = currentRun();
    const moves = { next: goForward, back: goBack, reveal };
    switch (command.type) {
      case 'hello':
        clearTimeout(notesTimeout);
        store.setState({ hasNotes: true });
        last = '';
        break;
      case 'bye':
        clearTimeout(notesTimeout);
        notesTimeout = setTimeout(() => store.setState({ hasNotes: false }), RELOAD_GRACE_MS);
        break;
      case 'next':
      case 'back':
      case 'reveal':
        if (classState.isBlank) update({ isBlank: false });
        else if (loadingLessonsOf(app).getState() === 0) moves[command.type](run);
        break;
      case 'blank':
        update({ isBlank: !classState.isBlank });
        player?.setAutoplay(false);
        run.pause();
        break;
      case 'leaveFullScreen':
        return void leaveFullScreen();
      case 'votes':
        count(command.round, command.votes);
        break;
      case 'minutes':
        update({ minutes: command.minutes });
        break;
      case 'end':
        send({ type: 'ended' });
        return void endClass(app, classState);
    }
    scheduler.wake();
    publish();
  }

  channel.addEventListener('message', ({ data }: MessageEvent<PresenterCommand>) => press(data));
  send({ type: 'hello' });
  const subscriptions = [
    scheduler.register(publish, 'publish'),
    settings.subscribe(publish),
    pageState.subscribe(publish),
    runs.subscribe(publish),
  ];
  publish();
  return {
    store,
    execute: press,
    dispose() {
      clearTimeout(notesTimeout);
      unsubscribe();
      for (const stop of subscriptions) stop();
      channel.close();
    },
  };
}

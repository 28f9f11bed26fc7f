/** Runs a class in the projector window: executes the commands of the presenter notes and broadcasts the state to them. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { lessonAfter } from '../../../lessons/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { House } from '../../core/appContext.tsx';
import { goToMark } from '../../core/run/annotationNavigation.ts';
import type { Leader } from '../lessons/lessonPlayer.ts';
import { leaderOf } from '../lessons/openLesson.ts';
import { favourite, type Hands } from './voteCounts.ts';
import { momentInLesson, momentOf, nameOf } from './presentationPosition.ts';
import { type Held, heldClass, holdClass } from './storedClass.ts';
import { openChannel, type Pressed, type Said, type Told } from './channelProtocol.ts';

export interface Classroom {
  /** The state is undefined until the first update. */
  readonly told: StoreApi<{ readonly told: Told | undefined; readonly hasNotes: boolean }>;
  press(command: Pressed): void;
  /** Removes all listeners and closes the channel. */
  leave(): void;
}

/** Time for the notes window to reload, ms. */
const RELOAD_GRACE_MS = 1_500;

/** @param stored from `beginClass`, or from before a reload */
export function openClassroom(app: House, stored: Held): Classroom {
  const { desk, runs, scheduler, settings } = app;
  const told: Classroom['told'] = createStore(() => ({ told: undefined, hasNotes: true }));
  const channel = openChannel(stored.name);
  const send = (message: Said) => channel.postMessage(message);
  let now = stored;
  let last = '';
  /** The notes count as missing only after a delay, because they may be loading. */
  let missing = setTimeout(() => told.setState({ hasNotes: false }), 2 * RELOAD_GRACE_MS);

  const currentRun = (): Run => runs.getState().run;
  /** Set once a lesson has been opened. */
  let leader: Leader | undefined;
  let unsubscribe = (): void => {};
  const led = () => {
    const now = leader?.store.getState().led;
    return now?.where === 'step' || now?.where === 'between' ? now : undefined;
  };
  /** A lesson may be opened before or during the class. */
  function findPlayer(): void {
    if (leader !== undefined || desk.getState().guide === undefined) return;
    void leaderOf(app).then((found) => {
      if (found === undefined || leader !== undefined) return;
      leader = found;
      unsubscribe = found.store.subscribe(publish);
      publish();
    });
  }

  function publish(): void {
    const run = currentRun();
    const { about, playing } = run.state();
    findPlayer();
    const lesson = led();
    const moment =
      lesson === undefined
        ? momentOf(about.marks, run.playhead(), playing, desk.getState().answered)
        : momentInLesson(lesson, playing);
    const question = moment.here.find((mark) => mark.type === 'question');
    const rounds = question === undefined ? [] : (now.votes[nameOf(question)] ?? []);
    const next: Told = {
      ...moment,
      isAway: lesson === undefined && leader?.store.getState().led !== undefined,
      language: settings.getState().language,
      rounds,
      begunAt: now.begunAt,
      minutes: now.minutes,
    };
    const text = JSON.stringify(next);
    if (text === last) return;
    last = text;
    told.setState({ told: next });
    send({ type: 'told', told: next });
  }

  function update(part: Partial<Held>): void {
    now = { ...now, ...part };
    holdClass(now);
    publish();
  }

  /** Plays to the next annotation; a second press skips to it. */
  function goForward(run: Run): void {
    const lesson = led();
    const after = lesson?.steps[lesson.at]?.type === 'end' ? lessonAfter(lesson.lesson.id) : undefined;
    if (after !== undefined) return void leader?.open(after.id);
    if (desk.getState().guide?.press('on')) return;
    if (run.state().playing) {
      if (!goToMark(run, false)) run.pause();
    } else run.play();
  }

  function goBack(run: Run): void {
    if (desk.getState().guide?.press('back')) return;
    // From a branch or a challenge, Back returns to the lesson.
    if (leader?.store.getState().led !== undefined) leader.comeBack();
    else goToMark(run, true);
  }

  function reveal(): void {
    const { here = [], rounds = [], isAnswered } = told.getState().told ?? {};
    const question = here.find((mark) => mark.type === 'question');
    if (question === undefined || isAnswered) return;
    const right = question.answers.findIndex(({ isRight }) => isRight);
    const most = favourite(rounds);
    if (led() !== undefined) {
      if (most === undefined) leader?.pass();
      else leader?.choose(most);
      return;
    }
    // Mark the most popular answer as wrong, then explain the correct one.
    if (most !== undefined && most !== right) desk.getState().answer(question, most);
    desk.getState().answer(question, right);
  }

  function count(round: number, hands: Hands): void {
    const question = told.getState().told?.here.find((mark) => mark.type === 'question');
    if (question === undefined) return;
    const name = nameOf(question);
    const rounds = [...(now.votes[name] ?? [])];
    rounds[round] = hands;
    const end = rounds.findLastIndex((each) => each.some((number) => number > 0));
    update({ votes: { ...now.votes, [name]: rounds.slice(0, end + 1) } });
  }

  function press(command: Pressed): void {
    const run = currentRun();
    switch (command.type) {
      case 'hello':
        clearTimeout(missing);
        told.setState({ hasNotes: true });
        last = '';
        break;
      case 'bye':
        clearTimeout(missing);
        missing = setTimeout(() => told.setState({ hasNotes: false }), RELOAD_GRACE_MS);
        break;
      case 'on':
        goForward(run);
        break;
      case 'back':
        goBack(run);
        break;
      case 'reveal':
        reveal();
        break;
      case 'hands':
        count(command.round, command.hands);
        break;
      case 'minutes':
        update({ minutes: command.minutes });
        break;
      case 'end':
        holdClass(undefined);
        send({ type: 'over' });
        settings.getState().setHall(now.wasLarge);
        desk.setState({ isClass: false });
        return;
    }
    scheduler.wake();
    publish();
  }

  channel.addEventListener('message', ({ data }: MessageEvent<Pressed>) => press(data));
  send({ type: 'hello' });
  const stops = [scheduler.register(publish, 'words'), settings.subscribe(publish), desk.subscribe(publish)];
  publish();
  return {
    told,
    press,
    leave() {
      clearTimeout(missing);
      unsubscribe();
      for (const stop of stops) stop();
      channel.close();
    },
  };
}

/** Starts a class in this tab. @returns its channel name, for the URL of the notes */
export function beginClass({ desk, settings }: Pick<House, 'desk' | 'settings'>, minutes: number): string {
  const before = heldClass();
  const { hall, setHall } = settings.getState();
  const stored: Held = before ?? {
    name: crypto.getRandomValues(new Uint32Array(2)).join('-'),
    begunAt: Date.now(),
    minutes,
    wasLarge: hall,
    votes: {},
  };
  holdClass({ ...stored, minutes });
  setHall(true);
  // Answers from a rehearsal or from another class must not be revealed to this one.
  desk.setState({ isClass: true, ...(before === undefined && { answered: new Map() }) });
  return stored.name;
}

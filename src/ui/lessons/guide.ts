/**
 * Leads through lessons. A scene is a run that grows as time comes to its steps, so that whoever is led sees no future; on the way back it is the
 * past. Nobody changes it: what is done begins a branch, from which one comes back.
 */
import { readableKey } from '../../base/index.ts';
import { type Lesson, loadLesson } from '../../lessons/index.ts';
import { type KeptRun, openKeptRun, type Run } from '../../workers/index.ts';
import type { House } from '../frame/context.tsx';
import { sessionsOf } from '../kept/sessions.ts';
import { sayIn } from '../marks/say.ts';
import type { Guide } from '../stores/desk.ts';
import type { PanelId } from '../stores/panels.ts';
import { started } from '../stores/runs.ts';
import { browserShelf } from '../stores/settings.ts';
import { watchGoal } from './goal.ts';
import { createLed, type Led, type LedStore } from './led.ts';
import { hurry } from './pace.ts';
import { isPath, openedAt, type Question, questionIn } from './path.ts';
import { noteProgress } from './progress.ts';
import { mixed, stepAfter, stepAt, stepBefore, stepsOf } from './steps.ts';
import { notePlaceOfTab, type TabPlace } from './tab.ts';

/** Of a lesson's scene the first branch is the lesson: others leave it. */
const LESSON_BRANCH = 1;

export interface Leader {
  readonly store: LedStore;
  /** Opens a lesson at a step, in the place of whatever is on the page. */
  open(id: string, step?: number): Promise<void>;
  /** Goes on where this tab was before it was loaded anew. */
  resume(place: TabPlace): Promise<void>;
  next(): void;
  back(): void;
  /** Locks an answer, and lets time show what comes of it. */
  choose(answer: number): void;
  /** Lets time show it where nobody has said what they expect. */
  pass(): void;
  /** Goes on by itself from now on, or stops that. */
  playThrough(isThrough: boolean): void;
  /** From a branch or a challenge to where the lesson was left. */
  comeBack(): void;
  startChallenge(): Promise<void>;
  /** Whatever was on the page before the lesson is back. */
  leave(): Promise<void>;
}

/** @param parts what stands on the page while somebody is led */
export function createLeader(house: House, parts: Pick<Guide, 'Head'> & { readonly Words: NonNullable<Guide['Words']> }): Leader {
  const { acts, branches, desk, panels, recent, runs, scheduler, settings } = house;
  const store = createLed();
  const shelf = browserShelf();
  /** The panels that were open before the first lesson. */
  let openAtHome: readonly PanelId[] = [];
  let unfollow = (): void => {};
  /** Counts what was asked for: only the newest comes. */
  let asked = 0;
  /** The run that comes is the one that was asked for. */
  let isComing = false;

  const led = () => store.getState().led;
  const present = () => runs.getState().run;
  const sceneOf = ({ lesson, steps, at }: Led) => lesson.scenes[steps[at]?.scene ?? 0];

  const silent: Guide = { Head: parts.Head, Words: undefined, press, keeps, close };
  const speaking: Guide = { ...silent, Words: parts.Words };

  function change(part: Partial<Led>): void {
    const now = led();
    if (now === undefined) return;
    const next = { ...now, ...part };
    store.setState({ led: next });
    desk.setState({ guide: next.where === 'step' ? speaking : silent });
    note(next);
  }

  function note({ lesson, steps, at, chosen, where, isMet }: Led): void {
    const step = where === 'challenge' ? 'challenge' : at;
    notePlaceOfTab({ id: lesson.id, step, chosen: [...chosen], isAway: where === 'away' });
    noteProgress(shelf, lesson.id, { step: at, isDone: steps[at]?.type === 'end', isMet });
  }

  function keeps(run: Run): boolean {
    const now = led();
    return (now?.where === 'step' || now?.where === 'between') && run === present();
  }

  /** Which step the page shows now. */
  function look(): void {
    const now = led();
    const run = present();
    const { phase, playing } = run.state();
    if (now === undefined || now.where === 'away' || now.where === 'challenge' || phase !== 'ready') return;
    const found = playing ? undefined : stepAt(now.steps, now.at, run.playhead());
    const where = found === undefined ? 'between' : 'step';
    if (where !== now.where || (found ?? now.at) !== now.at) change({ where, at: found ?? now.at });
  }

  function follow(): void {
    unfollow();
    unfollow = present().subscribe(look);
  }

  runs.subscribe(({ run }, before) => {
    const now = led();
    const scene = now && sceneOf(now);
    if (run === before.run || now === undefined || scene === undefined) return;
    follow();
    if (now.where === 'challenge' || isComing) return;
    if (!isPath(run, scene)) {
      if (now.where !== 'away') nameBranch(now);
      change({ where: 'away', isThrough: false });
    } else if (now.where === 'away') {
      change({ where: 'between' });
      show(now.at);
    }
  });

  /** Among the futures the lesson has its own name. */
  function nameBranch({ lesson }: Led): void {
    const { futures, tree } = branches.getState();
    const name = sayIn(settings.getState().language, lesson.title);
    if (tree !== undefined) void futures().then((hands) => hands?.rename(LESSON_BRANCH, name));
  }

  /** Stands at a step of the scene that is on the page. */
  function show(to: number): void {
    const step = led()?.steps[to];
    if (step === undefined) return;
    const run = present();
    change({ at: to });
    if (step.at > run.live()) {
      run.backToLive();
      void run.advanceTo(step.at).then(look);
    } else run.seek(step.at);
    scheduler.wake();
    look();
  }

  /** Puts a run on the page as soon as it has something to show. @returns whether it has come, and nothing else was asked for meanwhile */
  async function bring(run: Run, token: number): Promise<boolean> {
    present().pause();
    await started(run);
    if (token !== asked || run.state().phase === 'failed') {
      run.dispose();
      return false;
    }
    return true;
  }

  /** Puts a run on the page that belongs there. */
  function put(run: Run): void {
    recent.getState().track(run, { isGuided: true });
    isComing = true;
    runs.getState().open(run);
    isComing = false;
  }

  async function openScene(now: Led, to: number): Promise<void> {
    const token = ++asked;
    const step = now.steps[to];
    const scene = now.lesson.scenes[step?.scene ?? 0];
    if (step === undefined || scene === undefined) return;
    const isFirst = now.steps[to - 1]?.scene !== step.scene;
    const from = isFirst ? Math.min(scene.place.at, step.at) : step.at;
    const { kept, examples } = openedAt(scene, from);
    const run = openKeptRun({ ...kept, title: '' }, examples);
    house.bringSessions({ run, sessions: sessionsOf(kept.consoles) });
    if (!(await bring(run, token))) return;
    store.setState({ led: { ...now, at: to, where: 'between' } });
    followFirst(scene);
    put(run);
    change({});
    look();
    if (from < step.at) run.play();
    scheduler.wake();
  }

  /** Under the members stands the key that the scene is about. */
  function followFirst({ journal }: KeptRun): void {
    const [key] = journal.flatMap(({ action }) =>
      action.type === 'call' && action.request.type === 'put' ? [readableKey(action.request.key)] : [],
    );
    if (key !== undefined) desk.getState().followKey(key);
  }

  async function open(id: string, step = 0): Promise<void> {
    const lesson = await load(id);
    if (lesson === undefined) return;
    if (led() === undefined) openAtHome = panels.getState().open;
    // A step opens what it speaks of (see Pointer): what another lesson has opened would lie over this one's words.
    if (led()?.lesson.id !== id) panels.setState({ open: [], entering: undefined });
    const steps = stepsOf(lesson);
    const at = Math.max(0, Math.min(step, steps.length - 1));
    await openScene({ lesson, steps, at, where: 'between', chosen: new Map(), isThrough: false, isMet: false }, at);
  }

  async function load(id: string): Promise<Lesson | undefined> {
    try {
      const lesson = await loadLesson(id);
      return { ...lesson, scenes: lesson.scenes.map(mixed) };
    } catch {
      acts.missPart();
      return undefined;
    }
  }

  async function resume({ id, step, chosen, isAway }: TabPlace): Promise<void> {
    const lesson = await load(id);
    if (lesson === undefined || led() !== undefined) return;
    const steps = stepsOf(lesson);
    const at = step === 'challenge' ? steps.length - 1 : Math.max(0, Math.min(step, steps.length - 1));
    const now: Led = { lesson, steps, at, where: 'between', chosen: new Map(chosen), isThrough: false, isMet: false };
    const scene = sceneOf(now);
    const isOurs = scene !== undefined && isPath(present(), scene);
    if (!isOurs && !isAway && step !== 'challenge') return openScene(now, at);
    const where = isOurs && step !== 'challenge' ? 'between' : step === 'challenge' && !isAway ? 'challenge' : 'away';
    store.setState({ led: { ...now, where } });
    change({});
    follow();
    look();
  }

  function next(mayPass = false): void {
    const now = led();
    if (now === undefined || now.where === 'away' || now.where === 'challenge') return;
    const run = present();
    const step = now.steps[now.at];
    if (now.where === 'step' && step?.type === 'ask' && !now.chosen.has(now.at) && !now.isThrough && !mayPass) {
      // Nobody is carried past a question; before a class hands are counted instead.
      if (!desk.getState().isClass) document.querySelector<HTMLElement>('[data-answer]')?.focus();
      return;
    }
    const to = stepAfter(now.steps, now.at, run.playhead());
    const goal = now.steps[to];
    if (goal === undefined) return;
    if (goal.scene !== step?.scene) void openScene(now, to);
    else if (goal.at === run.playhead() || run.state().playing) show(to);
    else {
      run.play();
      scheduler.wake();
    }
  }

  function back(): void {
    const now = led();
    if (now === undefined || now.where === 'away' || now.where === 'challenge') return;
    const to = stepBefore(now.steps, now.at, present().playhead());
    change({ isThrough: false });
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
        .futures()
        .then((futures) => futures?.switchTo(LESSON_BRANCH));
    else void openScene(now, now.at);
  }

  async function startChallenge(): Promise<void> {
    const now = led();
    if (now === undefined) return;
    const token = ++asked;
    const run = openKeptRun(now.lesson.challenge.run);
    if (!(await bring(run, token))) return;
    change({ where: 'challenge', isThrough: false, missed: undefined });
    put(run);
    run.play();
    scheduler.wake();
  }

  watchGoal(scheduler, {
    challenge: () => {
      const now = led();
      return now?.where === 'challenge' && !now.isMet ? now.lesson.challenge : undefined;
    },
    reached: () => change({ isMet: true }),
    missed: (miss) => miss !== led()?.missed && change({ missed: miss }),
  });

  /** The question that stands, as the run on the page has it. */
  function questionHere(): Question | undefined {
    const now = led();
    const step = now?.steps[now.at];
    return now?.where === 'step' && step?.type === 'ask' ? questionIn(present(), step.mark) : undefined;
  }

  // Whoever answers, also in front of a class: it is locked, and time shows what comes of it.
  desk.subscribe(({ answered }, before) => {
    if (answered === before.answered) return;
    const question = questionHere();
    const answer = question && answered.get(question)?.at(-1);
    const now = led();
    if (now === undefined || answer === undefined) return;
    change({ chosen: new Map(now.chosen).set(now.at, answer) });
    next();
  });

  hurry(scheduler, (run) => {
    const now = led();
    return now?.where === 'between' ? now.steps[stepAfter(now.steps, now.at, run.playhead())]?.at : undefined;
  });

  function close(): void {
    asked++;
    unfollow();
    store.setState({ led: undefined });
    desk.setState({ guide: undefined });
    panels.setState({ open: openAtHome, entering: undefined });
    openAtHome = [];
    notePlaceOfTab(undefined);
  }

  async function leave(): Promise<void> {
    close();
    await (await recent.getState().actions())?.returnFromGuide();
  }

  return {
    store,
    open,
    resume,
    next: () => next(),
    pass: () => next(true),
    back,
    choose(answer) {
      const question = questionHere();
      if (question !== undefined) desk.getState().answer(question, answer);
    },
    playThrough(isThrough) {
      change({ isThrough });
      if (!isThrough) present().pause();
    },
    comeBack,
    startChallenge,
    leave,
  };
}

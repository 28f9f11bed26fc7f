/** Performs the lesson player's effects on a model of the page, in which loads and skips finish only when the test says so. */
import type { AssignedLesson, PlayedLesson } from '../../../../src/ui/learn/lessons/player/assignedLesson.ts';
import { type LessonStart, type LessonState, stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import type {
  Load,
  Playback,
  PlayerEffect,
  PlayerEvent,
  PlayerState,
  Skip,
} from '../../../../src/ui/learn/lessons/player/playerState.ts';
import { transition } from '../../../../src/ui/learn/lessons/player/transition.ts';

const caption = (at: number) => ({ type: 'caption', at });
const question = (at: number) => ({ type: 'question', at, answers: [{}, {}, {}] });
const lessonOf = (id: string, scenes: object[][], more = {}) =>
  ({ id, scenes: scenes.map((marks) => ({ marks })), ...more }) as unknown as PlayedLesson; // the player reads nothing else

const LESSONS = {
  /** Steps: 0 caption, 1 ask, 2 explain, 3 caption | 4 caption | 5 ask, 6 explain, 7 caption, 8 end. */
  course: lessonOf('course', [[caption(10), question(20), caption(30)], [caption(10)], [question(20), caption(40)]], {
    challenge: {},
  }),
  intro: lessonOf('intro', [[caption(10), caption(20), caption(30)]], { try: [] }),
  homework: lessonOf('homework', [
    [caption(10), question(20), question(30), caption(40)],
    [caption(10), question(10)],
  ]),
};
export type LessonName = keyof typeof LESSONS;

export class SimulatedPage {
  state: PlayerState = { current: undefined };
  playback: Playback = { phase: 'ready', playing: false, playhead: 0, live: 0, nowMs: 0 };
  /** The position for which the run on the page was loaded. */
  shown: LessonState | undefined;
  saved: LessonState | undefined;
  readonly progress = new Map<string, number>();
  readonly committed = new Map<number, number>();
  readonly loads: Load[] = [];
  skip: Skip | undefined;
  readonly effects: PlayerEffect[] = [];

  send(event: PlayerEvent): void {
    const before = this.playback;
    const { state, effects } = transition(this.state, event, before);
    this.state = state;
    this.effects.push(...effects);
    for (const effect of effects) this.#perform(effect);
    if (this.playback !== before) this.send({ type: 'playbackChanged' });
  }

  open(name: LessonName, start: LessonStart = {}): void {
    const answers = () => [...this.committed.values()];
    const assigned = name === 'homework' ? ({ answers } as unknown as AssignedLesson) : undefined; // as above
    const step = start.step === 'stored' ? this.progress.get(name) : start.step;
    this.send({ type: 'open', target: stateAt(LESSONS[name], assigned, step ?? 0, []), start });
  }

  choose(answer: number): void {
    this.send({ type: 'choose', answer, committed: this.state.current?.assigned && new Map(this.committed) });
  }

  finishLoad(index = -1): void {
    // The value of `opened` is only passed on.
    for (const load of this.loads.splice(index, 1)) this.send({ type: 'loaded', load, opened: {} as never });
  }

  moveTo(playhead: number): void {
    this.#set({ playing: false, playhead });
    this.send({ type: 'playbackChanged' });
  }

  /** Finishes the skip, or plays to the next stop. */
  passTime(): void {
    const { skip, shown, playback } = this;
    const stop = shown?.steps.find(({ scene, at }) => scene === shown.steps[shown.at]?.scene && at > playback.playhead);
    this.skip = undefined;
    if (skip !== undefined) {
      this.moveTo(skip.time);
      this.send({ type: 'skipped', skip });
    } else if (playback.playing && stop !== undefined) this.moveTo(stop.at);
  }

  showBranch(isLessonBranch: boolean): void {
    this.skip = undefined;
    this.send({ type: 'branchShown', isLessonBranch });
  }

  wait(ms: number): void {
    this.#set({ nowMs: this.playback.nowMs + ms });
  }

  #set(part: Partial<Playback>): void {
    const next = { ...this.playback, ...part };
    this.playback = { ...next, live: Math.max(next.live, next.playhead) };
  }

  #perform(effect: PlayerEffect): void {
    if (effect.type === 'play' || effect.type === 'pause') this.#set({ playing: effect.type === 'play' });
    if (effect.type === 'seek') this.#set({ playing: false, playhead: Math.min(effect.time, this.playback.live) });
    if (effect.type === 'load') this.loads.push(effect.load);
    if (effect.type === 'savePosition') this.saved = effect.state;
    if (effect.type === 'saveProgress') this.progress.set(effect.state.lesson.id, effect.state.at);
    if (effect.type === 'commitAnswer') this.committed.set(effect.state.at, effect.answer);
    if (effect.type === 'showLessonBranch') this.showBranch(true);
    if (effect.type === 'skip') {
      this.skip = effect.skip;
      this.#set({ playing: false, playhead: this.playback.live });
    }
    if (effect.type === 'showRun') {
      this.shown = effect.state;
      this.skip = undefined;
      this.#set({ phase: 'ready', playing: false, playhead: effect.state.steps[effect.state.at]?.at ?? 0, live: 0 });
    }
  }
}

/** The state, events and effects of the lesson player. `../README.md` has the diagram. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunState } from '../../../../workers/index.ts';
import type { OpenedRun } from '../../../persistence/reopenRun.ts';
import type { LessonStart, LessonState } from './lessonState.ts';

export interface PlayerState {
  /** The position, from which every stored copy is written. Undefined: the player is closed. */
  readonly current: LessonState | undefined;
  /** The lesson that was closed last. Its answers return if the user continues it. */
  readonly previous?: LessonState | undefined;
  /** The run that is starting. The current one stays on the page meanwhile. */
  readonly load?: Load | undefined;
  /** The current run is being simulated up to a step. Playing it meanwhile could pass that step. */
  readonly skip?: Skip | undefined;
}

export type LessonStore = StoreApi<PlayerState>;

export function createLessonStore(): LessonStore {
  return createStore(() => ({ current: undefined }));
}

/** Compared by identity, so that the result of a superseded load is ignored. */
export interface Load {
  readonly target: LessonState;
  /** Defined if a lesson is being opened, and undefined for another run of the open one. */
  readonly start?: LessonStart;
  /** For another run of the open lesson, these changes are applied to the position that is current when the run is ready. */
  readonly changes?: Partial<LessonState>;
  readonly sinceMs: number;
}

/** Compared by identity. */
export interface Skip {
  readonly step: number;
  /** Virtual µs. */
  readonly time: number;
}

/** The run on the page and the clock, read when an event is handled. */
export interface Playback extends Pick<RunState, 'phase' | 'playing'> {
  readonly playhead: number;
  /** How far the run has been simulated. */
  readonly live: number;
  readonly nowMs: number;
}

export type PlayerEvent =
  /** Opens a lesson in a new run, unless a preview only needs to seek. */
  | { readonly type: 'open'; readonly target: LessonState; readonly start: LessonStart }
  /** Continues a lesson in the run that is on the page. */
  | { readonly type: 'enter'; readonly target: LessonState; readonly seeks: boolean }
  | { readonly type: 'loaded'; readonly load: Load; readonly opened: OpenedRun }
  /** The run failed to start, or the user has asked for something else. */
  | { readonly type: 'loadAborted'; readonly load: Load }
  | LessonEvent;

/** These are ignored while the player is closed. */
export type LessonEvent =
  /** A presenter may pass a question, because the class votes instead. */
  | { readonly type: 'next'; readonly isPresenter: boolean }
  | { readonly type: 'back' }
  /** Goes from the ending to the question at this step. */
  | { readonly type: 'review'; readonly step: number }
  /** `committed`: the homework's answers, to which another tab may have added. */
  | { readonly type: 'choose'; readonly answer: number; readonly committed: LessonState['chosen'] | undefined }
  | { readonly type: 'setAutoplay'; readonly isAutoplay: boolean }
  | { readonly type: 'takeOver' }
  | { readonly type: 'taskDone' }
  | { readonly type: 'startChallenge' }
  /** The user may have deleted the lesson's branch. */
  | { readonly type: 'returnToLesson'; readonly hasLessonBranch: boolean }
  | { readonly type: 'playbackChanged' }
  | { readonly type: 'skipped'; readonly skip: Skip }
  | { readonly type: 'branchShown'; readonly isLessonBranch: boolean }
  | { readonly type: 'close' };

export type PlayerEffect =
  | { readonly type: 'play' | 'pause' | 'focusAnswers' | 'focusNext' | 'showLessonBranch' }
  | { readonly type: 'seek'; readonly time: number }
  /** Answered by `skipped`. */
  | { readonly type: 'skip'; readonly skip: Skip }
  /** Answered by `loaded` or `loadAborted`. */
  | { readonly type: 'load'; readonly load: Load }
  | { readonly type: 'showRun'; readonly opened: OpenedRun; readonly state: LessonState }
  | { readonly type: 'discardRun'; readonly opened: OpenedRun }
  | { readonly type: 'commitAnswer'; readonly state: LessonState; readonly answer: number }
  | { readonly type: 'nameLessonBranch' | 'saveProgress'; readonly state: LessonState }
  | { readonly type: 'savePosition'; readonly state: LessonState | undefined };

export interface Transition {
  readonly state: PlayerState;
  readonly effects: readonly PlayerEffect[];
}

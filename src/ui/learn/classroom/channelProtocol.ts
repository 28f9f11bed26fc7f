/**
 * The BroadcastChannel protocol of a class. The projector window owns the run and all state; the presenter notes display that state
 * and send commands.
 */
import type { Language } from '../../../i18n/index.ts';
import type { Mark, MarkText } from '../../../workers/index.ts';
import type { VoteCounts } from './voteCounts.ts';

/** Everything that the notes show. Sent whole on every change. */
export interface ProjectorState {
  readonly language: Language;
  /** The annotations on the projector, with answers in the same order. Empty during playback or between annotations. */
  readonly current: readonly Mark[];
  /** Playing, towards `next` if there is one. */
  readonly isPlaying: boolean;
  /** The action of the forward button. */
  readonly forwardAction: 'next' | 'skip' | 'play' | 'pause';
  /** The label of the forward button, if the lesson's step names an action. */
  readonly button?: Mark['text'] | undefined;
  readonly next: Mark | undefined;
  /** A lesson reveals an answer before `next`. */
  readonly revealsNext?: boolean;
  /** Set when the lesson is over: the title of the next lesson, or 'none'. */
  readonly nextLesson: MarkText | 'none' | undefined;
  /** The current run is a branch or a challenge, not the lesson. */
  readonly isAway: boolean;
  /** The projector is black. The command 'blank' toggles this. */
  readonly isBlank: boolean;
  /** Position and total, in annotations or lesson steps. */
  readonly position: number;
  readonly total: number;
  /** The projector shows the correct answer. */
  readonly isAnswered: boolean;
  /** Votes on the current question: the first round, and the one after discussion. */
  readonly rounds: readonly VoteCounts[];
  /** ms since 1970. */
  readonly begunAt: number;
  /** Planned duration of the class. */
  readonly minutes: number;
}

/** From the notes to the projector. */
export type PresenterCommand =
  /** The notes have opened and need the full state. */
  | { readonly type: 'hello' }
  /** The notes are closing or reloading. */
  | { readonly type: 'bye' }
  | { readonly type: 'next' | 'back' | 'reveal' | 'blank' | 'leaveFullScreen' | 'end' }
  /** A round of votes was entered or corrected. @see ProjectorState.rounds */
  | { readonly type: 'votes'; readonly round: number; readonly votes: VoteCounts }
  | { readonly type: 'minutes'; readonly minutes: number };

/** From the projector to the notes. 'ended': the class has ended. */
export type ProjectorMessage =
  { readonly type: 'state'; readonly projectorState: ProjectorState } | { readonly type: 'hello' | 'ended' };

/** A window message from the notes. Unlike the channel, it can pass on the key press that full screen requires. */
export const FULL_SCREEN_REQUEST = 'etcdscope full screen';

/** Each class in this browser has its own channel. */
export function openChannel(name: string): BroadcastChannel {
  return new BroadcastChannel(`etcdscope class ${name}`);
}

/** The label of the button that closes a question. A lesson may have further stops before the answer. */
export function closingLabel({ revealsNext }: Pick<ProjectorState, 'revealsNext'>): 'reveal' | 'playOn' {
  return revealsNext === false ? 'playOn' : 'reveal';
}

/** Types of a saved or shared run: scenario and journal, plus the playhead, consoles and marks. */
import type { JournalEntry, Scenario, SimTime } from '../../sim/index.ts';
import type { RunChallenge } from './challenge.ts';
import type { PicturePart } from './pictureParts.ts';
import type { ShownView } from './shownView.ts';

/**
 * A version is added when a release writes files that earlier releases cannot read. A run is written in the oldest that can express
 * it.
 */
export type FormatVersion = 1 | 2 | 3 | 4 | 5;
export const LATEST_FORMAT_VERSION = 5 satisfies FormatVersion;

/** Scenario and journal determine the run. The other fields affect only its display. */
export interface SavedRun {
  /** '' if untitled. */
  readonly title: string;
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  /** How far it was played; not earlier than the last action or `place`. */
  readonly end: SimTime;
  /** The playback position. The name is stored. */
  readonly place: Place;
  readonly consoles: SavedConsoles;
  /** The annotations, in time order; those at the same time are in display order. */
  readonly marks: readonly Mark[];
  /** Result digests at the marks and at the end, in time order, to detect a replay that differs. */
  readonly digests: readonly MomentDigest[];
  readonly challenge?: RunChallenge | undefined;
  readonly clients?: readonly NamedClient[] | undefined;
}

/** A client that is drawn with a name. */
export interface NamedClient {
  /** Its number in the journal. */
  readonly client: number;
  readonly name: MarkText;
}

/** The playhead. */
export interface Place {
  readonly at: SimTime;
  readonly isPlaying: boolean;
  /** The page showed no step, so it opens without one even if there is one at this time. Only autosave stores this. */
  readonly isBetweenSteps?: boolean | undefined;
}

export interface SavedConsoles {
  readonly tabs: readonly SavedConsoleTab[];
  /** Index of the active tab; 0 if there are no tabs. */
  readonly front: number;
  /** Whether the console panel was expanded. */
  readonly isOpen?: boolean | undefined;
}

export interface SavedConsoleTab {
  /** The client's number in the journal. */
  readonly client: number;
  /** Ordinal of the member that it connects to. */
  readonly member: number;
  /** Typed lines, the oldest first. */
  readonly history: readonly string[];
  /** Scrollback, oldest first. Excludes the output of the `running` command, which is reproduced by replay. */
  readonly lines: readonly ConsoleLine[];
  readonly running?: SavedRunningCommand;
}

/** Stored as rendered text, so that later changes of wording do not affect it. */
export type ConsoleLine = TypedLine | ReadLine | PrintedLine | ErrorLine | HintLine;

/** A command entered at the prompt. */
export interface TypedLine {
  readonly at: SimTime;
  readonly typed: string;
  /** Ordinal of the member that it was sent to; by default the tab's member. */
  readonly member?: number | undefined;
  /** When the command ended, if known. */
  readonly until?: SimTime | undefined;
  /** Exit code; meaningless if `signal` is set. */
  readonly exit: number;
  readonly signal?: 'SIGINT' | 'SIGKILL' | undefined;
  /** Call numbers in the journal. */
  readonly calls: readonly number[];
}

/** Input read by the running command. Passwords are never saved. */
export interface ReadLine {
  readonly at: SimTime;
  readonly read: string;
}

export interface PrintedLine {
  readonly at: SimTime;
  readonly out: string;
  /** The store revision of the change that the line reports. */
  readonly revision?: number | undefined;
}

/** On standard error. */
export interface ErrorLine {
  readonly at: SimTime;
  readonly err: string;
}

/** A hint from the page, in the language in use when the run was saved. */
export interface HintLine {
  readonly at: SimTime;
  readonly hint: string;
}

/** A command that has not exited, such as a watch. */
export interface SavedRunningCommand {
  /** As typed. */
  readonly line: string;
  /** Journal numbers of the calls that it is waiting for. */
  readonly calls: readonly number[];
}

/** A text in one language, or in English and Chinese. */
export type MarkText = string | { readonly en: string; readonly zh: string };

export type Mark = Caption | Question;

/** The subjects of annotations: members and regions of the page. */
export const TOPICS = [
  ...(['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8', 'n9'] as const),
  ...(['stage', 'log', 'needed', 'console', 'timeline'] as const),
  ...(['keys', 'watches', 'leases', 'memberLog', 'store'] as const),
] as const;
export type Topic = (typeof TOPICS)[number];

/** A moment at which playback pauses, and what the page shows there. */
export interface MarkStop {
  readonly at: SimTime;
  readonly of?: Topic | undefined;
  readonly show?: ShownView | undefined;
  /** All that is drawn at this stop; by default `DEFAULT_PARTS`. Earlier stops have no effect. */
  readonly draw?: readonly PicturePart[] | undefined;
}

export interface ButtonStop extends MarkStop {
  /** The label of the primary button. It names the first actions of the journal after this stop. */
  readonly button?: MarkText | undefined;
}

export interface Caption extends ButtonStop {
  readonly type: 'caption';
  readonly text: MarkText;
  /** Identifies the caption when its lesson is edited. */
  readonly id?: string | undefined;
}

/** The user's answer does not affect the run. */
export interface Question extends MarkStop {
  readonly type: 'question';
  readonly text: MarkText;
  /** Identifies the question when its lesson is edited. */
  readonly id?: string | undefined;
  /** Two or more; at least one is correct. */
  readonly answers: readonly QuestionOption[];
  /**
   * The stop that explains the answers. Captions may come before it, but no other question. With neither `of` nor `show`, it keeps
   * the question's subject. Without a reveal, the answers are explained at the next mark.
   */
  readonly reveal?: ButtonStop | undefined;
}

export interface QuestionOption {
  readonly text: MarkText;
  readonly isRight: boolean;
  /** Explains why the answer is right or wrong. */
  readonly why: MarkText;
}

export interface MomentDigest {
  readonly at: SimTime;
  /** Computed by `resultDigest`. */
  readonly digest: string;
}

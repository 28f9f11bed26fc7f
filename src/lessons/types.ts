/** Types of lessons and scenes. Their texts are in English and Chinese. */
import type { BilingualText, SavedRun } from '../runs/index.ts';
import type { Challenge } from './challenges/challenge.ts';

export type { BilingualText, Challenge };

/** A lesson's catalog entry. */
export interface LessonSummary {
  /** For example `L01`. */
  readonly id: string;
  /** Counted from 1. */
  readonly chapter: number;
  /** Duration in class, including a show of hands for each question. */
  readonly minutes: number;
  readonly title: BilingualText;
}

export interface Lesson extends LessonSummary {
  /** A hint about where to look, shown from the start. It must not give an answer away. */
  readonly look?: BilingualText;
  /** For the ending: what the user now knows, and things to try on the last scene's cluster. */
  readonly summary?: BilingualText;
  readonly try?: readonly LessonTask[];
  /** Played in order. Each is a separate run with marks, played from its `place` to its `end`. */
  readonly scenes: readonly SavedRun[];
  /** Only the introduction has none. */
  readonly challenge?: Challenge;
}

/** The catalog entry of an incident drill: a broken cluster to diagnose and repair. */
export interface DrillSummary {
  readonly id: string;
  readonly minutes: number;
  readonly title: BilingualText;
}

export interface Drill extends DrillSummary {
  /** The incident report. */
  readonly story: BilingualText;
  readonly challenge: Challenge;
}

/** The prepared run that shows what an unsafe switch breaks. */
export interface LabRun {
  readonly title: BilingualText;
  readonly run: SavedRun;
}

/** The catalog entry of a scene: a prepared cluster state. */
export interface SceneSummary {
  /** For example `twoLeaders`. */
  readonly id: string;
  readonly title: BilingualText;
  /** One sentence: what to try. */
  readonly text: BilingualText;
  /** Playback pauses when the first of these conditions holds, and shows its text as a caption. */
  readonly endings?: Challenge['missed'];
}

/** Everything that is built in, in catalog order. */
export interface Catalog {
  readonly lessons: readonly LessonSummary[];
  readonly drills: readonly DrillSummary[];
  readonly scenes: readonly SceneSummary[];
}

export interface LessonTask extends BilingualText {
  /** The condition that ticks it off. */
  readonly done?: string;
}

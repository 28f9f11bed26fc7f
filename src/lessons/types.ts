/** Types of lessons, challenges and scenes. Their texts are in English and Chinese. */
import type { SavedRun } from '../runs/index.ts';

export interface BilingualText {
  readonly en: string;
  readonly zh: string;
}

/** A lesson's menu entry. */
export interface LessonHead {
  /** For example `L01`. */
  readonly id: string;
  /** Duration in class, including a show of hands for each question. */
  readonly minutes: number;
  readonly title: BilingualText;
}

export interface Lesson extends LessonHead {
  /** A hint about where to look, shown from the start. It must not give an answer away. */
  readonly look?: BilingualText;
  /** Played in order. Each is a separate run with marks, played from its `place` to its `end`. */
  readonly scenes: readonly SavedRun[];
  readonly challenge: Challenge;
}

/** A task that the user solves on their own after a lesson. */
export interface Challenge {
  readonly text: BilingualText;
  /** Shown when the goal is reached. */
  readonly why?: BilingualText;
  /** The starting state, with all controls enabled. */
  readonly run: SavedRun;
  /** A condition for `isReached`. Omitted for a question that is only to be thought about. */
  readonly goal?: string;
  /** Feedback for failed attempts: the first entry whose condition holds is shown. */
  readonly missed?: readonly Miss[];
}

export interface Miss {
  readonly when: string;
  readonly text: BilingualText;
}

/** The prepared run that shows what an unsafe switch breaks. */
export interface LabRun {
  readonly title: BilingualText;
  readonly run: SavedRun;
}

/** The menu entry of a scene: a prepared cluster state. */
export interface SceneHead {
  /** For example `twoLeaders`. */
  readonly id: string;
  readonly title: BilingualText;
  /** One sentence: what to try. */
  readonly text: BilingualText;
}

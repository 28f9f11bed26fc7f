/** Types of lessons, challenges and scenes. Their texts are in English and Chinese. */
import type { KeptRun } from '../runs/index.ts';

export interface Both {
  readonly en: string;
  readonly zh: string;
}

/** A lesson's menu entry. */
export interface LessonHead {
  /** For example `L01`. */
  readonly id: string;
  /** Duration in class, including a show of hands for each question. */
  readonly minutes: number;
  readonly title: Both;
}

export interface Lesson extends LessonHead {
  /** A hint about where to look, shown from the start. It must not give an answer away. */
  readonly look?: Both;
  /** Played in order. Each is a separate run with marks, played from its `place` to its `end`. */
  readonly scenes: readonly KeptRun[];
  readonly challenge: Challenge;
}

/** A task that the user solves on their own after a lesson. */
export interface Challenge {
  readonly text: Both;
  /** Shown when the goal is reached. */
  readonly why?: Both;
  /** The starting state, with all controls enabled. */
  readonly run: KeptRun;
  /** A condition for `isReached`. Omitted for a question that is only to be thought about. */
  readonly goal?: string;
  /** Feedback for failed attempts: the first entry whose condition holds is shown. */
  readonly missed?: readonly Miss[];
}

export interface Miss {
  readonly when: string;
  readonly text: Both;
}

/** The menu entry of a scene: a prepared cluster state. */
export interface SceneHead {
  /** For example `twoLeaders`. */
  readonly id: string;
  readonly title: Both;
  /** One sentence: what to try. */
  readonly text: Both;
}

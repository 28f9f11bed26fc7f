/** The activity: what the user is doing with the run on the page. It is plain JSON data, which autosave stores with the run. */
import type { EventRef } from '../../../view/index.ts';

export type Activity =
  /** The user's own run: a new cluster, a file, a link or a saved run. */
  | { readonly type: 'free' }
  /** One of the page's examples: a scene, a drill or a run of the lab. `task` is the id of a scene with a task. */
  | { readonly type: 'scene'; readonly task?: string | undefined; readonly isTaskHidden?: boolean }
  | LessonActivity
  /** `row` is one of `TutorialRow.ids`. `isOwnCluster`: the user has replaced the row's cluster, for example with `./etcd`. */
  | { readonly type: 'tutorial'; readonly row: number; readonly isOwnCluster?: boolean }
  /** A challenge of the open assignment, or the run of a lesson that has been closed. */
  | { readonly type: 'guided' }
  | PracticeActivity
  | MysteryActivity
  /** A student's attempt at the assignment's item of index `item`. `submission` is a hash, so that the answers are not stored. */
  | { readonly type: 'grading'; readonly submission: string; readonly item: number };

/** The run of a practice exercise, which asks about this member's decision at this event. */
export interface PracticeActivity {
  readonly type: 'practice';
  readonly member: number;
  readonly event: EventRef;
}

/** *Find the bug*. `number` counts from 1. */
export interface MysteryActivity {
  readonly type: 'mystery';
  readonly number: number;
  readonly status: 'open' | 'solved' | 'givenUp';
}

export interface LessonActivity {
  readonly type: 'lesson';
  /**
   * 'step': a step's text is shown. 'between': the playhead is between steps. 'branch': the run is a branch of the lesson's.
   * 'challenge': the user is working on the lesson's challenge.
   */
  readonly where: 'step' | 'between' | 'branch' | 'challenge';
  /** Missing in records of release 0.4.0 and earlier, until the lesson has resumed. */
  readonly position?: LessonPlace;
}

export interface LessonPlace {
  readonly id: string;
  /** Index of the step. */
  readonly step: number;
  /** Pairs of step index and answer index. */
  readonly chosen: readonly (readonly [number, number])[];
  /** Of the ending's tasks. Omitted: none. */
  readonly doneTaskCount?: number;
  /** The step of the question that the user has gone back to from the ending. */
  readonly reviewed?: number;
  /** The `RunInfo.id` of the article companion's run, if the lesson was opened from there. Leaving the lesson returns to it. */
  readonly openedFrom?: string;
  readonly isTakenOver?: boolean;
  readonly isAutoplay?: boolean;
  /** The version that the indexes refer to. Earlier releases did not store it. */
  readonly version?: LessonVersion | undefined;
}

export interface LessonVersion {
  /** Of a built-in lesson's scenes, and of the whole of a teacher's lesson. */
  readonly digest: string;
  /** The step index of each question. */
  readonly questions: readonly number[];
  /** Identifies each question across edits, which may add, drop and reorder them. */
  readonly questionKeys?: readonly string[];
}

/** The `LessonPlace.id` of a lesson that is played from a run's own notes. */
export const FILE_LESSON_ID = 'file';

export const FREE: Activity = { type: 'free' };
export const SCENE: Activity = { type: 'scene' };
export const GUIDED_RUN: Activity = { type: 'guided' };

/** Decides how a replaced run is kept (session/recentRuns/retentionPolicy.ts). The values are stored. */
export type RunOrigin = 'own' | 'scene' | 'guided';

const ORIGINS: Readonly<Record<Activity['type'], RunOrigin>> = {
  free: 'own',
  scene: 'scene',
  lesson: 'guided',
  tutorial: 'guided',
  guided: 'guided',
  practice: 'scene',
  mystery: 'scene',
  grading: 'scene',
};

export function originOf(activity: Activity): RunOrigin {
  return activity.type === 'tutorial' && activity.isOwnCluster ? 'own' : ORIGINS[activity.type];
}

export function tutorialRowOf(activity: Activity): number | undefined {
  return activity.type === 'tutorial' ? activity.row : undefined;
}

/** The activity of a cluster that a row of the tutorial may have asked the user to start. */
export function tutorialOrFree(activity: Activity): Activity {
  const row = tutorialRowOf(activity);
  return row === undefined ? FREE : { type: 'tutorial', row, isOwnCluster: true };
}

/** Whether actions start a branch even at the live edge. */
export function isReadOnly(activity: Activity): boolean {
  return activity.type === 'lesson' && (activity.where === 'step' || activity.where === 'between');
}

/** Whether a lesson or a scene asks the user to do something, for which the slow clock leaves time. */
export function hasTask(activity: Activity): boolean {
  return activity.type === 'lesson' || (activity.type === 'scene' && activity.task !== undefined && activity.isTaskHidden !== true);
}

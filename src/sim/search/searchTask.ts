/** The task of a search worker: a batch of tries, or the shrinking of one. Tasks and reports are plain data. */

import type { ClusterPreset } from '../run/clusterKind.ts';
import type { SimTime } from '../run/scenario.ts';
import { needsPaperCluster, type UnsafeSwitch } from '../run/unsafeSwitches.ts';
import { type Counterexample, counterexampleOf } from './counterexample.ts';
import { executeSchedule } from './execute.ts';
import { drawPaperSchedule } from './paperSchedule.ts';
import { drawSchedule } from './schedule.ts';
import { shrink } from './shrink.ts';

export interface SearchOptions {
  readonly unsafe: readonly UnsafeSwitch[];
  readonly seed: number;
  /** The kind of cluster, which has its own stream of schedules. Omitted: the paper's if a switch needs it. */
  readonly preset?: ClusterPreset | undefined;
}

/** A try is a function of the options and its number. */
export type SearchTask = SearchOptions &
  (
    | { readonly type: 'batch'; readonly first: number; readonly count: number }
    | { readonly type: 'shrink'; readonly found: number }
  );

/** The try that ended a batch, with its counterexample before shrinking. */
export interface SearchHit {
  readonly found: number;
  readonly counterexample: Counterexample;
}

export type SearchReport =
  | { readonly type: 'batch'; readonly tries: number; readonly duration: SimTime; readonly find: SearchHit | undefined }
  | { readonly type: 'shrinking' | 'shrunk'; readonly counterexample: Counterexample };

export function runSearchTask(task: SearchTask, onProgress: (report: SearchReport) => void): SearchReport {
  const draw = task.preset === 'paper' || needsPaperCluster(task.unsafe) ? drawPaperSchedule : drawSchedule;
  const scheduleOf = (tryNumber: number) => draw(task.seed, tryNumber, task.unsafe);
  if (task.type === 'shrink') {
    const counterexample = shrink(scheduleOf(task.found), (best) => onProgress({ type: 'shrinking', counterexample: best }));
    return { type: 'shrunk', counterexample };
  }
  let tries = 0;
  let duration = 0;
  let find: SearchHit | undefined;
  for (; tries < task.count && find === undefined; tries++) {
    const execution = executeSchedule(scheduleOf(task.first + tries));
    duration += execution.duration;
    const counterexample = counterexampleOf(execution);
    if (counterexample !== undefined) find = { found: task.first + tries, counterexample };
  }
  return { type: 'batch', tries, duration, find };
}

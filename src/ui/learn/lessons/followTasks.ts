/** Ticks off the current task of a cluster that was handed over, once its condition holds. */
import { compileGoal, environmentOf, holds } from '../../../lessons/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { Scheduler } from '../../core/rendering/frameScheduler.ts';
import { isHandedOver, type LessonState } from './player/lessonState.ts';
import type { Dispatch } from './player/performEffect.ts';
import type { LessonStore } from './player/playerState.ts';

export function followTasks(scheduler: Scheduler, store: LessonStore, dispatch: Dispatch): void {
  scheduler.register((run) => isTaskDone(store.getState().current, run) && dispatch({ type: 'taskDone' }), 'publish');
}

export function isTaskDone(current: LessonState | undefined, run: Run): boolean {
  const condition = current && isHandedOver(current) ? current.lesson.try?.[current.doneTaskCount]?.done : undefined;
  const { phase, atLive } = run.state();
  if (condition === undefined || phase !== 'ready' || !atLive) return false;
  const compiled = compileGoal(condition);
  return compiled.ok && holds(compiled.value, environmentOf({ frame: run.frame(), journal: run.journal() }));
}

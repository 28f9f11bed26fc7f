/** Opens each activity in its view, Simple or Detailed. Only the switch changes the user's setting. */
import type { ViewMode } from '../drawn/drawnParts.ts';
import type { PageStateStore } from './pageState.ts';
import { isContinuation, type RunStore, type Runs } from './runs.ts';
import type { SettingsStore } from './settings.ts';

const PAPER_SCENES = ['firstElection', 'figure7', 'figure8'];

/** Undefined: the user's view. */
function viewModeOf({ run, activity }: Runs): ViewMode | undefined {
  const { challenge } = run.state().annotations;
  if (activity.type === 'grading') return 'detailed';
  if (challenge !== undefined) return challenge.draw === undefined ? 'detailed' : 'simple';
  if (activity.type === 'lesson') return activity.where === 'branch' ? 'simple' : undefined;
  if (run.scenario.unsafe !== undefined) return 'detailed';
  if (activity.type === 'scene') return PAPER_SCENES.includes(activity.task ?? '') ? 'detailed' : undefined;
  return activity.type === 'free' || activity.type === 'guided' ? undefined : 'detailed';
}

export function followViewMode(runs: RunStore, pageState: PageStateStore, settings: SettingsStore): void {
  function update(now: Runs, before?: Runs): void {
    const own = viewModeOf(now);
    // The user may have pressed the switch. A cluster that outlasts its activity keeps its view.
    const keepsView = before !== undefined && isContinuation(now, before) && (own === undefined || own === viewModeOf(before));
    const { linkedViewMode, viewMode } = settings.getState();
    pageState.getState().setPicture({
      challengeParts: now.run.state().annotations.challenge?.draw,
      ...(!keepsView && { viewMode: own ?? linkedViewMode ?? viewMode }),
    });
  }
  runs.subscribe((_, before) => update(runs.getState(), before));
  update(runs.getState());
}

/** Filters the current run's switches for display: *Find the bug* hides them. */
import { useActivity } from './hooks.ts';
import { shownSwitches } from './stores/activity.ts';

export function useShownSwitches<Name>(names: readonly Name[] | undefined): readonly Name[] {
  const activity = useActivity((current) => current);
  return shownSwitches(activity, names);
}

/** Keeps a group of controls from a new user until it is used, by whatever means: its button, a shortcut, a menu or a lesson. */
import { useEffect } from 'react';
import { useSettings } from './hooks.ts';
import type { ControlGroup } from './stores/settings.ts';

/** @param isInUse something that the group controls is open or active, which shows the group from now on */
export function useIsUsed(group: ControlGroup, isInUse = false): boolean {
  const markUsed = useSettings((settings) => settings.markUsed);
  useEffect(() => {
    if (isInUse) markUsed(group);
  }, [group, isInUse, markUsed]);
  return useSettings((settings) => !settings.unusedControls.includes(group)) || isInUse;
}

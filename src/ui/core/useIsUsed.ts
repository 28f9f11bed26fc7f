/** Keeps a group of controls from a new user until it is used, by whatever means: its button, a shortcut, a menu or a lesson. */
import { type MouseEventHandler, useEffect } from 'react';
import { flushSync } from 'react-dom';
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

/** The click handler of the button that stands in for a group. The group replaces it, and its first button takes the focus. */
export function useShowControls(group: ControlGroup): MouseEventHandler {
  const markUsed = useSettings((settings) => settings.markUsed);
  return ({ currentTarget: { parentElement } }) => {
    flushSync(() => markUsed(group));
    parentElement?.querySelector('button')?.focus();
  };
}

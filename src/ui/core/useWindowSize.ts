/** A hook for the layouts and popups that depend on the window's size. */
import { useSyncExternalStore } from 'react';
import { measureWindow, onWindowChange, type WindowSize } from './theme/windowSize.ts';

/** Renders again when the answer changes. */
export function useWindowSize(test: (size: WindowSize) => boolean): boolean {
  return useSyncExternalStore(onWindowChange, () => test(measureWindow()));
}

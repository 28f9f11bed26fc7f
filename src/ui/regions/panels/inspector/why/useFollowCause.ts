/** The hook for links that move the playhead. */
import { useApp } from '../../../../core/appContext.tsx';
import type { Selectable } from '../../../../core/stores/selection.ts';
import { followCause, keepFocusInPanel } from './backStack.ts';

/** Returns a callback that pauses at `time` if one is given, inspects `item`, and lets `WhyBack` return. */
export function useFollowCause(): (item: Selectable, time?: number) => void {
  const app = useApp();
  return (item, time) => {
    keepFocusInPanel(document.activeElement);
    followCause(app, item, time);
  };
}

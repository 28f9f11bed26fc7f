/** The Back button: restores the playhead and selection from before the last link to a cause was followed. */

import { type ReactNode, useEffect, useRef, useSyncExternalStore } from 'react';
import { IconButton } from '../../../../components/Button.tsx';
import { useApp } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useRun } from '../../../../core/hooks.ts';
import { keptStateOf } from '../../../../core/keptState.ts';
import { useShortcut } from '../../../../core/keyboard/keyboardShortcuts.ts';
import { backStackOf, goBack, keepFocusInPanel } from '../parts/backStack.ts';
import { useWhyTexts } from './useWhyTexts.ts';

/** Renders nothing until a link has been followed. */
export function WhyBack(): ReactNode {
  const app = useApp();
  const { labels } = useWhyTexts();
  const kept = keptStateOf(app);
  const stack = backStackOf(useRun(), kept.restoredOr('inspector.backStack', []));
  useEffect(() => kept.keep('inspector.backStack', stack.getState), [kept, stack]);
  const places = useSyncExternalStore(stack.subscribe, stack.getState, stack.getState);
  const place = places.at(-1);
  const button = useRef<HTMLButtonElement>(null);
  const back = () => {
    if (places.length === 1 && document.activeElement === button.current) keepFocusInPanel(button.current);
    goBack(app);
  };
  useShortcut('backFromCause', back, place !== undefined);
  if (place === undefined) return null;
  return (
    <IconButton
      icon="previous"
      kind="quiet"
      label={labels.back}
      ref={button}
      title={labels.backTo(formatClock(place.time))}
      aria-keyshortcuts="Backspace"
      onClick={back}
    />
  );
}

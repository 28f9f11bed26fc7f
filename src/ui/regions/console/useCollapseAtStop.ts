/** Collapses the console when the student returns to a stop that does not draw it. */
import { useLayoutEffect } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { useDrawn } from '../../core/drawn/drawnContext.ts';
import type { ConsoleStore } from '../../core/stores/consoles.ts';

export function useCollapseAtStop(store: ConsoleStore): void {
  const { pageState, runs } = useApp();
  const { prompt } = useDrawn();
  useLayoutEffect(() => {
    const isInLesson = runs.getState().activity.type === 'lesson';
    if (isInLesson && !prompt && pageState.getState().subject?.region !== 'console') store.getState().setOpen(false);
  }, [pageState, runs, store, prompt]);
}

/** Connects a diagram's element to its controller: the size, the pointer, the keys, and repainting when the selection changes. */
import { type KeyboardEvent, useEffect, useRef } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { isViewInColumn } from '../../core/views/subject.ts';
import type { Size } from './diagramCanvas.ts';
import { attachGestures, type GestureTarget, handleKey } from './gestures.ts';

/** @param describe the tooltip of an item; it must keep its identity */
export function useDiagramSurface<Item>(
  view: 'sequence' | 'history',
  controller: GestureTarget<Item>,
  describe: (item: Item | undefined) => string,
) {
  const { showDetails, scheduler, selection } = useApp();
  const surface = useRef<HTMLDivElement>(null);
  const size = useRef<Size>({ width: 0, height: 0 });
  // The inspector would replace a diagram that fills the window, so there a click only selects.
  const fillsWindow = useArrangement((shown) => shown.isPhone || shown.maximized === 'dock');
  const isSubject = useArrangement((shown) =>
    shown.isPhone
      ? shown.inlineView === view && shown.phoneTab === 'stage'
      : shown.desktop.column === 'view' && isViewInColumn(view, shown.subject),
  );

  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) size.current = entry.contentRect;
      scheduler.invalidate();
    });
    if (surface.current !== null) observer.observe(surface.current);
    const unsubscribe = selection.subscribe(({ selected }, before) => selected !== before.selected && scheduler.invalidate());
    return () => {
      observer.disconnect();
      unsubscribe();
    };
  }, [scheduler, selection]);

  useEffect(() => {
    const element = surface.current;
    if (element === null) return;
    return attachGestures(element, controller, {
      onClick: () => fillsWindow || showDetails(),
      onHover: (item) => element.setAttribute('title', describe(item)),
    });
  }, [showDetails, controller, describe, fillsWindow]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (handleKey(controller, event.key, event.shiftKey, showDetails)) event.preventDefault();
  }

  const rootAttributes = { 'data-fills-window': fillsWindow || undefined, 'data-is-subject': isSubject || undefined };
  return { surface, size, fillsWindow, rootAttributes, onKeyDown };
}

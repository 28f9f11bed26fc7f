/** Connects a diagram's element to its controller: the size, the pointer, the keys, and repainting when the selection changes. */
import { type KeyboardEvent, useEffect, useRef } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { useCanvasSize } from '../../core/size/useCanvasSize.ts';
import { attachGestures, type GestureTarget, handleKey } from './gestures.ts';

/** @param describe the tooltip of an item; it must keep its identity */
export function useDiagramSurface<Item>(
  view: 'sequence' | 'history',
  controller: GestureTarget<Item>,
  describe: (item: Item | undefined) => string,
) {
  const { showDetails, scheduler, selection } = useApp();
  const surface = useRef<HTMLDivElement>(null);
  const size = useCanvasSize(surface);
  // Where the inspector would replace the diagram, a click only selects, and a caption describes the selection.
  const hasCaption = useArrangement((shown) => shown.isPhone || shown.maximized === 'view' || shown.desktop.isLowForPanel);
  const isSubject = useArrangement((shown) =>
    shown.isPhone
      ? shown.inlineView === view && shown.phoneTab === 'stage'
      : shown.subject?.region === view && !shown.drawn.quickActions,
  );

  useEffect(
    () => selection.subscribe(({ selected }, before) => selected !== before.selected && scheduler.invalidate()),
    [scheduler, selection],
  );

  useEffect(() => {
    const element = surface.current;
    if (element === null) return;
    return attachGestures(element, controller, {
      onClick: () => hasCaption || showDetails(),
      onHover: (item) => element.setAttribute('title', describe(item)),
    });
  }, [showDetails, controller, describe, hasCaption]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (handleKey(controller, event.key, event.shiftKey, showDetails)) event.preventDefault();
  }

  const rootAttributes = { 'data-is-subject': isSubject || undefined };
  return { surface, size, hasCaption, rootAttributes, onKeyDown };
}

/**
 * A resize handle for a region, moved by dragging or arrow keys; a double click or Enter restores the default size. During a drag
 * the size is only a CSS property on the root; on release it is saved in the settings.
 */
import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import { useApp, useMessages } from '../core/appContext.tsx';
import { useSettings } from '../core/hooks.ts';
import { startDrag } from '../core/pointer/drag.ts';
import { observeSizes } from '../core/rendering/observeSizes.ts';
import type { ResizableRegion } from '../core/stores/settings.ts';
import { applyRegionSize, applyRegionSizes } from '../core/theme/applyTheme.ts';
import styles from './ResizeHandle.module.css';

/** px per arrow key, without and with Shift. */
const STEP = 16;
const LARGE_STEP = 64;
/** Minimum sizes, px at scale 1. The saved sizes are CSS px. */
const MIN_SIZE: Readonly<Record<ResizableRegion, number>> = { column: 320, panels: 360, console: 150 };

interface ResizeHandleProps {
  /** The region to resize, which must be the handle's parent. */
  readonly region: ResizableRegion;
  readonly side: 'left' | 'top';
}

export function ResizeHandle({ region, side }: ResizeHandleProps) {
  const messages = useMessages().chrome;
  const { settings, tokens } = useApp();
  const minSize = Math.round(MIN_SIZE[region] * tokens.scale());
  const handle = useRef<HTMLHRElement>(null);
  const [size, setSize] = useState(minSize);
  const [layoutSize, setLayoutSize] = useState(0);

  useEffect(() => {
    const parent = handle.current?.parentElement;
    const layout = parent?.closest('main');
    if (parent == null || layout == null) return;
    return observeSizes([parent, layout], () => {
      setSize(Math.round(extent(parent, side)));
      setLayoutSize(extent(layout, side));
    });
  }, [side]);

  /** Saves a size, clamped to what the layout allows. */
  const commitSize = (requested: number | undefined) => {
    applyRegionSize(document.documentElement, region, requested);
    const parent = handle.current?.parentElement;
    const clamped = requested === undefined || parent == null ? requested : Math.min(requested, Math.round(extent(parent, side)));
    settings.getState().resize(region, clamped === undefined ? undefined : Math.max(minSize, clamped));
  };
  const onPointerDown = ({ currentTarget, nativeEvent: press }: PointerEvent<HTMLElement>) => {
    const axis = side === 'left' ? 'clientX' : 'clientY';
    const sizeAt = (event: MouseEvent) => Math.max(minSize, Math.round(size + press[axis] - event[axis]));
    const restore = () => applyRegionSize(document.documentElement, region, settings.getState().sizes[region]);
    startDrag(currentTarget, press, {
      tolerance: 0,
      onStart() {
        press.preventDefault(); // prevents text selection
        currentTarget.focus({ preventScroll: true });
      },
      onMove: (event) => applyRegionSize(document.documentElement, region, sizeAt(event)),
      onDrop: (event) => (sizeAt(event) === size ? restore() : commitSize(sizeAt(event))),
      onCancel: restore,
    });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.shiftKey ? LARGE_STEP : STEP;
    const [growKey, shrinkKey] = side === 'left' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    const requested = { [growKey]: size + step, [shrinkKey]: size - step, Home: minSize, End: Number.MAX_SAFE_INTEGER }[event.key];
    if (event.key === 'Enter') commitSize(undefined);
    else if (requested !== undefined) commitSize(Math.max(minSize, requested));
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <hr
      ref={handle}
      className={styles.edge}
      tabIndex={0}
      data-side={side}
      data-edge={region}
      data-control
      data-arrows="own"
      aria-orientation={side === 'left' ? 'vertical' : 'horizontal'}
      aria-label={messages.splitters[region]}
      aria-valuenow={size}
      aria-valuemin={minSize}
      aria-valuemax={Math.max(size, Math.round(side === 'left' ? layoutSize / 2 : layoutSize - 250))}
      title={messages.splitterTitle}
      onPointerDown={onPointerDown}
      onDoubleClick={() => commitSize(undefined)}
      onKeyDown={onKeyDown}
    />
  );
}

/** Applies the saved region sizes to the root element. */
export function useApplyRegionSizes(): void {
  const sizes = useSettings((state) => state.sizes);
  useEffect(() => applyRegionSizes(document.documentElement, sizes), [sizes]);
}

function extent(element: Element, side: 'left' | 'top'): number {
  const { width, height } = element.getBoundingClientRect();
  return side === 'left' ? width : height;
}

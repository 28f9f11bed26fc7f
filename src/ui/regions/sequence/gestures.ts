/** Pointer and keyboard input of a diagram with lanes and a time axis: click, drag, pinch, wheel and keys. */

import { startDrag } from '../../core/pointer/drag.ts';
import type { Scrub } from '../../core/run/movePlayhead.ts';
import type { DiagramBox, DiagramPoint } from './layout/primitives.ts';

/** The controller of a diagram whose selectable items are `Item`s. */
export interface GestureTarget<Item> {
  /** The area of the lanes in the latest paint. */
  plot(): DiagramBox | undefined;
  /** A fixed diagram has no axis to scrub on, and leaves the wheel to the page. */
  isFixed?(): boolean;
  timeAt(x: number): number;
  itemAt(point: DiagramPoint, reach: number): Item | undefined;
  /** When the selected item happened or began. */
  selectedTime(): number | undefined;
  select(item: Item | undefined): void;
  /** Selects the next or the previous item in time. */
  selectAdjacent(direction: 1 | -1): void;
  /** Selects the item that is nearest in time on a lower (1) or higher (-1) lane. */
  selectAcross(direction: 1 | -1): void;
  /** @param x the position that stays in place. Default: the selected item, the playhead, or the middle. */
  zoom(factor: number, x?: number): void;
  /** @param fraction of the width; positive towards later times */
  pan(fraction: number): void;
  showAll(): void;
  /** Follows what happens at the playhead again. */
  showLatest(): void;
  /** Also stops following the playhead, so that the axis stays under the pointer. */
  seek(time: number): void;
  /** If the scrub is cancelled, the diagram follows the playhead as it did before. */
  createScrub(): Scrub;
}

interface GestureListeners<Item> {
  /** An item was clicked or tapped. It is selected already. */
  onClick(): void;
  onHover(item: Item | undefined): void;
}

/** Hit radius for mouse and touch, px. It is also how far a pointer may move during a click. */
const MOUSE_REACH = 6;
const TOUCH_REACH = 16;
export const ZOOM_STEP = 2;
const KEY_PAN_FRACTION = 0.25;
/** The px of a wheel's step, by `WheelEvent.deltaMode`. */
const WHEEL_UNITS = [1, 16, 400];

/** @returns a function that removes the listeners */
export function attachGestures<Item>(
  element: HTMLElement,
  controller: GestureTarget<Item>,
  listeners: GestureListeners<Item>,
): () => void {
  const plot = () => controller.plot() ?? { x: 0, y: 0, width: 1, height: 1 };
  const pointOf = ({ clientX, clientY }: MouseEvent): DiagramPoint => {
    const { left, top } = element.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };
  const isOnAxis = ({ y }: DiagramPoint) => y < plot().y && !controller.isFixed?.();

  function onDown(press: PointerEvent): void {
    const start = pointOf(press);
    const reach = press.pointerType === 'touch' ? TOUCH_REACH : MOUSE_REACH;
    // A press on the axis scrubs, until it becomes a pinch.
    let scrub = isOnAxis(start) ? controller.createScrub() : undefined;
    function cancelScrub(): void {
      scrub?.cancel();
      scrub = undefined;
    }
    startDrag(element, press, {
      tolerance: scrub === undefined ? reach : 0,
      allowsPinch: true,
      onStart: () => scrub && controller.seek(controller.timeAt(start.x)),
      onMove(event, before, other) {
        if (other !== undefined) cancelScrub();
        if (scrub !== undefined) scrub.moveTo(controller.timeAt(start.x + event.clientX - press.clientX));
        else if (other === undefined) controller.pan((before.clientX - event.clientX) / plot().width);
        else pinch(pointOf(before), pointOf(event), pointOf(other));
      },
      onDrop: () => scrub?.drop(),
      onCancel: cancelScrub,
      onTap() {
        if (scrub !== undefined) return;
        const clicked = controller.itemAt(start, reach);
        controller.select(clicked);
        if (clicked !== undefined) listeners.onClick();
      },
    });
  }

  function pinch(from: DiagramPoint, to: DiagramPoint, other: DiagramPoint): void {
    const distanceOf = ({ x, y }: DiagramPoint) => Math.max(TOUCH_REACH, Math.hypot(x - other.x, y - other.y));
    controller.pan((from.x - to.x) / 2 / plot().width);
    controller.zoom(distanceOf(from) / distanceOf(to), (to.x + other.x) / 2);
  }

  function onHover(event: PointerEvent): void {
    if (event.buttons !== 0) return;
    const point = pointOf(event);
    const hovered = isOnAxis(point) ? undefined : controller.itemAt(point, MOUSE_REACH);
    element.dataset.over = isOnAxis(point) ? 'axis' : hovered === undefined ? 'plot' : 'item';
    listeners.onHover(hovered);
  }

  function onWheel(event: WheelEvent): void {
    if (controller.isFixed?.()) return;
    event.preventDefault();
    const { deltaX, deltaY, deltaMode, shiftKey, ctrlKey } = event;
    const unit = WHEEL_UNITS[deltaMode] ?? 1;
    // A touchpad reports a pinch as small steps with Ctrl.
    const speed = ctrlKey && Math.abs(deltaY) < 50 ? 0.012 : 0.003;
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) controller.pan(((deltaX || deltaY) * unit) / plot().width);
    else controller.zoom(Math.exp(deltaY * unit * speed), pointOf(event).x);
  }

  const abort = new AbortController();
  const { signal } = abort;
  element.addEventListener('pointerdown', onDown, { signal });
  element.addEventListener('pointermove', onHover, { signal });
  element.addEventListener('dblclick', (event) => controller.zoom(ZOOM_STEP ** -2, pointOf(event).x), { signal });
  element.addEventListener('wheel', onWheel, { signal, passive: false });
  return () => abort.abort();
}

/** @returns whether the diagram uses the key */
export function handleKey<Item>(controller: GestureTarget<Item>, key: string, shiftKey: boolean, inspect: () => void): boolean {
  const direction = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1;
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowRight':
      if (shiftKey) controller.pan(direction * KEY_PAN_FRACTION);
      else controller.selectAdjacent(direction);
      return true;
    case 'ArrowUp':
    case 'ArrowDown':
      controller.selectAcross(direction);
      return true;
    case '+':
    case '=':
    case '-':
      controller.zoom(key === '-' ? ZOOM_STEP : 1 / ZOOM_STEP);
      return true;
    case 'Home':
      controller.showAll();
      return true;
    case 'End':
      controller.showLatest();
      return true;
    case 'Enter': {
      const time = controller.selectedTime();
      if (time === undefined) return false;
      if (shiftKey) controller.seek(time);
      else inspect();
      return true;
    }
    default:
      return false;
  }
}

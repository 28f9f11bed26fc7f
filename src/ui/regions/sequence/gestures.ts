/** Pointer and keyboard input of a diagram with lanes and a time axis: click, drag, pinch, wheel and keys. */
import type { DiagramBox, DiagramPoint } from './layout/primitives.ts';

/** The controller of a diagram whose selectable items are `Item`s. */
export interface GestureTarget<Item> {
  /** The area of the lanes in the latest paint. */
  plot(): DiagramBox | undefined;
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
  seek(time: number): void;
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
  const pointers = new Map<number, DiagramPoint>();
  /** A press becomes a pan once the pointer has moved. A press on the axis scrubs. */
  let gesture: 'press' | 'pan' | 'scrub' | undefined;
  const plot = () => controller.plot() ?? { x: 0, y: 0, width: 1, height: 1 };
  const reachOf = ({ pointerType }: PointerEvent) => (pointerType === 'touch' ? TOUCH_REACH : MOUSE_REACH);
  const pointOf = ({ clientX, clientY }: MouseEvent): DiagramPoint => {
    const { left, top } = element.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  };

  function onDown(event: PointerEvent): void {
    if (event.button !== 0) return;
    const point = pointOf(event);
    element.setPointerCapture(event.pointerId);
    pointers.set(event.pointerId, point);
    gesture = pointers.size > 1 ? 'pan' : point.y < plot().y ? 'scrub' : 'press';
    if (gesture === 'scrub') controller.seek(controller.timeAt(point.x));
  }

  function onMove(event: PointerEvent): void {
    const point = pointOf(event);
    const before = pointers.get(event.pointerId);
    if (before === undefined) {
      const hovered = point.y < plot().y ? undefined : controller.itemAt(point, MOUSE_REACH);
      element.dataset.over = point.y < plot().y ? 'axis' : hovered === undefined ? 'plot' : 'item';
      listeners.onHover(hovered);
      return;
    }
    if (gesture === 'press' && Math.hypot(point.x - before.x, point.y - before.y) <= reachOf(event)) return;
    pointers.set(event.pointerId, point);
    if (gesture === 'scrub') {
      controller.seek(controller.timeAt(point.x));
      return;
    }
    gesture = 'pan';
    controller.pan((before.x - point.x) / pointers.size / plot().width);
    const other = [...pointers].find(([id]) => id !== event.pointerId)?.[1];
    if (other === undefined) return;
    const distanceOf = ({ x, y }: DiagramPoint) => Math.max(TOUCH_REACH, Math.hypot(x - other.x, y - other.y));
    controller.zoom(distanceOf(before) / distanceOf(point), (point.x + other.x) / 2);
  }

  function onUp(event: PointerEvent): void {
    const start = pointers.get(event.pointerId);
    pointers.delete(event.pointerId);
    if (start === undefined || gesture !== 'press' || event.type !== 'pointerup') return;
    const clicked = controller.itemAt(start, reachOf(event));
    controller.select(clicked);
    if (clicked !== undefined) listeners.onClick();
  }

  function onWheel(event: WheelEvent): void {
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
  element.addEventListener('pointermove', onMove, { signal });
  element.addEventListener('pointerup', onUp, { signal });
  element.addEventListener('pointercancel', onUp, { signal });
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

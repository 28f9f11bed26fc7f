/**
 * Follows the page's one drag. Esc, a cancelled pointer, lost capture or a second finger cancels it. A pen takes over from a
 * finger, and a touch during a pen's drag is ignored as a palm. No click follows a drag that has moved or was cancelled.
 */

/** How far a pointer may slip during a click, a finger's tap and a long press, px. */
const DEFAULT_TOLERANCE = 4;
export const TOUCH_TOLERANCE = 16;
const LONG_PRESS_TOLERANCE = 10;

export const LONG_PRESS_MS = 500;

/** Each drag ends with exactly one of `onTap`, `onDrop` and `onCancel`. */
export interface DragHandlers {
  /** A pointer that moves no more than this has tapped, px. */
  readonly tolerance?: number | undefined;
  /** A second finger on the element joins the drag instead of cancelling it. */
  readonly allowsPinch?: boolean;
  /** Not called if the press may not start a drag, so any effect of the press belongs here. */
  readonly onStart?: () => void;
  /**
   * @param before the same pointer's previous move, or its press
   * @param other the other finger of a pinch
   */
  readonly onMove: (event: PointerEvent, before: PointerEvent, other: PointerEvent | undefined) => void;
  /** The browser's click follows. */
  readonly onTap?: () => void;
  readonly onDrop?: (event: PointerEvent) => void;
  readonly onCancel?: () => void;
  /** If present, a pointer that rests cancels the drag and then calls this. */
  readonly onLongPress?: (() => void) | undefined;
}

interface Drag {
  readonly element: Element;
  readonly press: PointerEvent;
  readonly handlers: DragHandlers;
  /** The latest reported event of each pointer, by its id. */
  readonly pointers: Map<number, PointerEvent>;
  hasMoved: boolean;
  longPressTimer?: ReturnType<typeof setTimeout>;
}

let active: Drag | undefined;
/** The ids of the pointers that may do nothing more until they are pressed again. */
const ignored = new Set<number>();
/** Decided at each release, because not every browser says which pointer has clicked. */
let blocksClick = false;
/** Whether the key that was pressed last has cancelled a drag. */
let blocksKey = false;

/** Must be called before the shortcuts and the click guard add their listeners to `window`. */
export function listenForDrags(): void {
  window.addEventListener('pointerdown', onPointerDown, true);
  window.addEventListener('pointermove', onPointerMove, true);
  window.addEventListener('pointerup', onPointerUp, true);
  window.addEventListener('pointercancel', onPointerCancel, true);
  window.addEventListener('lostpointercapture', onLostCapture, true);
  window.addEventListener('keydown', onKeyDown, true);
  window.addEventListener('contextmenu', onContextMenu, true);
  // A tap's `mousedown` comes after its release, and would move the focus.
  for (const type of ['mousedown', 'click'] as const) window.addEventListener(type, onClick, true);
}

/** @param element captures the pointer once that has moved */
export function startDrag(element: Element, press: PointerEvent, handlers: DragHandlers): void {
  if (active !== undefined || press.button !== 0 || isSecondFinger(press)) return;
  active = { element, press, handlers, pointers: new Map([[press.pointerId, press]]), hasMoved: false };
  const { onStart, onLongPress } = handlers;
  if (onLongPress !== undefined) {
    active.longPressTimer = setTimeout(() => {
      cancel();
      onLongPress();
    }, LONG_PRESS_MS);
  }
  onStart?.();
}

function onPointerDown(event: PointerEvent): void {
  blocksClick = false;
  if (event.pointerType !== 'touch' || active === undefined) {
    cancel();
    ignored.delete(event.pointerId);
  } else if (joinsPinch(active, event)) {
    active.pointers.set(event.pointerId, event);
    active.hasMoved = true;
  } else {
    if (active.press.pointerType !== 'pen') cancel();
    ignored.add(event.pointerId);
    block(event);
  }
}

function onPointerMove(event: PointerEvent): void {
  const before = active?.pointers.get(event.pointerId);
  if (active === undefined || before === undefined) return;
  const { element, press, handlers, pointers } = active;
  // Without a button, the release went to something else, such as one of the browser's menus.
  if (event.buttons === 0 || !element.isConnected) {
    cancel();
    return;
  }
  const distance = Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY);
  if (distance > LONG_PRESS_TOLERANCE) clearTimeout(active.longPressTimer);
  if (!active.hasMoved && distance <= (handlers.tolerance ?? DEFAULT_TOLERANCE)) return;
  active.hasMoved = true;
  element.setPointerCapture(event.pointerId);
  pointers.set(event.pointerId, event);
  const other = [...pointers.values()].find((each) => each !== event);
  handlers.onMove(event, before, other);
}

function onPointerUp(event: PointerEvent): void {
  blocksClick = ignored.delete(event.pointerId);
  if (!active?.pointers.delete(event.pointerId) || active.pointers.size > 0) return;
  const { handlers, hasMoved } = active;
  finish();
  if (hasMoved) handlers.onDrop?.(event);
  else handlers.onTap?.();
  // Set last, because a handler may dispatch a click of its own.
  blocksClick = hasMoved;
}

function onPointerCancel({ pointerId }: PointerEvent): void {
  if (active?.pointers.has(pointerId)) cancel();
  ignored.delete(pointerId);
}

function onLostCapture({ pointerId, target }: PointerEvent): void {
  // A touched child loses its implicit capture to the element, which is no reason to cancel.
  if (active?.pointers.has(pointerId) && (target === active.element || !active.element.isConnected)) cancel();
}

function onKeyDown(event: KeyboardEvent): void {
  if (!event.repeat) blocksKey = event.key === 'Escape' && active !== undefined;
  if (!blocksKey) return;
  block(event);
  cancel();
}

function onContextMenu(event: MouseEvent): void {
  if (event instanceof PointerEvent && ignored.has(event.pointerId)) block(event);
  else if (active?.press.pointerType === 'mouse') cancel();
}

function onClick(event: MouseEvent): void {
  // `detail` is the click count; it is 0 for keyboard activation.
  if (blocksClick && event.detail > 0) block(event);
}

function cancel(): void {
  if (active === undefined) return;
  const { handlers, pointers } = active;
  for (const id of pointers.keys()) ignored.add(id);
  finish();
  handlers.onCancel?.();
}

function finish(): void {
  clearTimeout(active?.longPressTimer);
  active = undefined;
}

function isSecondFinger({ pointerType, isPrimary }: PointerEvent): boolean {
  return pointerType === 'touch' && !isPrimary;
}

function joinsPinch({ element, press, handlers, pointers }: Drag, { target }: PointerEvent): boolean {
  const isInside = target instanceof Node && element.contains(target);
  return handlers.allowsPinch === true && press.pointerType === 'touch' && pointers.size === 1 && isInside;
}

function block(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

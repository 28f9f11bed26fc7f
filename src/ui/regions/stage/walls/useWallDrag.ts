/** Pointer and keyboard gestures for walls: drag across the stage to draw one; drag its label or use the arrow keys to move it. */
import { type PointerEvent, useEffect, useRef, useState } from 'react';
import { useApp } from '../../../core/appContext.tsx';
import { isFocusFree } from '../../../core/focusRecovery.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { extendToBox, type Point, type Segment } from '../geometry/primitives.ts';
import { crossedLinks, wallLine } from '../geometry/wallPosition.ts';
import type { WallView } from './Walls.tsx';

/** A pointer that moves less than this is a click, px. */
const DRAG_THRESHOLD = 7;
/** A shorter wall is ignored as accidental, px. */
const MIN_WALL_LENGTH = 40;
/** Distance that an arrow key moves a wall, px. */
const KEY_STEP = 24;
const STEPS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -KEY_STEP, y: 0 },
  ArrowRight: { x: KEY_STEP, y: 0 },
  ArrowUp: { x: 0, y: -KEY_STEP },
  ArrowDown: { x: 0, y: KEY_STEP },
};

interface WallDrag {
  readonly draft: Segment | undefined;
  start(event: PointerEvent): void;
  move(event: PointerEvent): void;
  end(event: PointerEvent): void;
  cancel(): void;
  /**
   * Handles a key on a wall's label: arrows move the wall, Enter or Space confirms, Esc cancels. @returns whether it was handled
   */
  press(wall: number, key: string): boolean;
  /** Cancels a keyboard move when the label loses the focus. */
  leave(): void;
  /** Suppresses the click that ends a drag. @returns whether it did */
  swallowClick(event: { stopPropagation(): void; preventDefault(): void }): boolean;
}

interface Drag {
  readonly from: Point;
  /** The wall being moved; undefined while a new one is drawn. */
  readonly wall: WallView | undefined;
}

/** A drag may begin on a link, never on a member or a button. */
export function useWallDrag(layout: StageLayout, walls: readonly WallView[]): WallDrag {
  const { actions, stageTool } = useApp();
  const [draft, setDraft] = useState<Segment | undefined>(undefined);
  const drag = useRef<Drag | undefined>(undefined);
  const dragged = useRef(false);
  /** The offset by which the arrow keys have moved the focused wall. */
  const keyboardOffset = useRef<Point | undefined>(undefined);
  /** Wall ids before a keyboard move. The moved wall gets a new id and must receive the focus. */
  const idsBeforeMove = useRef<readonly number[] | undefined>(undefined);
  useEffect(() => {
    const moved = walls.find(({ id }) => idsBeforeMove.current?.includes(id) === false);
    if (moved === undefined) return;
    idsBeforeMove.current = undefined;
    // Does not steal the focus if the user has moved it since.
    if (!isFocusFree() && document.activeElement?.closest('[data-wall]') == null) return;
    document.querySelector<SVGGElement>(`[data-wall="${moved.id}"] [role="button"]`)?.focus();
  }, [walls]);
  const at = (event: PointerEvent): Point => {
    const rect = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - rect.left, y: event.clientY - rect.top };
  };
  /** The new line, or the moved wall, with the pointer at `to`. */
  const lineTo = (to: Point, { from, wall }: Drag): Segment =>
    wall === undefined ? { from, to } : movedBy(wall.segment, to.x - from.x, to.y - from.y, layout);
  const cancel = () => {
    drag.current = undefined;
    keyboardOffset.current = undefined;
    setDraft(undefined);
  };
  const planOf = (line: Segment) => ({ line: wallLine(line, layout.box), links: crossedLinks(layout, line) });
  const moveTo = (id: number, line: Segment) => {
    const plan = planOf(line);
    // Moving a wall off all links removes it.
    if (plan.links.length === 0) actions.removeWall(id);
    else actions.moveWall(id, plan);
  };
  return {
    draft,
    start(event) {
      dragged.current = false;
      if (event.button !== 0 || !event.isPrimary || !(event.target instanceof Element)) return;
      const grabbedId =
        event.target.getAttribute('data-wall-grip') ?? event.target.closest('[data-wall]')?.getAttribute('data-wall');
      const wall = walls.find(({ id }) => String(id) === grabbedId);
      if (wall === undefined && event.target.closest('[data-stage-member],[data-wall],button') !== null) return;
      drag.current = { from: at(event), wall };
    },
    move(event) {
      if (drag.current === undefined) return;
      // The button was released outside the stage, before the pointer had been captured.
      if (event.buttons === 0) return cancel();
      const { from } = drag.current;
      const to = at(event);
      if (draft === undefined && Math.hypot(to.x - from.x, to.y - from.y) < DRAG_THRESHOLD) return;
      if (!dragged.current) {
        dragged.current = true;
        event.currentTarget.setPointerCapture(event.pointerId);
      }
      setDraft(lineTo(to, drag.current));
    },
    end(event) {
      const activeDrag = drag.current;
      cancel();
      if (activeDrag === undefined || !dragged.current) return;
      const line = lineTo(at(event), activeDrag);
      if (activeDrag.wall !== undefined) return moveTo(activeDrag.wall.id, line);
      const plan = planOf(line);
      if (plan.links.length > 0 && Math.hypot(line.to.x - line.from.x, line.to.y - line.from.y) >= MIN_WALL_LENGTH) {
        actions.buildWall(plan);
        stageTool.getState().leave();
      }
    },
    cancel,
    press(id, key) {
      const wall = walls.find((one) => one.id === id);
      if (wall === undefined) return false;
      const step = STEPS[key];
      const { x, y } = keyboardOffset.current ?? { x: 0, y: 0 };
      if (step !== undefined) {
        const offset = { x: x + step.x, y: y + step.y };
        keyboardOffset.current = offset;
        setDraft(movedBy(wall.segment, offset.x, offset.y, layout));
        return true;
      }
      if (keyboardOffset.current === undefined || (key !== 'Enter' && key !== ' ' && key !== 'Escape')) return false;
      cancel();
      if (key === 'Escape') return true;
      idsBeforeMove.current = walls.map((one) => one.id);
      moveTo(id, movedBy(wall.segment, x, y, layout));
      return true;
    },
    leave() {
      if (keyboardOffset.current !== undefined) cancel();
    },
    swallowClick(event) {
      if (!dragged.current) return false;
      // The click that ends a drag must not also cut a link.
      dragged.current = false;
      event.stopPropagation();
      event.preventDefault();
      return true;
    },
  };
}

/** Translates a wall. One that spanned the stage is extended to span it again. */
function movedBy({ from, to }: Segment, x: number, y: number, { box }: StageLayout): Segment {
  const moved = { from: { x: from.x + x, y: from.y + y }, to: { x: to.x + x, y: to.y + y } };
  const isAtEdge = (point: Point) => Math.min(point.x, point.y, box.width - point.x, box.height - point.y) < 12;
  return isAtEdge(from) && isAtEdge(to) ? extendToBox(moved, box, 8) : moved;
}

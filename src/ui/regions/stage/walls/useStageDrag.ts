/** Drags on the stage: across it to draw a wall, of a wall to move it, and of a member to move it to the other side. */
import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';
import { useApp } from '../../../core/appContext.tsx';
import { isPlaced, positionOf, type StageLayout } from '../geometry/layout.ts';
import { extendToBox, type Point, type Segment, sideOf } from '../geometry/primitives.ts';
import { crossedLinks, wallLine } from '../geometry/wallPosition.ts';
import type { SideMoves } from './MoveButtons.tsx';
import type { WallView } from './Walls.tsx';

/** A pointer that moves less than this is a click, px. */
const DRAG_THRESHOLD = 7;
/** A shorter wall is ignored as accidental, px. */
const MIN_WALL_LENGTH = 40;

interface WallDrag {
  readonly draft: Segment | undefined;
  /** The member that is being dragged, and where the pointer is. */
  readonly member: (Point & { readonly ordinal: number }) | undefined;
  start(event: PointerEvent): void;
  move(event: PointerEvent): void;
  end(event: PointerEvent): void;
  cancel(): void;
  /** Suppresses the click that ends a drag. @returns whether it did */
  swallowClick(event: MouseEvent): boolean;
}

interface Drag {
  readonly from: Point;
  /** The wall being moved; undefined while a new one is drawn. */
  readonly wall: WallView | undefined;
  /** The member being moved instead; 0 if none. */
  readonly member: number;
}

/** A new wall may begin on a link, never on a member or a button. */
export function useWallDrag(layout: StageLayout, walls: readonly WallView[], moves: SideMoves | undefined): WallDrag {
  const { actions, stageTool } = useApp();
  const [draft, setDraft] = useState<Segment | undefined>(undefined);
  const [member, setMember] = useState<WallDrag['member']>(undefined);
  const drag = useRef<Drag | undefined>(undefined);
  const dragged = useRef(false);
  const at = (event: PointerEvent): Point => {
    const rect = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - rect.left, y: event.clientY - rect.top };
  };
  /** The new line, or the moved wall, with the pointer at `to`. */
  const lineTo = (to: Point, { from, wall }: Drag): Segment =>
    wall === undefined ? { from, to } : movedBy(wall.segment, to.x - from.x, to.y - from.y, layout);
  const cancel = () => {
    drag.current = undefined;
    setMember(undefined);
    setDraft(undefined);
  };
  const planOf = (line: Segment) => ({ line: wallLine(line, layout.box), links: crossedLinks(layout, line) });
  const moveTo = (id: number, line: Segment) => {
    const plan = planOf(line);
    // Moving a wall off all links removes it.
    if (plan.links.length === 0) actions.removeWall(id);
    else actions.moveWall(id, plan);
  };
  /** While the sides are interleaved they have no wall, and the nearest member decides. */
  const isOnOtherSide = (ordinal: number, to: Point): boolean => {
    const [wall] = walls;
    if (wall !== undefined) return sideOf(wall.segment, to) * sideOf(wall.segment, positionOf(layout, ordinal)) < 0;
    const distanceOf = ({ x, y }: Point) => Math.hypot(x - to.x, y - to.y);
    const [nearest] = layout.members.toSorted((a, b) => distanceOf(a) - distanceOf(b));
    return moves?.sides.some((side) => side.includes(ordinal) && !side.includes(nearest?.ordinal ?? 0)) === true;
  };
  return {
    draft,
    member,
    start(event) {
      dragged.current = false;
      if (event.button !== 0 || !event.isPrimary || !(event.target instanceof Element)) return;
      const grabbedId =
        event.target.getAttribute('data-wall-grip') ?? event.target.closest('[data-wall]')?.getAttribute('data-wall');
      const wall = walls.find(({ id }) => String(id) === grabbedId);
      const { stageMember, moveMember } =
        event.target.closest<HTMLElement>('[data-stage-member],[data-move-member]')?.dataset ?? {};
      const grabbed = moves === undefined ? 0 : Number(stageMember ?? moveMember ?? 0);
      if (wall === undefined && grabbed === 0 && event.target.closest('[data-stage-member],[data-wall],button') !== null) return;
      drag.current = { from: at(event), wall, member: grabbed };
    },
    move(event) {
      if (drag.current === undefined) return;
      // The button was released outside the stage, before the pointer had been captured.
      if (event.buttons === 0) return cancel();
      const { from, member: ordinal } = drag.current;
      const to = at(event);
      // An unsteady press on a member or its button is still a click.
      const threshold = ordinal === 0 ? DRAG_THRESHOLD : 2 * DRAG_THRESHOLD;
      if (!dragged.current && Math.hypot(to.x - from.x, to.y - from.y) < threshold) return;
      if (!dragged.current) {
        dragged.current = true;
        event.currentTarget.setPointerCapture(event.pointerId);
      }
      if (ordinal === 0) setDraft(lineTo(to, drag.current));
      else setMember({ ...to, ordinal });
    },
    end(event) {
      const activeDrag = drag.current;
      cancel();
      if (activeDrag === undefined || !dragged.current) return;
      if (activeDrag.member !== 0) {
        if (isPlaced(layout, activeDrag.member) && isOnOtherSide(activeDrag.member, at(event))) moves?.move(activeDrag.member);
        return;
      }
      const line = lineTo(at(event), activeDrag);
      if (activeDrag.wall !== undefined) return moveTo(activeDrag.wall.id, line);
      const plan = planOf(line);
      if (plan.links.length > 0 && Math.hypot(line.to.x - line.from.x, line.to.y - line.from.y) >= MIN_WALL_LENGTH) {
        actions.buildWall(plan);
        stageTool.getState().leave();
      }
    },
    cancel,
    swallowClick(event) {
      // A drag by touch ends without a click, so the next one may come from the keyboard.
      if (!dragged.current || event.detail === 0) return false;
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

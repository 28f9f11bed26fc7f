/** Follows a drag on the stage, and carries out its gesture (gestures.ts) when it ends. */

import { type MouseEvent, type PointerEvent, useRef, useState } from 'react';
import { unreachable } from '../../../../base/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import type { PlacedWall } from '../geometry/divideStage.ts';
import { isPlaced } from '../geometry/layout.ts';
import { distanceBetween, type Point } from '../geometry/primitives.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { type Gesture, memberGesture, strokeGesture, wallGesture } from './gestures.ts';

/** A pointer that moves less than this is a click, px. */
const DRAG_THRESHOLD = 7;

export interface DragPreview {
  readonly gesture: Gesture;
  /** The pointer's path, if it draws. */
  readonly trail: readonly Point[];
  /** The member that is being dragged, and where the pointer is. */
  readonly member: (Point & { readonly ordinal: number }) | undefined;
}

interface StageDrag {
  readonly preview: DragPreview | undefined;
  start(event: PointerEvent): void;
  move(event: PointerEvent): void;
  end(event: PointerEvent): void;
  cancel(): void;
  /** Suppresses the click that ends a drag. @returns whether it did */
  swallowClick(event: MouseEvent): boolean;
}

interface Drag {
  readonly pressed: Element;
  readonly path: [Point, ...Point[]];
  /** The wall or the member that is being moved. Without either, the pointer draws. */
  readonly wall: PlacedWall | undefined;
  readonly member: number;
}

/** A line may begin on a link, never on a member or a button. */
export function useStageDrag({ layout, partition }: StagePlan): StageDrag {
  const { actions, stageTool } = useApp();
  const messages = useMessages().stage;
  const [preview, setPreview] = useState<DragPreview>();
  const drag = useRef<Drag>(undefined);
  const dragged = useRef(false);

  function previewAt(to: Point, { path, wall, member }: Drag): DragPreview | undefined {
    const line = { from: path[0], to };
    if (wall !== undefined) return { gesture: wallGesture(wall, line, layout), trail: [], member: undefined };
    if (member === 0) return { gesture: strokeGesture(path, line, layout), trail: [...path], member: undefined };
    // The member may have been removed meanwhile.
    if (!isPlaced(layout, member)) return undefined;
    const gesture = memberGesture(member, line, partition, layout);
    return { gesture, trail: [], member: { ...to, ordinal: member } };
  }

  function perform(gesture: Gesture, pressed: Element): void {
    switch (gesture.type) {
      case 'none':
        break;
      case 'click':
        // The stage has captured the pointer, so the browser's own click does not reach the member.
        pressed.dispatchEvent(new window.MouseEvent('click', { bubbles: true }));
        break;
      case 'missed':
        actions.refuse(messages.howToCutOff);
        break;
      case 'buildWall':
        actions.buildWall(gesture.plan);
        stageTool.getState().leave();
        break;
      case 'moveWall':
        // Moving a wall off all links removes it.
        if (gesture.links.length === 0) actions.removeWall(gesture.wall.links);
        else actions.moveWall(gesture.wall.links, gesture.plan);
        break;
      case 'joinGroup':
        actions.joinGroup(gesture.member, gesture.host);
        break;
      default:
        unreachable(gesture);
    }
  }

  function cancel(): void {
    drag.current = undefined;
    setPreview(undefined);
  }

  return {
    preview,
    start(event) {
      dragged.current = false;
      const pressed = event.target;
      if (event.button !== 0 || !event.isPrimary || !(pressed instanceof Element)) return;
      const wall = pressed.closest('[data-wall-grip]') ? partition.walls[0] : undefined;
      const { stageMember, moveMember } = pressed.closest<HTMLElement>('[data-stage-member],[data-move-member]')?.dataset ?? {};
      const member = Number(stageMember ?? moveMember ?? 0);
      if (wall === undefined && member === 0 && pressed.closest('[data-wall],button') !== null) return;
      drag.current = { pressed, path: [pointOf(event)], wall, member };
    },
    move(event) {
      if (drag.current === undefined) return;
      // The button was released outside the stage, before the pointer had been captured.
      if (event.buttons === 0) return cancel();
      const to = pointOf(event);
      if (!dragged.current && distanceBetween(drag.current.path[0], to) < DRAG_THRESHOLD) return;
      if (!dragged.current) event.currentTarget.setPointerCapture(event.pointerId);
      dragged.current = true;
      drag.current.path.push(to);
      setPreview(previewAt(to, drag.current));
    },
    end(event) {
      const ended = drag.current;
      cancel();
      if (ended === undefined || !dragged.current) return;
      const gesture = previewAt(pointOf(event), ended)?.gesture;
      if (gesture !== undefined) perform(gesture, ended.pressed);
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

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
}

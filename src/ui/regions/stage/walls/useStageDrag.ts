/** Follows a drag on the stage, and carries out its gesture (gestures.ts) when it ends. */

import { type PointerEvent, useState } from 'react';
import { unreachable } from '../../../../base/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { startDrag, TOUCH_TOLERANCE } from '../../../core/pointer/drag.ts';
import { useLatest } from '../../../core/rendering/useLatest.ts';
import type { PlacedWall } from '../geometry/divideStage.ts';
import { isPlaced } from '../geometry/layout.ts';
import type { Point } from '../geometry/primitives.ts';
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
}

interface Drag {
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

  function previewAt(to: Point, { path, wall, member }: Drag): DragPreview | undefined {
    const line = { from: path[0], to };
    if (wall !== undefined) return { gesture: wallGesture(wall, line, layout), trail: [], member: undefined };
    if (member === 0) return { gesture: strokeGesture(path, line, layout), trail: [...path], member: undefined };
    // The member may have been removed meanwhile.
    if (!isPlaced(layout, member)) return undefined;
    const gesture = memberGesture(member, line, partition, layout);
    return { gesture, trail: [], member: { ...to, ordinal: member } };
  }

  function perform(gesture: Gesture, press: MouseEvent): void {
    switch (gesture.type) {
      case 'none':
        break;
      case 'click':
        repeatAs('click', press);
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

  const latest = useLatest({ previewAt, perform });

  function start({ currentTarget: stage, target: pressed, nativeEvent: press }: PointerEvent): void {
    if (!(pressed instanceof Element)) return;
    const isOn = (selector: string) => pressed.closest(selector) !== null;
    const wall = isOn('[data-wall-grip]') ? partition.walls[0] : undefined;
    const { stageMember, moveMember } = pressed.closest<HTMLElement>('[data-stage-member],[data-move-member]')?.dataset ?? {};
    const member = Number(stageMember ?? moveMember ?? 0);
    if (wall === undefined && member === 0 && isOn('[data-wall],button')) return;
    const drag: Drag = { path: [pointOf(press, stage)], wall, member };
    // A pen hovers before it lands, so it may land on the link's controls.
    const opensMenuIfHeld = press.pointerType !== 'mouse' && isOn('[data-link],[data-offer]');
    startDrag(stage, press, {
      // A link's controls disappear once the drag begins, and then cannot be clicked.
      tolerance: isOn('[data-offer]') ? TOUCH_TOLERANCE : DRAG_THRESHOLD,
      onMove(event) {
        const to = pointOf(event, stage);
        drag.path.push(to);
        setPreview(latest.current.previewAt(to, drag));
      },
      onDrop(event) {
        setPreview(undefined);
        const gesture = latest.current.previewAt(pointOf(event, stage), drag)?.gesture;
        if (gesture !== undefined) latest.current.perform(gesture, press);
      },
      onCancel: () => setPreview(undefined),
      // Not every browser turns a long press into this event.
      onLongPress: opensMenuIfHeld ? () => repeatAs('contextmenu', press) : undefined,
    });
  }

  return { preview, start };
}

/** Sends a mouse event to the element and the position of a press. */
function repeatAs(type: 'click' | 'contextmenu', { target, clientX, clientY }: MouseEvent): void {
  target?.dispatchEvent(new MouseEvent(type, { bubbles: true, cancelable: true, detail: 1, clientX, clientY }));
}

function pointOf({ clientX, clientY }: MouseEvent, stage: Element): Point {
  const { left, top } = stage.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
}

/** The button at each member that moves it to the other side of a partition. */
import { deepEqual } from '../../../../base/index.ts';
import type { Sides } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame, usePageState, useSelection, useStageTool } from '../../../core/hooks.ts';
import { isOffered } from '../../../core/offeredActions.ts';
import { isAlone, movableSides } from '../../../core/run/seats.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { badgeOffset, badgeRadius, leaderMarkRect } from '../geometry/memberBounds.ts';
import { distanceTo, meanOf, type Point } from '../geometry/primitives.ts';
import { SWAP_PATH } from '../geometry/svgPaths.ts';
import { useRovingFocus } from '../menus/useRovingFocus.ts';
import styles from './Walls.module.css';

export interface SideMoves {
  readonly sides: Sides;
  /** Moves the member, or says why it must stay. */
  move(member: number): void;
}

/** Undefined without a partition in two, and where a lesson or challenge does not allow moves. */
export function useSideMoves(): SideMoves | undefined {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const { quickActions } = useDrawn();
  const isAllowed = usePageState(({ challengeActions }) => isOffered('move', challengeActions));
  const sides = useFrame(movableSides, deepEqual);
  if (sides === undefined || !quickActions || !isAllowed) return undefined;
  return {
    sides,
    move: (member) =>
      isAlone(sides, member) ? actions.refuse(messages.reason.aloneOnSide(`n${member}`)) : actions.moveToOtherSide(member),
  };
}

export function MoveButtons({ layout, moves }: { readonly layout: StageLayout; readonly moves: SideMoves }) {
  const messages = useMessages().stage;
  const showsAll = useStageTool((tool) => tool.showsMoveButtons);
  const hovered = useSelection((state) => (state.hovered?.type === 'member' ? state.hovered.member : 0));
  const roving = useRovingFocus(layout.members.map(({ ordinal }) => ordinal).join(' '));
  const size = Math.min(MOVE_BUTTON_SIZE * layout.scale, 2 * layout.outer);
  // In the order of ordinals, because an element that is moved in the document loses the focus.
  return layout.members
    .toSorted((a, b) => a.ordinal - b.ordinal)
    .map((place) => {
      const id = String(place.ordinal);
      const { x, y } = buttonPosition(layout, place, size);
      return (
        <button
          key={id}
          ref={roving.refFor(id)}
          type="button"
          className={styles.move}
          style={{ left: x, top: y, width: size, height: size }}
          tabIndex={roving.tabbable === id ? 0 : -1}
          title={messages.moveToOtherSide(`n${id}`)}
          aria-label={messages.moveToOtherSide(`n${id}`)}
          aria-disabled={isAlone(moves.sides, place.ordinal)}
          data-move-member={id}
          data-shown={showsAll || hovered === place.ordinal}
          onClick={() => moves.move(place.ordinal)}
          onKeyDown={(event) => {
            if (!/^(Arrow|Home|End)/.test(event.key)) return;
            event.preventDefault();
            roving.move(id, event.key);
          }}
        >
          <svg viewBox="0 0 18 18" aria-hidden="true">
            <path d={SWAP_PATH} />
          </svg>
        </button>
      );
    });
}

/** At scale 1, px. A button is never larger than its member. */
const MOVE_BUTTON_SIZE = 28;

/** On the member's rim, clear of its crown and its letter. It faces the middle, because the labels are outside the ring and give way to walls. */
function buttonPosition(layout: StageLayout, place: Point, size: number): Point {
  const middle = meanOf(layout.members);
  const inwards = Math.atan2(middle.y - place.y, middle.x - place.x);
  const at = (turn: number, share: number) => {
    const distance = layout.outer + share * size;
    return { x: place.x + distance * Math.cos(inwards + turn), y: place.y + distance * Math.sin(inwards + turn) };
  };
  // On a crowded ring, a button that turned far would meet its neighbour.
  const turns = layout.members.length > 6 ? [0, 0.3, -0.3] : [0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9];
  const letter = { x: place.x + badgeOffset(layout), y: place.y - badgeOffset(layout) };
  const crown = leaderMarkRect(layout, place);
  const isClear = (point: Point) =>
    Math.min(distanceTo(crown, point), Math.hypot(point.x - letter.x, point.y - letter.y) - badgeRadius(layout)) >= 0.45 * size;
  return [0.55, 0.7].flatMap((share) => turns.map((turn) => at(turn, share))).find(isClear) ?? at(0, 0.7);
}

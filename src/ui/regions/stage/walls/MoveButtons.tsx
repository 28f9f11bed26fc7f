/** The button at each member that moves it to the other side of a partition. */

import type { CSSProperties } from 'react';
import { deepEqual, memberName } from '../../../../base/index.ts';
import type { Sides } from '../../../../view/index.ts';
import { isOffered } from '../../../core/actions/offeredActions.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame, usePageState, useSelection, useStageTool } from '../../../core/hooks.ts';
import { isAlone, movableSides } from '../../../core/run/seats.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { SWAP_PATH } from '../geometry/svgPaths.ts';
import { useRovingFocus } from '../menus/useRovingFocus.ts';
import { moveButtonRects } from '../plan/moveButtonRects.ts';
import styles from './Walls.module.css';

export interface SideMoves {
  readonly sides: Sides;
  /** All buttons are shown from the partition until the next other action. */
  readonly showsAll: boolean;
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
  const isWanted = useStageTool((tool) => tool.showsMoveButtons);
  const showsAll = useFrame(
    ({ changeList }) => isWanted && changeList.findLast((change) => change.type === 'action')?.network !== undefined,
  );
  if (sides === undefined || !quickActions || !isAllowed) return undefined;
  return {
    sides,
    showsAll,
    move: (member) =>
      isAlone(sides, member) ? actions.refuse(messages.reason.aloneOnSide(memberName(member))) : actions.moveToOtherSide(member),
  };
}

export function MoveButtons({ layout, moves }: { readonly layout: StageLayout; readonly moves: SideMoves }) {
  const messages = useMessages().stage;
  const hovered = useSelection((state) => (state.hovered?.type === 'member' ? state.hovered.member : 0));
  const roving = useRovingFocus(layout.members.map(({ ordinal }) => ordinal).join(' '));
  // In the order of ordinals, because an element that is moved in the document loses the focus.
  return moveButtonRects(layout)
    .toSorted((a, b) => a.ordinal - b.ordinal)
    .map((place) => {
      const id = String(place.ordinal);
      const { x, y, width, height } = place;
      return (
        <button
          key={id}
          ref={roving.refFor(id)}
          type="button"
          className={styles.move}
          // The type omits custom properties.
          style={{ left: x, top: y, width, height, '--angle': `${place.angle.toFixed(2)}rad` } as CSSProperties}
          tabIndex={roving.tabbable === id ? 0 : -1}
          title={messages.moveToOtherSide(memberName(place.ordinal))}
          aria-label={messages.moveToOtherSide(memberName(place.ordinal))}
          aria-disabled={isAlone(moves.sides, place.ordinal)}
          data-move-member={id}
          data-shown={moves.showsAll || hovered === place.ordinal}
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

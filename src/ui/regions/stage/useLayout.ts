/**
 * Computes the stage's layout. Where the clients are listed, it leaves room for them on both sides of the members, or else below
 * its box.
 */
import { useMemo } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { presentOrdinals } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useHasShownKey } from '../../core/followedKey.ts';
import { useFrame, useRun, useRunState, useStageTool } from '../../core/hooks.ts';
import { partitionsOf, seatingOf } from '../../core/run/seats.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { isSimplified } from '../../core/views/drawnParts.ts';
import { type CardOutline, fitsAll, outlineOf } from './clients/clientCards.ts';
import { briefListHeight, listHeight, sideWidth } from './clients/listCards.ts';
import { namedClientsAtStops } from './clients/namedClients.ts';
import { useClientViews } from './clients/useClientViews.ts';
import { useListFont, useWantsList } from './clients/useListedClients.ts';
import { chooseLayout } from './geometry/chooseLayout.ts';
import { type StageLayout, withLabels } from './geometry/layout.ts';
import type { Box } from './geometry/primitives.ts';
import { useLayoutTransition } from './geometry/useLayoutTransition.ts';
import { placeFaultLabels } from './links/placeFaultLabels.ts';
import { useFaultLabels } from './links/useFaultLabels.ts';
import { islandsKey, placePartition } from './walls/usePartitionViews.ts';

/** With less, the members would overlap; px. */
const MIN_HEIGHT_ABOVE_LIST = 90;

export function useLayout(
  box: Box,
  hasMiniLogs: boolean,
  hasRevisions: boolean,
  animatesResize: boolean,
): { readonly layout: StageLayout; readonly hasSideList: boolean } {
  const layoutIn = useLayoutOfBox(hasMiniLogs, hasRevisions);
  const beside = useLabels(useMemo(() => layoutIn(box, false), [layoutIn, box]));
  const wantsList = useWantsList(hasRevisions);
  const outlines = useClientViews((views) => views.filter(({ isFinished }) => !isFinished).map(outlineOf));
  const isCrowded = useIsCrowded(beside, outlines);
  const clients = useRunState(({ annotations }) => annotations.clients?.length ?? 0);
  const font = useListFont();
  const side = wantsList && box.width > 1.5 * box.height ? sideWidth(box, font) : 0;
  const listed = wantsList ? listHeight(box.height, clients, font) : isCrowded ? briefListHeight(box.height, outlines, font) : 0;
  const withList = useMemo(() => {
    if (side > 0) {
      const ring = layoutIn({ ...box, width: box.width - 2 * side }, true);
      return { ...ring, box, members: ring.members.map((member) => ({ ...member, x: member.x + side })) };
    }
    const height = box.height - listed;
    return listed === 0 || height < MIN_HEIGHT_ABOVE_LIST ? undefined : layoutIn({ ...box, height }, true);
  }, [layoutIn, box, listed, side]);
  return { layout: useLayoutTransition(useLabels(withList) ?? beside, animatesResize), hasSideList: side > 0 };
}

function useLabels<Layout extends StageLayout | undefined>(layout: Layout): StageLayout | Layout {
  const isValueDrawn = useDrawn().values === true;
  const hasValues = useHasShownKey() && isValueDrawn;
  const down = useFrame(({ members }) => members.flatMap(({ ordinal, health }) => (health === 'up' ? [] : ordinal)), deepEqual);
  return useMemo(() => layout && withLabels(layout, hasValues, down), [layout, hasValues, down]);
}

function useLayoutOfBox(hasMiniLogs: boolean, hasRevisions: boolean): (box: Box, hasClientList: boolean) => StageLayout {
  const { tokens } = useApp();
  const partitionsBeforeMoves = useStageTool((tool) => tool.partitionsBeforeMoves);
  const { seats: ordinals, side } = useFrame(
    (frame) => seatingOf(presentOrdinals(frame), partitionsBeforeMoves ?? partitionsOf(frame)),
    deepEqual,
  );
  const drawn = useDrawn();
  const run = useRun();
  // Larger members would leave the links too short for their labels. All stops of a run have one size.
  const hasLatencies = useRunState(({ annotations }) => annotations.marks.some(({ draw }) => draw?.includes('latencies')));
  const isEnlarged = isSimplified(drawn) && !drawn.latencies && !hasLatencies;
  const tokenVersion = tokens.version();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `tokenVersion` changes when the token values do
  return useMemo(() => {
    const base = tokens.px('--member-radius') || 56;
    const charWidth = tokens.fontWidthFactor();
    const hasRoomForClients = (layout: StageLayout) =>
      namedClientsAtStops(run).every((members) =>
        fitsAll(
          members.map((member) => ({ member, bars: 0 })),
          { layout, walls: [], labels: [] },
          true,
        ),
      );
    const mayEnlarge = isEnlarged ? hasRoomForClients : undefined;
    return (box, hasClientList) =>
      chooseLayout({
        ordinals,
        side,
        box,
        base,
        charWidth,
        hasMiniLogs,
        hasRevisions: hasRevisions && !hasClientList,
        hasClientList,
        mayEnlarge,
      });
  }, [ordinals, side, hasMiniLogs, hasRevisions, isEnlarged, run, tokens, tokenVersion]);
}

/** Whether the cards that must be shown have no room beside the members. */
function useIsCrowded(layout: StageLayout, outlines: readonly CardOutline[]): boolean {
  const frame = useFrame(
    (current) => current,
    (a, b) => a.walls === b.walls && a.cut === b.cut && islandsKey(a) === islandsKey(b),
  );
  const faults = useFaultLabels();
  const messages = useMessages().stage;
  const { quorum = false } = useDrawn();
  return useMemo(() => {
    if (outlines.length === 0) return false;
    const partition = placePartition(frame, layout, messages, quorum);
    const walls = partition.lines;
    const labels = [...partition.captions, ...placeFaultLabels(faults, layout, walls, partition.captions)];
    return !fitsAll(outlines, { layout, walls, labels });
  }, [outlines, frame, layout, faults, messages, quorum]);
}

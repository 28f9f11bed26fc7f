/** Collects the inputs of `planStage` from the page, and decides whether the clients are listed. */
import { useCallback, useMemo } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { presentOrdinals } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame, useRun, useRunState, useStageTool } from '../../core/hooks.ts';
import { partitionsOf, seatingOf } from '../../core/run/seats.ts';
import { useHasShownKey } from '../../core/selection/followedKey.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { isSimplified } from '../../core/views/drawnParts.ts';
import { fitsAll, hasRoomAt, outlineOf } from './clients/clientCards.ts';
import { briefListHeight, listHeight, sideWidth } from './clients/listCards.ts';
import { namedClientsAtStops } from './clients/namedClients.ts';
import { useClientViews } from './clients/useClientViews.ts';
import { useListFont, useWantsList } from './clients/useListedClients.ts';
import type { StageLayout } from './geometry/layout.ts';
import type { Box } from './geometry/primitives.ts';
import { baseRadiusOf, chooseMiniLog } from './geometry/ring.ts';
import { useLayoutTransition } from './geometry/useLayoutTransition.ts';
import { networkFactsOf, planStage, type RingRequest, type StagePlan } from './plan/planStage.ts';

/** With less, the members would overlap; px. */
const MIN_HEIGHT_ABOVE_LIST = 90;
/** A smaller stage, such as that of an embed, may lack the room even for merged cards; px². */
const MIN_AREA_WITHOUT_LIST = 500 * 300;

export interface StageOptions {
  /** Members show the end of their log where there is room. */
  readonly hasMiniLogs: boolean;
  /** The Store is beside it, so members show their revision instead of their term. */
  readonly hasRevisions: boolean;
  /** Neither clients nor values are drawn, and members take their room. */
  readonly hasRolesOnly: boolean;
  /** Its box changes from stop to stop, so members move to their new positions gradually. */
  readonly animatesResize: boolean;
  /** It has the frame that marks the past. */
  readonly isPastMarked?: boolean;
}

export function useStagePlan(box: Box, options: StageOptions, showsMoveButtons: boolean): StagePlan {
  const network = useFrame(networkFactsOf, deepEqual);
  const messages = useMessages();
  const drawn = useDrawn();
  // A stop's text may speak of any named client, so each keeps its card.
  const namesClients = useRunState(({ annotations }) => Boolean(annotations.clients?.length));
  const isPhone = useArrangement((shown) => shown.isPhone);
  const mayMergeCards = !namesClients && !isPhone && box.width * box.height >= MIN_AREA_WITHOUT_LIST;
  const hasPastNote = options.isPastMarked === true;
  const planOf = useCallback(
    (members: RingRequest, layout?: StageLayout) =>
      planStage({ members, network, messages, drawn, showsMoveButtons, isPhone, hasPastNote, mayMergeCards }, layout),
    [network, messages, drawn, showsMoveButtons, isPhone, hasPastNote, mayMergeCards],
  );
  const preferred = useRingRequest(box, options);
  const preferredPlan = useMemo(() => planOf(preferred), [planOf, preferred]);
  const overflow = useOverflowHeight(preferredPlan);
  const request = useMemo(() => withListBelow(preferred, overflow), [preferred, overflow]);
  const plan = useMemo(() => (request === preferred ? undefined : planOf(request)), [planOf, request, preferred]) ?? preferredPlan;
  const layout = useLayoutTransition(plan.layout, options.animatesResize);
  return useMemo(() => (layout === plan.layout ? plan : planOf(request, layout)), [planOf, request, plan, layout]);
}

function withListBelow(request: RingRequest, listHeight: number): RingRequest {
  return listHeight === 0 || request.box.height - listHeight < MIN_HEIGHT_ABOVE_LIST ? request : { ...request, listHeight };
}

function useRingRequest(box: Box, { hasMiniLogs, hasRevisions, hasRolesOnly }: StageOptions): RingRequest {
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
  const hasValues = useHasShownKey() && drawn.values === true;
  const down = useFrame(({ members }) => members.flatMap(({ ordinal, health }) => (health === 'up' ? [] : ordinal)), deepEqual);
  const base = baseRadiusOf(tokens);
  const pageScale = tokens.scale();
  const font = useListFont();
  const wantsList = useWantsList(hasRevisions);
  const clients = useRunState(({ annotations }) => annotations.clients?.length ?? 0);
  // A list that the run always has leaves the members too little room.
  const miniLog = useMemo(
    () => (hasMiniLogs && !wantsList ? chooseMiniLog(ordinals, box, base, pageScale) : undefined),
    [hasMiniLogs, wantsList, ordinals, box, base, pageScale],
  );
  return useMemo(() => {
    const hasRoomForClients = (layout: StageLayout) => namedClientsAtStops(run).every((members) => hasRoomAt(members, layout));
    const mayEnlarge = isEnlarged ? hasRoomForClients : undefined;
    const listWidth = wantsList && box.width > 1.5 * box.height ? sideWidth(box, font) : 0;
    const ring = { ordinals, side, box, base, pageScale, miniLog, hasRevisions, hasRolesOnly, mayEnlarge };
    const request = { ...ring, charWidth: font.charWidth, hasValues, down, listWidth, listHeight: 0 };
    return wantsList && listWidth === 0 ? withListBelow(request, listHeight(box.height, clients, font)) : request;
  }, [
    ordinals,
    side,
    box,
    base,
    pageScale,
    font,
    miniLog,
    hasRevisions,
    hasRolesOnly,
    hasValues,
    down,
    isEnlarged,
    run,
    wantsList,
    clients,
  ]);
}

/** The height of a list for the cards that must be shown, or 0 if they have room in this plan. */
function useOverflowHeight(plan: StagePlan): number {
  const mayOverflow = !plan.hasList && !plan.mayMergeCards;
  const outlines = useClientViews((views) => views.filter(({ isFinished }) => mayOverflow && !isFinished).map(outlineOf));
  const font = useListFont();
  // The note of the past does not count, because a list for it would move the members.
  const hasRoom = useMemo(
    () => fitsAll(outlines, { ...plan, labels: plan.labels.filter((label) => label !== plan.pastNote) }),
    [outlines, plan],
  );
  return hasRoom ? 0 : briefListHeight(plan.layout.box.height, outlines, font);
}

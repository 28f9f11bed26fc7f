/** Computes the stage's layout. */
import { useMemo } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { presentOrdinals } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, useRun, useStageTool } from '../../core/hooks.ts';
import { seatingOf } from '../../core/run/seats.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { isSimplified } from '../../core/views/drawnParts.ts';
import { mostNamedClients } from './clients/namedClients.ts';
import { fitLabels } from './fitLabels.ts';
import { chooseLayout } from './geometry/chooseLayout.ts';
import type { StageLayout } from './geometry/layout.ts';
import type { Box } from './geometry/primitives.ts';
import { useLayoutTransition } from './geometry/useLayoutTransition.ts';
import { useFaultLabels } from './links/useFaultLabels.ts';
import { islandsKey } from './walls/usePartitionViews.ts';

export function useLayout(box: Box, hasMiniLogs: boolean, hasRevisions: boolean, hasClientList: boolean): StageLayout {
  const { tokens } = useApp();
  const wallsBeforeMoves = useStageTool((tool) => tool.wallsBeforeMoves);
  const seating = useFrame((frame) => seatingOf(presentOrdinals(frame), wallsBeforeMoves ?? frame.walls), deepEqual);
  const drawn = useDrawn();
  // Larger members would leave the links too short for their labels.
  const isEnlarged = isSimplified(drawn) && !drawn.latencies;
  const run = useRun();
  const namedClients = useMemo(() => mostNamedClients(run), [run]);
  const tokenVersion = tokens.version();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `tokenVersion` changes when the token values do
  const ring = useMemo(
    () =>
      chooseLayout({
        ordinals: seating.seats,
        side: seating.side,
        box,
        base: tokens.px('--member-radius') || 56,
        charWidth: tokens.fontWidthFactor(),
        hasMiniLogs,
        hasRevisions,
        isEnlarged,
        namedClients,
        hasClientList,
      }),
    [seating, box, hasMiniLogs, hasRevisions, isEnlarged, namedClients, hasClientList, tokens, tokenVersion],
  );
  const frame = useFrame(
    (current) => current,
    (a, b) => a.walls === b.walls && islandsKey(a) === islandsKey(b),
  );
  const faults = useFaultLabels();
  const messages = useMessages().stage;
  const target = useMemo(
    () => fitLabels(ring, frame, faults, messages, drawn.quorum === true),
    [ring, frame, faults, messages, drawn.quorum],
  );
  return useLayoutTransition(target);
}

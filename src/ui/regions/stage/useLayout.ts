/** Hooks that measure the stage and compute its layout. */
import { useLayoutEffect, useMemo, useState } from 'react';
import { presentOrdinals } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDrawn } from '../../core/drawn/drawnContext.ts';
import { isSimplified } from '../../core/drawn/drawnParts.ts';
import { useFrame, useRun } from '../../core/hooks.ts';
import { mostNamedClients } from './clients/namedClients.ts';
import { fitLabels } from './fitLabels.ts';
import { chooseLayout } from './geometry/chooseLayout.ts';
import type { StageLayout } from './geometry/layout.ts';
import type { Box } from './geometry/primitives.ts';
import { useLayoutTransition } from './geometry/useLayoutTransition.ts';
import { useFaultLabels } from './links/useFaultLabels.ts';
import { islandsKey } from './walls/usePartitionViews.ts';

/** Tracks the size of an element; undefined until it has been measured. */
export function useBox(element: { readonly current: HTMLElement | null }): Box | undefined {
  const [box, setBox] = useState(firstPaintBox);
  // A layout effect, so that the first paint already shows the cluster.
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const measure = () => {
      const width = Math.floor(current.clientWidth);
      const height = Math.floor(current.clientHeight);
      setBox((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return box;
}

/** Takes the initial size from the first-paint placeholder, which saves a render just for measuring. */
function firstPaintBox(): Box | undefined {
  const placeholder = document.querySelector<SVGSVGElement>('#opening svg');
  return placeholder === null ? undefined : { width: placeholder.width.baseVal.value, height: placeholder.height.baseVal.value };
}

export function useLayout(box: Box, hasMiniLogs: boolean, hasRevisions: boolean, hasClientList: boolean): StageLayout {
  const { tokens } = useApp();
  const ordinalsKey = useFrame((frame) => presentOrdinals(frame).join(' '));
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
        ordinals: ordinalsKey.split(' ').map(Number),
        box,
        base: tokens.px('--member-radius') || 56,
        charWidth: tokens.fontWidthFactor(),
        hasMiniLogs,
        hasRevisions,
        isEnlarged,
        namedClients,
        hasClientList,
      }),
    [ordinalsKey, box, hasMiniLogs, hasRevisions, isEnlarged, namedClients, hasClientList, tokens, tokenVersion],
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

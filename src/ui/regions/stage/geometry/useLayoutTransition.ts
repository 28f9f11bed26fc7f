/**
 * Animates members to their new positions when one is added or removed, when they change seats, or when a stop resizes the stage.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useIsScrubbing } from '../../../core/hooks.ts';
import { interpolateLayout, type StageLayout } from './layout.ts';

/** How long members and walls take to reach a new state. */
export function useTransitionMs(): number {
  const { tokens } = useApp();
  return useIsScrubbing() ? 0 : tokens.ms('--dur-wall');
}

/** The layout in transition to `target`, so that everything positioned by it moves together. */
export function useLayoutTransition(target: StageLayout, animatesResize: boolean): StageLayout {
  const { scheduler } = useApp();
  const duration = useTransitionMs();
  const [transition, setTransition] = useState<Transition | undefined>(undefined);
  const shown = useRef(target);
  const layout = useMemo(
    () => (transition?.to === target ? interpolateLayout(transition.from, target, transition.fraction) : target),
    [transition, target],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of `animatesResize` or `duration` alone must not restart a transition
  useLayoutEffect(() => {
    const from = shown.current;
    const isReseated = deepEqual(from.box, target.box) && (from.isMoving || seatsKey(from) !== seatsKey(target));
    if (!(animatesResize || isReseated) || deepEqual(from.members, target.members) || duration === 0) return;
    let since: number | undefined;
    setTransition({ from, to: target, fraction: 0 });
    const stop = scheduler.register((_, nowMs) => {
      since ??= nowMs;
      const left = Math.max(0, 1 - (nowMs - since) / duration);
      if (left === 0) {
        stop();
        setTransition(undefined);
      } else {
        setTransition({ from, to: target, fraction: 1 - left ** 3 });
        scheduler.invalidate();
      }
    }, 'frame');
    return () => void stop();
  }, [target, scheduler]);
  useLayoutEffect(() => {
    shown.current = layout;
  }, [layout]);
  return layout;
}

function seatsKey({ members, apart = [] }: StageLayout): string {
  return `${members.map(({ ordinal }) => ordinal)} ${apart}`;
}

interface Transition {
  readonly from: StageLayout;
  readonly to: StageLayout;
  /** Progress, 0 … 1. */
  readonly fraction: number;
}

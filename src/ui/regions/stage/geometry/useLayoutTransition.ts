/**
 * Animates members to their new positions when one is added or removed, when they change seats, or when a stop resizes the stage.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import type { RunState } from '../../../../workers/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useIsScrubbing, useRun } from '../../../core/hooks.ts';
import { interpolateLayout, type StageLayout } from './layout.ts';

/** How long members and walls take to reach a new state. */
export function useTransitionMs(): number {
  const { tokens } = useApp();
  return useIsScrubbing() ? 0 : tokens.ms('--dur-wall');
}

/** The layout in transition to `target`, so that everything positioned by it moves together. */
export function useLayoutTransition(target: StageLayout, animatesResize: boolean): StageLayout {
  const { scheduler } = useApp();
  const run = useRun();
  const duration = useTransitionMs();
  const shown = useRef(target);
  // It is decided while rendering, so that the stage is not first drawn at the target and then again at the start.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of `animatesResize` or `duration` alone must not restart a transition
  const transition = useMemo((): Transition | undefined => {
    const from = shown.current;
    const isAnimated = animatesResize || (isReseated(from, target) && !isJump(run.state()));
    return isAnimated && duration > 0 && !deepEqual(from.members, target.members) ? { from, duration } : undefined;
  }, [target]);
  const [progress, setProgress] = useState<{ readonly transition: Transition; readonly fraction: number }>();
  const fraction = progress !== undefined && progress.transition === transition ? progress.fraction : 0;
  const layout = useMemo(
    () => (transition === undefined || fraction === 1 ? target : interpolateLayout(transition.from, target, fraction)),
    [transition, target, fraction],
  );
  useLayoutEffect(() => {
    if (transition === undefined) return;
    let since: number | undefined;
    const stop = scheduler.register((_, nowMs) => {
      since ??= nowMs;
      const left = Math.max(0, 1 - (nowMs - since) / transition.duration);
      if (left < 1) setProgress({ transition, fraction: 1 - left ** 3 });
      if (left === 0) stop();
      else scheduler.invalidate();
    }, 'frame');
    return () => void stop();
  }, [transition, scheduler]);
  useLayoutEffect(() => {
    shown.current = layout;
  }, [layout]);
  return layout;
}

/** While paused, `hasJumped` outlasts its jump, but the preview of an action is no part of that. */
function isJump({ hasJumped, waiting }: RunState): boolean {
  return hasJumped && waiting.length === 0;
}

function isReseated(from: StageLayout, to: StageLayout): boolean {
  return deepEqual(from.box, to.box) && (from.isMoving === true || seatsKey(from) !== seatsKey(to));
}

function seatsKey({ members, apart = [] }: StageLayout): string {
  return `${members.map(({ ordinal }) => ordinal)} ${apart}`;
}

interface Transition {
  readonly from: StageLayout;
  /** In ms. */
  readonly duration: number;
}

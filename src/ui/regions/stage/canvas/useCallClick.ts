/** Opens the inspector when a request or response on the canvas is clicked. */
import { type PointerEvent, useRef } from 'react';
import type { CallFrame, Frame } from '../../../../view/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useRun } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Point } from '../geometry/primitives.ts';
import { type CallPosition, callPosition, MAX_WAITING_BUBBLES } from './paint.ts';

interface CallClick {
  /** Hit-tests on pointer down, because the request may have moved by pointer up. */
  readonly press: (event: PointerEvent) => void;
  /** @returns whether the press was on a request, which consumes the click */
  readonly click: () => boolean;
}

export function useCallClick(layout: StageLayout): CallClick {
  const run = useRun();
  const { inspect } = useApp();
  const hasInspector = useHasInspector();
  const pressed = useRef<number | undefined>(undefined);
  return {
    press(event) {
      const { left, top } = event.currentTarget.getBoundingClientRect();
      const isOnControl = event.target instanceof Element && event.target.closest('button, [role=menu]') !== null;
      const point = { x: event.clientX - left, y: event.clientY - top };
      pressed.current = isOnControl || !hasInspector ? undefined : callAt(run.frame(), run.playhead(), layout, point);
    },
    click() {
      const call = pressed.current;
      pressed.current = undefined;
      if (call !== undefined) inspect({ type: 'call', call });
      return call !== undefined;
    },
  };
}

/** The call whose bubble is painted at the point. Of the many calls that share a bubble, it is the oldest. */
export function callAt({ calls }: Pick<Frame, 'calls'>, time: number, layout: StageLayout, point: Point): number | undefined {
  const groups = new Map<string | number, { readonly call: CallFrame; readonly at: CallPosition }[]>();
  for (const call of calls) {
    const at = callPosition(call, time, layout, 0);
    if (at === undefined) continue;
    const key = at.isWaiting ? `${call.member}${at.kind}` : call.id;
    groups.set(key, [...(groups.get(key) ?? []), { call, at }]);
  }
  const ranks = new Map<number, number>();
  for (const group of groups.values()) {
    for (const { call, at } of group.length > MAX_WAITING_BUBBLES ? group.slice(0, 1) : group) {
      const rank = ranks.get(call.member) ?? 0;
      if (at.isWaiting) ranks.set(call.member, rank + 1);
      const { x, y } = callPosition(call, time, layout, rank) ?? at;
      if (Math.hypot(x - point.x, y - point.y) <= layout.glyph * 0.55) return call.id;
    }
  }
  return undefined;
}

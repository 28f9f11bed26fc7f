/** Handles the pointer and the keys on the timeline, which move the playhead and name the markers. */

import { type KeyboardEvent, type PointerEvent, type RefObject, useEffect, useRef, useState } from 'react';
import { clamp } from '../../../base/index.ts';
import type { TimelineEvent } from '../../../view/index.ts';
import { useApp } from '../../core/appContext.tsx';
import { disclosedTimeline, useDisclosure } from '../../core/disclosureContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { startDrag } from '../../core/pointer/drag.ts';
import { createScrub, movePlayhead } from '../../core/run/movePlayhead.ts';
import { edgesOf, everyFrame, scrollSpeedAt } from './edgeScroll.ts';
import { type Plot, timeOf } from './geometry.ts';
import { MarkerTooltip, type PointedMarker } from './MarkerTooltip.tsx';
import { areTogether, type MarkerLayout, markerAt, type PlacedMarker } from './markerLayout.ts';

const SECOND = 1_000_000;
/** Hit radius of a marker, which is also how far the pointer may slip during a click on it, px. */
const MOUSE_RADIUS = 4;
const TOUCH_RADIUS = 12;

/** Just before an event, so that play shows it again; the time of a violation itself, which the panel then shows. */
export function seekTimeOf({ time, kind }: { readonly time: number; readonly kind: string }): number {
  return kind === 'violation' ? time : Math.max(0, time - 1);
}

/**
 * @param labelsHeight the height of the row of labels, px
 * @param markerScale the factor by which the canvas enlarges that row and its markers
 */
export function useScrubbing(
  canvas: RefObject<HTMLCanvasElement | null>,
  plot: RefObject<Plot>,
  labelsHeight: number,
  markerScale: () => number = () => 1,
) {
  const { scheduler } = useApp();
  const run = useRun();
  const markers = useRef<() => MarkerLayout>(() => ({ all: [], drawn: [] }));
  const [pointed, setPointed] = useState<PointedMarker>();
  const disclosure = useDisclosure();
  const stopScrolling = useRef<() => void>(undefined);
  useEffect(() => () => stopScrolling.current?.(), []);
  const closeTooltip = () => setPointed(undefined);
  const seek = (time: number) => movePlayhead(run, scheduler, time);

  function pointAt(marker: PlacedMarker | undefined): void {
    const anchor = canvas.current;
    if (marker === undefined || anchor === null) closeTooltip();
    else if (pointed === undefined || !isSame(marker, pointed.marker)) {
      const { left, top, height } = anchor.getBoundingClientRect();
      const group = markers.current().all.filter((other) => areTogether(other, marker));
      setPointed({ marker, group, anchor, area: new DOMRect(left + marker.x * markerScale(), top, 0, height) });
    }
  }

  /**
   * Closes the tooltip once one of its markers has moved away, or is no longer disclosed.
   *
   * @param painted is called only when the markers are needed
   */
  function onPaint(painted: () => MarkerLayout): void {
    markers.current = painted;
    if (pointed === undefined) return;
    const { all } = painted();
    if (pointed.group.some((named) => !all.some((marker) => isSame(marker, named)))) closeTooltip();
  }

  /** This measures the canvas, so the moves of a drag must not call it. */
  function hitTest({
    clientX,
    clientY,
    pointerType,
  }: Pick<PointerEvent, 'clientX' | 'clientY'> & { readonly pointerType: string }) {
    const { left = 0, top = 0 } = canvas.current?.getBoundingClientRect() ?? {};
    const radius = pointerType === 'touch' ? TOUCH_RADIUS : MOUSE_RADIUS;
    const x = (clientX - left) / markerScale();
    const y = (clientY - top) / markerScale();
    return { left, radius, marker: markerAt(markers.current().drawn, x, y < labelsHeight, radius) };
  }

  function onPointerDown(event: PointerEvent): void {
    const { left, radius, marker } = hitTest(event);
    const scrub = createScrub(run, scheduler, closeTooltip);
    let x = event.clientX - left;
    let hasScrolled = false;
    const speed = () => scrollSpeedAt(plot.current, run.live(), x);

    function scroll(elapsedMs: number): void {
      if (speed() === 0) return;
      hasScrolled = true;
      scrub.moveTo(run.playhead() + speed() * elapsedMs);
    }

    function endScrolling(): void {
      stopScrolling.current?.();
      stopScrolling.current = undefined;
    }

    startDrag(event.currentTarget, event.nativeEvent, {
      tolerance: marker === undefined && speed() >= 0 ? 0 : radius,
      onStart() {
        // A finger cannot hover, so its press names the marker.
        pointAt(event.pointerType === 'touch' ? marker : undefined);
        // Left of the span, a press goes to the latest action that is out of view.
        const target = marker ?? (speed() < 0 ? actionBefore(plot.current.from) : undefined);
        seek(target === undefined ? timeOf(plot.current, x) : seekTimeOf(target));
      },
      onMove(move) {
        closeTooltip();
        x = move.clientX - left;
        if (speed() === 0) endScrolling();
        if (stopScrolling.current !== undefined) return;
        const edges = edgesOf(plot.current, run.live());
        scrub.moveTo(timeOf(plot.current, clamp(x, edges.left, edges.right)));
        if (speed() !== 0) stopScrolling.current = everyFrame(scroll);
      },
      onDrop(drop) {
        endScrolling();
        scrub.drop();
        // The user has looked for a demo, so a marker under the pointer stands for its exact start.
        const found = hasScrolled && speed() === 0 ? hitTest(drop).marker : undefined;
        if (found !== undefined) seek(seekTimeOf(found));
      },
      onCancel() {
        endScrolling();
        scrub.cancel();
      },
    });
  }

  function actionBefore(time: number): TimelineEvent | undefined {
    return disclosedTimeline(run, disclosure).events.findLast((action) => action.time < time);
  }

  function onPointerMove(event: PointerEvent): void {
    if (event.buttons === 0) pointAt(hitTest(event).marker);
  }

  function onPointerLeave({ pointerType }: PointerEvent): void {
    if (pointerType !== 'touch') closeTooltip();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const playhead = run.playhead();
    const { all } = markers.current();
    const { from, to: end } = plot.current;
    // Only the visible span has markers. Beyond its ends, the arrows go from action to action.
    const beyond = disclosedTimeline(run, disclosure).events.filter(({ time }) => time < from || time > end);
    const times = [...all, ...beyond].map(({ time }) => time).sort((a, b) => a - b);
    const markerTime = {
      ArrowUp: times.find((time) => time > playhead),
      ArrowDown: times.findLast((time) => time < playhead),
    }[event.key];
    const to = markerTime ?? { PageUp: playhead - SECOND, PageDown: playhead + SECOND, Home: 0, End: run.live() }[event.key];
    const isAtMarker = ({ time }: PlacedMarker) => time === markerTime;
    pointAt(event.key === 'ArrowUp' ? all.find(isAtMarker) : all.findLast(isAtMarker));
    if (to === undefined) return;
    event.preventDefault();
    seek(to);
  }

  const over = pointed === undefined ? 'time' : 'mark';
  return {
    props: { onPointerDown, onPointerMove, onPointerLeave, onKeyDown, onBlur: closeTooltip, 'data-over': over },
    tooltip: pointed && <MarkerTooltip {...pointed} onClose={closeTooltip} />,
    onPaint,
  };
}

function isSame(a: PlacedMarker, b: PlacedMarker): boolean {
  return a.time === b.time && a.name === b.name && areTogether(a, b);
}

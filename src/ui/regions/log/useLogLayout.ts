/** Chooses the log's columns from its measured width, the frame, and the user's scrolling and zoom. */
import { type RefObject, useCallback, useLayoutEffect, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import {
  type FocusRange,
  type Frame,
  followedRange,
  type LogGrid,
  logGrid,
  logWindow,
  type MemberFrame,
  relevantRange,
} from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useFrame, useRun } from '../../core/hooks.ts';
import { covers, type LogLayout, layoutLog, ROW_LABEL, ROW_LABEL_WITH_ROLE, scaleOf } from './layout.ts';

/** The index that the user has scrolled to, and the edge at which it stays however many columns fit. */
export interface LogScroll {
  readonly edge: 'first' | 'last';
  readonly index: number;
}

interface LogOptions {
  readonly phone: boolean;
  /** Shows exactly these indexes. */
  readonly range: FocusRange | undefined;
  /** Undefined follows the log. */
  readonly scroll: LogScroll | undefined;
  /** Every entry shows its text. */
  readonly isZoomed: boolean;
  /** Finds the leader whose progress markers must fit. */
  readonly markedLeaderOf: (frame: Frame) => MemberFrame | undefined;
}

interface LogLayoutState {
  readonly layout: LogLayout;
  readonly grid: LogGrid;
  /** Factor on the row height. */
  readonly scale: number;
  /** The last index that can be scrolled to. */
  readonly end: number;
  /** Entries of the user's, or differences between the logs, are out of view. */
  readonly hidesRelevant: boolean;
}

export function useLogLayout(body: RefObject<HTMLElement | null>, options: LogOptions): LogLayoutState {
  const { phone, range: exact, scroll, isZoomed, markedLeaderOf } = options;
  const size = useSize(body);
  const messages = useMessages();
  const { exampleCalls } = useRun();
  const scale = exact === undefined ? scaleOf(size) : 1;
  // A new selector would lay out the same frame again in the render that its result causes.
  const select = useCallback(
    (frame: Frame): LogLayoutState => {
      const box = { width: size.width, font: size.font * scale, label: phone ? ROW_LABEL_WITH_ROLE : ROW_LABEL };
      const marked = markedLeaderOf(frame);
      const range = exact ?? relevantRange(frame, exampleCalls, marked);
      const windowOf = (columns: number) => {
        if (scroll === undefined) return exact ?? followedRange(frame, columns, marked);
        return logWindow(frame, {
          columns,
          last: Math.min(range.last, scroll.index + (scroll.edge === 'first' ? columns - 1 : 0)),
        });
      };
      const layout = layoutLog(frame, messages, box, { range, windowOf, mode: exact ? 'exact' : isZoomed ? 'texts' : 'auto' });
      const grid = logGrid(frame, { columns: layout.columns.length, last: layout.last });
      return { layout, grid, scale, end: range.last, hidesRelevant: !covers(layout, range) };
    },
    [size, scale, phone, exact, scroll, isZoomed, markedLeaderOf, exampleCalls, messages],
  );
  return useFrame(select, deepEqual);
}

/** Measures the width of a row, and reads the smallest text size from the `--fs-0` token; px. */
function useSize(ref: RefObject<HTMLElement | null>): { readonly width: number; readonly font: number } {
  const [size, setSize] = useState({ width: 408, font: 12 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = () => {
      const style = getComputedStyle(element);
      const padding = (Number.parseFloat(style.paddingLeft) || 0) + (Number.parseFloat(style.paddingRight) || 0);
      const width = element.clientWidth - padding;
      if (width <= 0) return; // not laid out (yet)
      // The element overrides the token with the scaled size, so it is read from the parent.
      const font = Number.parseFloat(getComputedStyle(element.parentElement ?? element).getPropertyValue('--fs-0')) || 12;
      setSize((now) => (now.width === width && now.font === font ? now : { width, font }));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [ref]);
  return size;
}

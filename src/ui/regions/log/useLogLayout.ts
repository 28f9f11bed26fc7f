/** Chooses the log's layout from its measured width, the relevant range of indexes and the user's zoom. */
import { type RefObject, useLayoutEffect, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { type Frame, highestTerm, type IndexRange, type MemberFrame, relevantRange } from '../../../view/index.ts';
import { useFrame, useRun } from '../../core/hooks.ts';
import { type LogLayout, layoutColumns, layoutLog, showsKeys } from './layout.ts';

/** Width of a row's header in em: name and crown, or on a phone with the role below. */
export const ROW_LABEL = 3.5;
const ROW_LABEL_WITH_ROLE = 6;

interface LogLayoutState {
  readonly layout: LogLayout;
  /** The last index that can be scrolled to. */
  readonly end: number;
  /** Switches between cells with keys and compact cells. */
  readonly toggleZoom: () => void;
}

/**
 * @param range shows exactly these indexes
 * @param markedLeaderOf finds the leader whose progress markers must fit
 */
export function useLogLayout(
  body: RefObject<HTMLElement | null>,
  phone: boolean,
  range: IndexRange | undefined,
  markedLeaderOf: (frame: Frame) => MemberFrame | undefined,
): LogLayoutState {
  const size = useSize(body);
  const { exampleCalls } = useRun();
  const { first, last, term } = useFrame(
    (frame) => ({ ...relevantRange(frame, exampleCalls, markedLeaderOf(frame)), term: highestTerm(frame) }),
    shallow,
  );
  const [zoom, setZoom] = useState<'auto' | 'in' | 'out'>('auto');
  const box = { ...size, label: phone ? ROW_LABEL_WITH_ROLE : ROW_LABEL, term };
  const wanted = { auto: last - first + 1, in: 1, out: Number.POSITIVE_INFINITY };
  const layout = range === undefined ? layoutLog(box, wanted[zoom]) : layoutColumns(box, range.last - range.first + 1);
  const toggleZoom = () => {
    const isAutoDifferent = showsKeys(layoutLog(box, wanted.auto)) !== showsKeys(layout);
    setZoom(isAutoDifferent ? 'auto' : showsKeys(layout) ? 'out' : 'in');
  };
  return { layout, end: last, toggleZoom };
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

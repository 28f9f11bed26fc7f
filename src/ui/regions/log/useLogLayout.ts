/** Chooses the log's columns from its measured width, the frame, and the user's scrolling and zoom. */
import { type RefObject, startTransition, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import {
  type Frame,
  followedRange,
  hasBusyClients,
  type IndexRange,
  type LogGrid,
  logGrid,
  logWindow,
  type MemberFrame,
  relevantRange,
  startUpEnd,
  type TermRun,
  termRuns,
} from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useActivity, useArrangement, useFrame, useHasChallenge, usePainter, useRun, useRunState } from '../../core/hooks.ts';
import type { Painter } from '../../core/rendering/frameScheduler.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';
import { useNamed } from '../../core/useMention.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { drawnGrid } from './drawnGrid.ts';
import { covers, type LogLayout, layoutEnlargedLog, layoutLog, ROW_LABEL, ROW_LABEL_WITH_ROLE, scaleOf } from './layout.ts';

/** Interval between updates of a busy log during playback, ms. Its cells could not be read at the publish rate. */
const BUSY_INTERVAL_MS = 500;
/** The most terms that the scrollbar tells apart. */
const MAX_TERM_RUNS = 60;

/** The index that the user has scrolled to, and the edge at which it stays however many columns fit. */
export interface LogScroll {
  readonly edge: 'first' | 'last';
  readonly index: number;
  /** The user has opened the start-up entries. They are folded again when the log is followed. */
  readonly opensStartUp?: boolean;
}

interface LogOptions {
  readonly phone: boolean;
  /** Shows exactly these indexes. */
  readonly range: IndexRange | undefined;
  /** Undefined follows the log. */
  readonly scroll: LogScroll | undefined;
  /** Every entry shows its text. */
  readonly isZoomed: boolean;
  readonly isEnlarged: boolean;
  /** The start-up entries are folded if they all precede this index. */
  readonly foldsBefore: number;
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
  /** The index of the column that stands for the start-up entries; 0 = they are not folded. */
  readonly folded: number;
  /** Entries of the user's, or differences between the logs, are out of view. */
  readonly hidesRelevant: boolean;
  readonly runs: readonly TermRun[];
}

export function useLogLayout(
  body: RefObject<HTMLElement | null>,
  options: LogOptions,
): LogLayoutState & { readonly isBusy: boolean } {
  const { phone, range: exact, scroll, isZoomed, isEnlarged, markedLeaderOf } = options;
  // The text of a lesson, a note or a challenge may name any entry.
  const isLesson = useActivity(({ type }) => type === 'lesson');
  const hasText = useArrangement(({ isStop, isIsolated, notes }) => isStop || notes.length > 0 || (isLesson && isIsolated));
  const isGuided = useHasChallenge() || hasText;
  const foldsBefore = isGuided ? 0 : options.foldsBefore;
  const size = useSize(body);
  const messages = useMessages();
  const drawn = useDrawn();
  const { outcomes } = useDisclosure();
  const { exampleCalls } = useRun();
  const namedEntries = useNamed('entry');
  // A new selector would lay out the same frame again in the render that its result causes.
  const select = useCallback(
    (frame: Frame): LogLayoutState => {
      const scale = exact === undefined && !isEnlarged ? scaleOf(size) : 1;
      const box = { width: size.width, font: size.font * scale, label: phone ? ROW_LABEL_WITH_ROLE : ROW_LABEL };
      const marked = markedLeaderOf(frame);
      const named = namedEntries.map(Number);
      const relevant = relevantRange(frame, exampleCalls, marked);
      const range = exact ?? { ...relevant, first: Math.min(relevant.first, ...named) };
      const windowOf = (columns: number) => {
        if (scroll === undefined) return exact ?? followedRange(frame, columns, marked, named);
        return logWindow(frame, {
          columns,
          last: Math.min(range.last, scroll.index + (scroll.edge === 'first' ? columns - 1 : 0)),
        });
      };
      const startUp = startUpEnd(frame);
      const folded = startUp < foldsBefore ? startUp : 0;
      const layout = (isEnlarged ? layoutEnlargedLog : layoutLog)(frame, messages, box, {
        range,
        windowOf,
        mode: exact ? 'exact' : isZoomed || scroll?.opensStartUp ? 'texts' : 'auto',
        startUp: folded,
        namesNoop: drawn.internalEntries === true,
        // A lesson draws no entry that it has not introduced.
        namesAnyKind: drawn.internalEntries === true || !(isLesson || isGuided),
        namesInternal: drawn.internalEntries === true && !drawn.notes,
        hasNotes: drawn.notes ?? frame.members.some(({ health }) => health !== 'up'),
      });
      const grid = drawnGrid(logGrid(frame, { columns: layout.columns.length, last: layout.last }), drawn, outcomes);
      const hidesRelevant = !covers(layout, { ...range, first: Math.max(folded, range.first) });
      return { layout, grid, scale, end: range.last, folded, hidesRelevant, runs: termRuns(frame, MAX_TERM_RUNS) };
    },
    [
      size,
      phone,
      exact,
      scroll,
      isZoomed,
      isEnlarged,
      isLesson,
      isGuided,
      foldsBefore,
      markedLeaderOf,
      exampleCalls,
      messages,
      drawn,
      outcomes,
      namedEntries,
    ],
  );
  const sample = useBusySample();
  const sampled = useMemo(() => sample && select(sample), [sample, select]);
  const selectShown = useCallback((frame: Frame) => sampled ?? select(frame), [sampled, select]);
  return { ...useFrame(selectShown, deepEqual), isBusy: sample !== undefined };
}

/**
 * While a busy cluster is playing, a recent frame that is replaced every `BUSY_INTERVAL_MS`; otherwise undefined. Dropping it
 * renders every cell, so a pause is painted first, and that render yields to input.
 */
function useBusySample(): Frame | undefined {
  const isPlaying = useRunState((state) => state.playing);
  const isBusy = useFrame(hasBusyClients);
  const isSampling = isBusy && isPlaying;
  const [sample, setSample] = useState<Frame | undefined>(undefined);
  const sampledAt = useRef(Number.NEGATIVE_INFINITY);
  const paint = useCallback<Painter>(
    (run, nowMs) => {
      if (!isSampling) {
        if (sample !== undefined) startTransition(() => setSample(undefined));
      } else if (nowMs - sampledAt.current >= BUSY_INTERVAL_MS) {
        sampledAt.current = nowMs;
        setSample(run.discreteFrame());
      }
    },
    [isSampling, sample],
  );
  usePainter(paint);
  return isBusy ? sample : undefined;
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
    measure();
    return observeSizes([element], measure);
  }, [ref]);
  return size;
}

/** Chooses the log's columns from its measured width, the frame, and the user's scrolling and zoom. */
import { type RefObject, useCallback, useLayoutEffect, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import {
  type Frame,
  followedRange,
  headlineIndexes,
  highestTerm,
  type IndexRange,
  internalRuns,
  isPresent,
  type LogGrid,
  logEnd,
  logGrid,
  logWindow,
  type MemberFrame,
  relevantRange,
  startUpEnd,
  type TermRun,
  termRuns,
} from '../../../view/index.ts';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useActivity, useArrangement, useClearedAt, useHasChallenge, useRun } from '../../core/hooks.ts';
import { useFrameOfCells } from '../../core/playhead/busyPlayback.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';
import { useNamed } from '../../core/selection/useMention.ts';
import { lengthAt } from '../../core/theme/cssTokens.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { drawnGrid } from './drawnGrid.ts';
import { type CellRoom, fitLargeCells, type LargeCells } from './largeCells.ts';
import {
  boundaryAfter,
  covers,
  type LogLayout,
  layoutEnlargedLog,
  layoutLog,
  ROW_LABEL,
  ROW_LABEL_WITH_ROLE,
  scaleOf,
} from './layout.ts';

/** The most terms that the scrollbar tells apart. */
const MAX_TERM_RUNS = 60;

/** The index that the user has scrolled to, and the edge at which it stays however many columns fit. */
export interface LogScroll {
  readonly edge: 'first' | 'last';
  readonly index: number;
  /** The user has opened folded entries. They are folded again when the log is followed. */
  readonly opensFolds?: boolean;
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
  readonly hasGaps: boolean;
  /** For these two, see `ReplicatedLog`. */
  readonly givenLength: number | undefined;
  readonly isFreePlay: boolean;
  readonly mayFold: boolean;
  /** See `useIsBusy`. */
  readonly isBusy: boolean;
  /** The entry at this index is not folded; 0 = none is selected. */
  readonly selectedIndex: number;
  /** The indexes that a step marks. They are unfolded, and kept in view. */
  readonly stepIndexes: readonly number[];
  /** Finds the leader whose progress markers must fit. */
  readonly markedLeaderOf: (frame: Frame) => MemberFrame | undefined;
}

/** The word of a vote and its sign take this much room; em. */
const BALLOT_WIDTH = 6.2;

interface LogLayoutState {
  readonly layout: LogLayout;
  readonly grid: LogGrid;
  /** Factor on the row height. */
  readonly scale: number;
  readonly largeCells: LargeCells | undefined;
  /** Large cells leave room for the word of a vote after the longest row. */
  readonly hasBallotWords: boolean;
  /** The last index that can be scrolled to. */
  readonly end: number;
  /** The index of the column that stands for the start-up entries; 0 = they are not folded. */
  readonly folded: number;
  /** Entries of the user's, or differences between the logs, are out of view. */
  readonly hidesRelevant: boolean;
  readonly runs: readonly TermRun[];
}

export function useLogLayout(body: RefObject<HTMLElement | null>, options: LogOptions): LogLayoutState {
  const { phone, range: exact, scroll, isZoomed, isEnlarged, isFreePlay, selectedIndex, stepIndexes, markedLeaderOf } = options;
  // The text of a lesson, a note or a challenge may name any entry.
  const isLesson = useActivity(({ type }) => type === 'lesson');
  const hasText = useArrangement(({ isStop, isIsolated, notes }) => isStop || notes.length > 0 || (isLesson && isIsolated));
  const isGuided = useHasChallenge() || hasText;
  const { givenLength: length, hasGaps } = options;
  const mayFold = options.mayFold && !isGuided && length === undefined;
  const size = useSize(body, length !== undefined && !phone);
  const label = phone ? ROW_LABEL_WITH_ROLE : ROW_LABEL;
  const messages = useMessages();
  const drawn = useDrawn();
  const { outcomes } = useDisclosure();
  const { exampleCalls } = useRun();
  const clearedAt = useClearedAt();
  const namedEntries = useNamed('entry');
  // A new selector would lay out the same frame again in the render that its result causes.
  const select = useCallback(
    (frame: Frame): LogLayoutState => {
      const rowCount = frame.members.filter(isPresent).length;
      const term = highestTerm(frame);
      const largeCells = length === undefined ? undefined : fitLargeCells({ ...size, label }, { length, rowCount, term, hasGaps });
      const scale = exact === undefined && !isEnlarged && !largeCells ? scaleOf(size) : 1;
      const box = { width: size.width, font: largeCells?.font ?? size.font * scale, label };
      const marked = markedLeaderOf(frame);
      const named = [...namedEntries.map(Number), ...stepIndexes];
      const relevant = relevantRange(frame, exampleCalls, marked);
      const range = exact ?? { ...relevant, first: largeCells ? 1 : Math.min(relevant.first, ...named) };
      const windowOf = (columns: number) => {
        if (scroll === undefined) return exact ?? followedRange(frame, columns, marked, named);
        return logWindow(frame, {
          columns,
          last: Math.min(range.last, scroll.index + (scroll.edge === 'first' ? columns - 1 : 0)),
        });
      };
      const startUp = foldedStartUp(frame, stepIndexes);
      const folded = mayFold && (selectedIndex === 0 || selectedIndex > startUp) ? startUp : 0;
      // Scrolling counts columns, so it opens the runs.
      const foldsRuns = mayFold && isFreePlay && scroll === undefined;
      const layout = (isEnlarged && !largeCells ? layoutEnlargedLog : layoutLog)(frame, messages, box, {
        range,
        windowOf,
        marked: scroll === undefined ? stepIndexes : [],
        mode: exact ? 'exact' : isZoomed || scroll?.opensFolds ? 'texts' : 'auto',
        startUp: folded,
        runs: foldsRuns ? internalRuns(frame, startUp, [selectedIndex, ...named, ...headlineIndexes(frame)]) : [],
        cellSize: largeCells,
        hasCommitColumn:
          isFreePlay || largeCells !== undefined || drawn.notes === true || frame.members.some(({ health }) => health !== 'up'),
        hasDiscarded: isFreePlay,
        clearedAt,
        namesNoop: drawn.internalEntries === true,
        // A lesson draws no entry that it has not introduced.
        namesAnyKind: drawn.internalEntries === true || !(isLesson || isGuided),
        namesInternal: drawn.internalEntries === true && !drawn.notes,
        labelsInternal: foldsRuns && largeCells === undefined,
        hasNotes: drawn.notes === true,
      });
      const grid = drawnGrid(logGrid(frame, { columns: layout.columns.length, last: layout.last }, clearedAt), drawn, outcomes);
      const hidesRelevant = !covers(layout, { ...range, first: Math.max(folded, range.first) });
      const hasBallotWords = largeCells !== undefined && fitsBallotWords(frame, layout, box.width);
      const runs = termRuns(frame, MAX_TERM_RUNS);
      return { layout, grid, scale, largeCells, hasBallotWords, end: range.last, folded, hidesRelevant, runs };
    },
    [
      size,
      clearedAt,
      label,
      length,
      hasGaps,
      exact,
      scroll,
      isZoomed,
      isEnlarged,
      isLesson,
      isGuided,
      isFreePlay,
      mayFold,
      selectedIndex,
      stepIndexes,
      markedLeaderOf,
      exampleCalls,
      messages,
      drawn,
      outcomes,
      namedEntries,
    ],
  );
  return useFrameOfCells(select, deepEqual, options.isBusy);
}

function fitsBallotWords({ members }: Frame, layout: LogLayout, width: number): boolean {
  const lastIndex = Math.max(...members.map(({ log }) => logEnd(log)));
  const rowsEnd = boundaryAfter(lastIndex - layout.first + 1, layout);
  return layout.discarded === undefined && rowsEnd + BALLOT_WIDTH * layout.font <= width;
}

/** The last of the start-up entries that one column stands for, which ends before any marked one; 0 = none. */
function foldedStartUp(frame: Frame, marked: readonly number[]): number {
  const end = Math.min(startUpEnd(frame), ...marked.map((index) => index - 1));
  return end > 1 ? end : 0;
}

type LogSize = Omit<CellRoom, 'label'>;

const INITIAL_SIZE: LogSize = { width: 408, height: Number.POSITIVE_INFINITY, font: 12, maxCell: 64 };
/** A log that is shown again usually has its old size. Starting from that saves rendering every cell twice. */
const latestSizes = new WeakMap<AppServices, LogSize>();

/**
 * Measures the width of a row, and reads the smallest text size and the largest cell from their tokens.
 *
 * @param hasOwnHeight the box's height does not depend on its rows, and is measured too
 */
function useSize(ref: RefObject<HTMLElement | null>, hasOwnHeight: boolean): LogSize {
  const app = useApp();
  const [size, setSize] = useState(latestSizes.get(app) ?? INITIAL_SIZE);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = () => {
      const style = getComputedStyle(element);
      const padding = (Number.parseFloat(style.paddingLeft) || 0) + (Number.parseFloat(style.paddingRight) || 0);
      const width = element.clientWidth - padding;
      if (width <= 0) return; // not laid out (yet)
      // The element overrides the token with the scaled size, so it is read from the parent.
      const font = lengthAt(element.parentElement ?? element, '--fs-0') || 12;
      const height = hasOwnHeight ? element.clientHeight : Number.POSITIVE_INFINITY;
      const next = { width, height, font, maxCell: lengthAt(element, '--large-cell') || 64 };
      latestSizes.set(app, next);
      setSize((now) => (deepEqual(now, next) ? now : next));
    };
    measure();
    return observeSizes([element], measure);
  }, [app, ref, hasOwnHeight]);
  return size;
}

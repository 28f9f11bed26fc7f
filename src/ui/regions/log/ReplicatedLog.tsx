/** The replicated log as a grid of members by indexes. The columns that fit the box are shown; the rest is scrolled to. */
import {
  type FocusEvent,
  type KeyboardEvent,
  type PointerEvent,
  useCallback,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { deepEqual } from '../../../base/index.ts';
import { committedTerm, type Frame, followedRange, type IndexRange, type LogRow, markedLeader } from '../../../view/index.ts';
import { ViewHeader } from '../../components/ViewHeader.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { useArrangement, useFrame, useIsScrubbing, usePageState, useRun, useSelection } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useIsBusy } from '../../core/playhead/busyPlayback.ts';
import { useAnimatesChanges } from '../../core/playhead/useAnimatesChanges.ts';
import { startDrag, TOUCH_TOLERANCE } from '../../core/pointer/drag.ts';
import { useLatest } from '../../core/rendering/useLatest.ts';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { useNamed } from '../../core/selection/useMention.ts';
import { DrawnContext, useDrawn } from '../../core/views/drawnContext.ts';
import { isSimplified } from '../../core/views/drawnParts.ts';
import { Axis } from './Axis.tsx';
import { BackToStore } from './BackToStore.tsx';
import { EntryTooltip, type TooltipAnchor, tooltipBoxOf } from './EntryTooltip.tsx';
import { activeCell, type CellPosition, moveCell, skipFolded } from './gridNavigation.ts';
import { useHighlight } from './highlight.ts';
import { LogScrollbar } from './LogScrollbar.tsx';
import { CellLegend, HeaderNote, ProgressButton, useOffersProgress, ZoomButton } from './LogTools.tsx';
import { boundaryAfter } from './layout.ts';
import { MemberRow } from './MemberRow.tsx';
import { ProgressLegend } from './ProgressLegend.tsx';
import { RowMarkers } from './ProgressMarkers.tsx';
import styles from './ReplicatedLog.module.css';
import { ReplicaCount } from './StepMarks.tsx';
import { sizeProperties } from './sizeProperties.ts';
import { useKeyOffset } from './useKeyOffset.ts';
import { type LogScroll, useLogLayout } from './useLogLayout.ts';
import { useLogMarks, useRevealedRow } from './useLogMarks.ts';

interface ReplicatedLogProps {
  /** Shows exactly these indexes, without controls, as in an exported image. */
  readonly range?: IndexRange | undefined;
  /** The type is as large as the width allows. */
  readonly isEnlarged?: boolean;
  /**
   * `compact` has one line a row, whatever its box. `belowStage` has the type of the stage's labels. `touch` has rows for a finger,
   * and `bare` is that without the header.
   */
  readonly form?: 'compact' | 'belowStage' | 'touch' | 'bare' | undefined;
  /** No text speaks of single entries. It folds internal ones, marks discarded ones, and has the commit indexes in Simple too. */
  readonly isFreePlay?: boolean;
  /** A panel needs the room below it, so a step's marks get no gaps between the rows, and no count. */
  readonly keepsHeight?: boolean;
  /** The run starts from given logs of this length, whose cells fill the box. Except in `touch`, the box must have a height. */
  readonly givenLength?: number | undefined;
}

export function ReplicatedLog(props: ReplicatedLogProps) {
  const { range, isEnlarged = false, form, isFreePlay = false, keepsHeight = false, givenLength } = props;
  const messages = useMessages();
  const { arrangement, selection, inspect } = useApp();
  const hasInspector = useHasInspector();
  const run = useRun();
  const drawn = useDrawn();
  const phone = form === 'touch' || form === 'bare';
  const body = useRef<HTMLDivElement>(null);
  const [scroll, setScroll] = useKeptState<LogScroll | undefined>('log.scroll', undefined);
  const namedEntries = useNamed('entry');
  const marks = useLogMarks(keepsHeight, givenLength !== undefined);
  // A text or a step that names entries takes the log back from wherever the user has scrolled it.
  useEffect(
    () => setScroll((own) => (namedEntries.length + marks.cells.length > 0 ? undefined : own)),
    [namedEntries, marks.cells, setScroll],
  );
  useRevealedRow(body, marks.focusedMember);
  const [isZoomed, setZoomed] = useKeptState('log.isZoomed', false);
  const selected = useSelection((state) => (state.selected?.type === 'entry' ? state.selected : undefined));
  const showsProgress = usePageState((page) => page.showsProgress);
  const selectedMember = useSelection((state) => (showsProgress && state.selected?.type === 'member' ? state.selected.member : 0));
  const markedLeaderOf = useCallback(
    (frame: Frame) => (showsProgress ? markedLeader(frame, selectedMember) : undefined),
    [showsProgress, selectedMember],
  );
  const marked = useFrame((frame) => markedLeaderOf(frame)?.ordinal ?? 0);
  const offersProgress = useOffersProgress(showsProgress);
  const isOpen = scroll?.opensFolds === true;
  const mayFold = range === undefined && form !== 'belowStage' && form !== 'bare' && !isZoomed && !showsProgress && !isOpen;
  const isBusy = useIsBusy();
  const { layout, grid, scale, largeCells, hasBallotWords, end, folded, hidesRelevant, runs } = useLogLayout(body, {
    phone,
    range,
    scroll: range === undefined ? scroll : undefined,
    isZoomed,
    isEnlarged,
    givenLength,
    hasGaps: showsProgress || marks.hasGaps,
    isFreePlay,
    mayFold,
    isBusy,
    selectedIndex: selected?.index ?? 0,
    stepIndexes: marks.indexes,
    markedLeaderOf,
  });
  const columns = layout.columns.length;
  const drawnInRows = useMemo(() => (isOpen ? ({ ...drawn, internalEntries: true } as const) : drawn), [drawn, isOpen]);
  const highlighted = useHighlight();
  const animates = useAnimatesChanges();
  const [active, setActive] = useState<CellPosition | undefined>(undefined);
  const [tip, setTip] = useState<TooltipAnchor | undefined>(undefined);
  const titleId = useId();

  const rows = grid.groups.flatMap((group) => group.rows);
  const order = marks.hasGaps ? rows.map(({ member }) => member) : [];
  const hasMarkers = marked > 0 || marks.nextIndexes.length > 0;
  const hasLegend = largeCells !== undefined && marks.hasGaps;
  const hasButtons = range === undefined && drawn.panels;
  const overflows = end - Math.max(0, folded - 1) > columns;
  const hasScrollbar = range === undefined && (isOpen || (overflows && (hidesRelevant || isZoomed || scroll !== undefined)));
  const activeInGrid = activeCell(active, rows, grid);
  const tabbable = activeInGrid && skipFolded(activeInGrid, layout);
  const foldsFromAt = (index: number) => layout.columns[index - layout.first]?.foldsFrom;
  // Beside large cells, the label and the numbers would be read as indexes. The commit bars say the same.
  const hasCommitIndexes = drawn.commit === true && (drawn.notes === true || isFreePlay) && largeCells === undefined;
  const isScrubbing = useIsScrubbing();
  // A user who works with the cells needs each to keep its entry.
  const isStreaming = (isScrubbing && overflows) || (isBusy && active === undefined && tip === undefined);
  // Hidden text is laid out too, and nobody can listen to it at these speeds.
  const isDescribed = !isScrubbing && !isStreaming;
  const keyOffset = useKeyOffset(layout, isStreaming, active === undefined);
  const wantsFocus = useRef(false);
  const hasFocus = useRef(false);

  /** Scrolls by as many columns as `to` is from the last one. */
  const scrollTo = (to: number) => {
    if (to === grid.last) return;
    setTip(undefined);
    // Scrolling to the end follows the log again, unless that would show earlier indexes.
    const frame = run.publishedFrame();
    if (to >= end && followedRange(frame, columns, markedLeaderOf(frame)).last >= end) setScroll(undefined);
    else if (to < grid.last) setScroll({ ...scroll, edge: 'first', index: Math.max(1, folded, to - columns + 1) });
    else setScroll({ ...scroll, edge: 'last', index: to });
  };

  const scrollBy = useLatest((shift: number) => scrollTo(grid.last + shift));
  const startPan = ({ currentTarget, nativeEvent: press }: PointerEvent) => {
    if (press.pointerType === 'mouse') return;
    const columnWidth = boundaryAfter(columns, layout) / columns;
    const shiftAt = ({ clientX }: MouseEvent) => Math.trunc((press.clientX - clientX) / columnWidth);
    startDrag(currentTarget, press, {
      tolerance: TOUCH_TOLERANCE,
      onMove: (event, before) => scrollBy.current(shiftAt(event) - shiftAt(before)),
    });
  };

  useEffect(() => {
    // Focuses the cell that the keyboard moved to, whose column may only just have been rendered, or the one that
    // takes over from a focused cell that has scrolled out.
    const hasLostFocus = hasFocus.current && isFocusFree();
    if (!(wantsFocus.current || hasLostFocus) || tabbable === undefined) return;
    wantsFocus.current = false;
    const cell = body.current?.querySelector(`td[data-member="${tabbable.member}"][data-index="${tabbable.index}"]`);
    const target = cell?.querySelector('button') ?? cell;
    if (target instanceof HTMLElement) target.focus({ preventScroll: hasLostFocus });
  });

  // Scrolls to an entry that was selected from the Store, shows its text, and focuses it in a row that has it.
  const revealsEntry = useArrangement((shown) => shown.focusTarget === 'entry');
  useEffect(() => {
    if (!revealsEntry || selected === undefined) return;
    arrangement.dispatch({ type: 'set', focusTarget: undefined });
    const { index } = selected;
    const holder = run.frame().members.find((member) => member.appliedIndex >= index);
    wantsFocus.current = true;
    setActive({ member: holder?.ordinal ?? 1, index });
    setScroll({ edge: 'first', index });
    setZoomed(true);
  }, [revealsEntry, selected, arrangement, run, setScroll, setZoomed]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a tooltip's position is stale once the cells have been resized
  useEffect(() => setTip(undefined), [boundaryAfter(columns, layout)]);

  /** The cell that contains an event's target, and its entry. */
  const cellOf = (target: EventTarget) => {
    const element = target instanceof Element ? target.closest('td[data-member]') : null;
    if (!(element instanceof HTMLTableCellElement)) return undefined;
    const column = [...(element.parentElement?.querySelectorAll('td[data-member]') ?? [])].indexOf(element);
    const indexes = layout.columns.flatMap(({ isFolded }, at) => (isFolded ? [] : layout.first + at));
    const position = { member: Number(element.dataset.member), index: indexes[column] ?? layout.last };
    // A compacted cell stands for the committed entry at its index.
    const term =
      element.dataset.compacted === undefined
        ? Number(element.dataset.term ?? 0)
        : committedTerm(run.publishedFrame(), position.index);
    const entry = { type: 'entry', term, index: position.index } as const;
    return { element, position, selectable: term === 0 || foldsFromAt(position.index) !== undefined ? undefined : entry };
  };

  const onPointerMove = (event: PointerEvent) => {
    // Ignores events without movement, which fire when the layout changes under a resting pointer.
    if (event.pointerType === 'touch' || (event.movementX === 0 && event.movementY === 0)) return;
    const found = cellOf(event.target);
    if (found === undefined || (tip?.member === found.position.member && tip.index === found.position.index)) return;
    selection.getState().hover(found.selectable);
    setTip({ ...found.position, box: tooltipBoxOf(found.element) });
  };

  const leave = () => {
    selection.getState().hover(undefined);
    setTip(undefined);
  };

  const onFocus = (event: FocusEvent) => {
    const found = cellOf(event.target);
    if (found === undefined) return;
    hasFocus.current = true;
    setActive(found.position);
    if (!found.element.matches(':focus-visible')) return;
    selection.getState().hover(found.selectable);
    setTip({ ...found.position, box: tooltipBoxOf(found.element) });
  };

  const choose = (target: EventTarget) => {
    const found = cellOf(target);
    const foldsFrom = found && foldsFromAt(found.position.index);
    if (found !== undefined && foldsFrom !== undefined) {
      wantsFocus.current = true;
      setActive({ ...found.position, index: foldsFrom });
      setScroll({ edge: 'first', index: foldsFrom, opensFolds: true });
    }
    if (found?.selectable === undefined) return;
    const { selected: now, select } = selection.getState();
    const isShown = !hasInspector || arrangement.getState().panels.includes('inspector');
    if (isShown) select(deepEqual(now, found.selectable) ? undefined : found.selectable);
    else inspect(found.selectable);
    setTip({ ...found.position, box: tooltipBoxOf(found.element) });
  };

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') {
      choose(event.target);
      event.preventDefault();
      return;
    }
    if (tabbable === undefined) return;
    const moved = moveCell(event.key, tabbable, rows, { first: Math.max(1, folded), last: end }, columns);
    if (moved === undefined) return;
    const to = skipFolded(moved, layout, moved.index < tabbable.index ? -1 : 1);
    event.preventDefault();
    wantsFocus.current = true;
    setActive(to);
    if (to.index < grid.first) scrollTo(to.index + columns - 1);
    else if (to.index > grid.last) scrollTo(to.index);
  };

  return (
    <section
      className={styles.log}
      aria-labelledby={titleId}
      data-region="log"
      data-first={grid.first}
      data-last={grid.last}
      data-form={form}
      data-has-gaps={showsProgress || marks.hasGaps || undefined}
      data-has-large-cells={largeCells !== undefined || undefined}
      data-has-count={marks.hasGaps || undefined}
    >
      <ViewHeader className={styles.header} titleId={titleId} title={drawn.notes ? messages.log.title : messages.log.plainTitle}>
        {hasScrollbar ? (
          <LogScrollbar
            first={grid.first === folded ? 1 : grid.first}
            last={grid.last}
            end={end}
            runs={runs}
            onScroll={scrollTo}
            onRestore={() => setScroll(scroll)}
            onFollow={scroll === undefined ? undefined : () => setScroll(undefined)}
          />
        ) : (
          <HeaderNote namesMarker={!offersProgress && !marks.hasGaps && marks.nextIndexes.length > 0} hasLegend={hasLegend} />
        )}
        {!hasScrollbar && grid.entriesAfter > 0 && (
          <small className={styles.offscreen}>{messages.log.moreEntries(grid.entriesAfter)}</small>
        )}
        {hasButtons && offersProgress && <ProgressButton />}
        {hasButtons && <ZoomButton isZoomed={isZoomed} onChange={setZoomed} />}
      </ViewHeader>
      <div
        ref={body}
        className={styles.body}
        style={sizeProperties(layout.font, scale, largeCells)}
        onPointerLeave={leave}
        onPointerDown={startPan}
      >
        <table
          // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a WAI-ARIA grid, with arrow keys and selection
          role="grid"
          aria-labelledby={titleId}
          aria-rowcount={rows.length + 1}
          aria-colcount={Math.max(end, layout.last)}
          className={styles.grid}
          onPointerMove={onPointerMove}
          onFocus={onFocus}
          onBlur={() => {
            hasFocus.current = false;
            leave();
          }}
          onClick={(event) => choose(event.target)}
          onKeyDown={onKeyDown}
          onWheel={(event) => {
            const shift = event.shiftKey ? event.deltaY : event.deltaX;
            if (Math.abs(shift) > 2) scrollTo(grid.last + Math.sign(shift));
          }}
        >
          <Axis
            layout={layout}
            hasCommitIndexes={hasCommitIndexes}
            keyOffset={keyOffset}
            isStreaming={isStreaming}
            isDescribed={isDescribed}
            stepCells={marks.cells}
          />
          <DrawnContext value={drawnInRows}>
            {grid.groups.map((group, at) => (
              <tbody
                // biome-ignore lint/suspicious/noArrayIndexKey: a partition and its heal keep the rows of the first group
                key={at}
                data-island={group.label === '' ? undefined : group.label}
                data-quorum={group.hasQuorum}
                data-partly-split={grid.isPartlySplit || undefined}
              >
                {group.rows.map((row, position) => (
                  <MemberRow
                    key={row.member}
                    row={row}
                    layout={layout}
                    walled={at > 0 && position === 0}
                    group={group.label}
                    phone={phone}
                    hasCommitIndexes={hasCommitIndexes}
                    animates={animates}
                    keyOffset={keyOffset}
                    isStreaming={isStreaming}
                    isDescribed={isDescribed}
                    tabbable={tabbable}
                    highlighted={highlighted}
                    selected={selected}
                    stepCells={marks.cells}
                    isStepSubject={marks.members.includes(row.member)}
                    isOverwriteStep={marks.isOverwrite}
                    hasBallotWords={hasBallotWords}
                    order={order}
                    markers={
                      hasMarkers && (
                        <RowMarkers member={row.member} markedLeader={marked} marks={marks} layout={layout} hasLegend={hasLegend} />
                      )
                    }
                  />
                ))}
              </tbody>
            ))}
          </DrawnContext>
        </table>
        {marks.hasGaps && <ReplicaCount count={marks.count} layout={layout} />}
        {hasLegend && <CellLegend namesMarker={!showsProgress && hasMarkers} rows={rows} />}
      </div>
      {range === undefined && selected !== undefined && <BackToStore term={selected.term} index={selected.index} />}
      {showsProgress && <ProgressLegend leader={marked} />}
      {tip !== undefined && foldsFromAt(tip.index) === undefined && !isSimplified(drawn) && <CellTooltip tip={tip} rows={rows} />}
    </section>
  );
}

function CellTooltip({ tip, rows }: { readonly tip: TooltipAnchor; readonly rows: readonly LogRow[] }) {
  const row = rows.find((each) => each.member === tip.member);
  const cell = row?.cells.find((each) => each.index === tip.index);
  return row === undefined || cell === undefined ? undefined : <EntryTooltip name={row.name} cell={cell} box={tip.box} />;
}

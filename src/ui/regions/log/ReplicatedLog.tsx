/** The replicated log as a grid of members by indexes. It follows the commit line and can be scrolled back to the first entry. */
import {
  type FocusEvent,
  type KeyboardEvent,
  type PointerEvent,
  useCallback,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { deepEqual } from '../../../base/index.ts';
import { type LogGrid, type LogRow, logGrid, newestIndex } from '../../../view/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useFrame, useMedia, useSelection } from '../../core/hooks.ts';
import type { Selectable } from '../../core/stores/selection.ts';
import { EntryTooltip, type TooltipAnchor, tooltipBoxOf } from './EntryTooltip.tsx';
import { activeCell, type CellPosition, moveCell } from './gridNavigation.ts';
import { useHighlight } from './highlight.ts';
import { LogScrollbar } from './LogScrollbar.tsx';
import { CELL_GAP, type LogLayout, layoutLog, slotOf } from './layout.ts';
import { MemberRow } from './MemberRow.tsx';
import styles from './ReplicatedLog.module.css';

/** Width of a row's header in px: name and crown, or with the role below where there is no strip of older entries. */
const LABEL = 40;
const LABEL_WITH_ROLE = 72;
/** Cells wider than this occur in presentation mode, px. */
const LARGE_CELL = 100;
/** Above each of these numbers of rows, the rows get denser. */
const DENSE_ROWS = 5;
const DENSEST_ROWS = 7;

export function ReplicatedLog() {
  const messages = useMessages();
  const { selection } = useApp();
  const phone = useMedia(PHONE);
  const body = useRef<HTMLDivElement>(null);
  const { width, cell } = useSize(body);
  const [last, setLast] = useState<number | undefined>(undefined); // undefined: follows the commit line
  const label = phone || cell > LARGE_CELL ? LABEL_WITH_ROLE : LABEL;
  const end = useFrame((frame) => Math.max(newestIndex(frame), frame.flag + 1));
  const layout = layoutLog(width, label, cell, end, !phone);
  const { columns, older } = layout;
  const grid = useFrame((frame) => logGrid(frame, { columns, older, last }), deepEqual);
  const lit = useHighlight();
  const selected = useSelection((state) => state.selected);
  const [active, setActive] = useState<CellPosition | undefined>(undefined);
  const [tip, setTip] = useState<TooltipAnchor | undefined>(undefined);
  const titleId = useId();

  const rows = grid.groups.flatMap((group) => group.rows);
  const scrollable = end > columns;
  const tabbable = activeCell(active, rows, grid);
  const wantsFocus = useRef(false);
  /** The pointer position and last visible index at the start of a touch pan. */
  const pan = useRef<{ readonly x: number; readonly last: number } | undefined>(undefined);

  const scrollTo = useCallback(
    (to: number) => {
      setTip(undefined);
      setLast(to >= end ? undefined : Math.max(columns, to));
    },
    [columns, end],
  );

  useEffect(() => {
    // Focuses the cell that the keyboard moved to, whose column may only just have been rendered.
    if (!wantsFocus.current || tabbable === undefined) return;
    wantsFocus.current = false;
    const target = body.current?.querySelector(`td[data-member="${tabbable.member}"][data-index="${tabbable.index}"]`);
    if (target instanceof HTMLElement) target.focus();
  });

  /** The cell that contains an event's target, and its entry. */
  const cellOf = (
    target: EventTarget,
  ): { readonly element: HTMLElement; readonly place: CellPosition; readonly thing: Selectable | undefined } | undefined => {
    const element = target instanceof Element ? target.closest('td[data-index]') : null;
    if (!(element instanceof HTMLElement)) return undefined;
    const place = { member: Number(element.dataset.member), index: Number(element.dataset.index) };
    const term = Number(element.dataset.term ?? 0);
    return { element, place, thing: term === 0 ? undefined : { type: 'entry', term, index: place.index } };
  };

  const onPointerMove = (event: PointerEvent) => {
    // Ignores events without movement, which fire when the layout changes under a resting pointer.
    if (event.pointerType === 'touch' || (event.movementX === 0 && event.movementY === 0)) return;
    const found = cellOf(event.target);
    if (found === undefined || (tip?.member === found.place.member && tip.index === found.place.index)) return;
    selection.getState().hover(found.thing);
    setTip({ ...found.place, box: tooltipBoxOf(found.element) });
  };

  const leave = () => {
    selection.getState().hover(undefined);
    setTip(undefined);
  };

  const onFocus = (event: FocusEvent) => {
    const found = cellOf(event.target);
    if (found === undefined) return;
    setActive(found.place);
    if (!found.element.matches(':focus-visible')) return;
    selection.getState().hover(found.thing);
    setTip({ ...found.place, box: tooltipBoxOf(found.element) });
  };

  const choose = (target: EventTarget) => {
    const found = cellOf(target);
    if (found?.thing === undefined) return;
    const { selected: now, select } = selection.getState();
    select(deepEqual(now, found.thing) ? undefined : found.thing);
    setTip({ ...found.place, box: tooltipBoxOf(found.element) });
  };

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' || event.key === ' ') {
      choose(event.target);
      event.preventDefault();
      return;
    }
    if (tabbable === undefined) return;
    const to = moveCell(event.key, tabbable, rows, end, columns);
    if (to === undefined) return;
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
      data-flag={grid.flag}
      data-phone={phone || undefined}
      data-dense={rows.length > DENSEST_ROWS ? 'most' : rows.length > DENSE_ROWS || undefined}
    >
      <header className={styles.header}>
        <h2 id={titleId} className={styles.title}>
          {messages.log.title}
        </h2>
        {scrollable ? (
          <LogScrollbar
            first={grid.first}
            last={grid.last}
            end={end}
            flag={grid.flag}
            onScroll={scrollTo}
            away={last !== undefined}
          />
        ) : (
          <small className={styles.note}>{messages.log.perMember}</small>
        )}
      </header>
      <div
        ref={body}
        className={styles.body}
        onPointerLeave={leave}
        onPointerDown={(event) => {
          pan.current = event.pointerType === 'touch' ? { x: event.clientX, last: grid.last } : undefined;
        }}
        onPointerMove={(event) => {
          const by = pan.current === undefined ? 0 : Math.round((pan.current.x - event.clientX) / (cell + CELL_GAP));
          if (pan.current !== undefined && pan.current.last + by !== grid.last && by !== 0) scrollTo(pan.current.last + by);
        }}
        onPointerUp={() => {
          pan.current = undefined;
        }}
        onPointerCancel={() => {
          pan.current = undefined;
        }}
      >
        <table
          // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a WAI-ARIA grid, with arrow keys and selection
          role="grid"
          aria-labelledby={titleId}
          aria-rowcount={rows.length + 1}
          aria-colcount={end}
          className={styles.grid}
          onPointerMove={onPointerMove}
          onFocus={onFocus}
          onBlur={leave}
          onClick={(event) => choose(event.target)}
          onKeyDown={onKeyDown}
          onWheel={(event) => {
            const by = event.shiftKey ? event.deltaY : event.deltaX;
            if (Math.abs(by) > 2) scrollTo(grid.last + Math.sign(by));
          }}
        >
          <Axis grid={grid} layout={layout} end={end} />
          {grid.groups.map((group, at) => (
            <tbody
              key={group.label}
              className={styles.group}
              data-island={group.label === '' ? undefined : group.label}
              data-quorum={group.hasQuorum}
              data-walled={at > 0 || undefined}
            >
              {group.rows.map((row) => (
                <MemberRow
                  key={row.member}
                  row={row}
                  layout={layout}
                  label={label}
                  phone={phone}
                  tabbable={tabbable}
                  lit={lit}
                  selected={selected}
                />
              ))}
            </tbody>
          ))}
        </table>
        <CommitLine grid={grid} layout={layout} cell={cell} />
        {grid.beyond > 0 && grid.flag <= grid.last && <span className={styles.beyond}>{messages.log.beyond(grid.beyond)}</span>}
      </div>
      {tip !== undefined && <CellTooltip tip={tip} rows={rows} />}
    </section>
  );
}

/** The header row of indexes. */
function Axis({ grid, layout, end }: { readonly grid: LogGrid; readonly layout: LogLayout; readonly end: number }) {
  const messages = useMessages();
  const strip = layout.older > 0 && grid.first > 1;
  return (
    <thead>
      <tr className={styles.axis}>
        <th scope="col" className={styles.corner} style={{ width: layout.cellsAt }}>
          <span className="visually-hidden">{messages.log.member}</span>
          {strip && (
            <span className={styles.olderIndexes} aria-hidden="true">
              {messages.log.older(Math.max(1, grid.first - layout.older), grid.first - 1)}
            </span>
          )}
        </th>
        {Array.from({ length: grid.last - grid.first + 1 }, (_, at) => grid.first + at).map((index) => (
          <th
            key={slotOf(index, layout)}
            scope="col"
            aria-colindex={index}
            aria-label={messages.log.index(index)}
            className={styles.index}
            data-next={(index === grid.flag + 1 && index < end) || undefined}
          >
            {index}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** The commit line across all rows, after the highest commit index that any member has ever known. */
function CommitLine({ grid, layout, cell }: { readonly grid: LogGrid; readonly layout: LogLayout; readonly cell: number }) {
  const messages = useMessages();
  const pitch = cell + CELL_GAP;
  const at = Math.max(grid.first - 1, Math.min(grid.last, grid.flag));
  const side = grid.flag > grid.last ? 'after' : grid.flag < grid.first - 1 ? 'before' : 'at';
  return (
    <div className={styles.flag} data-side={side} style={{ left: layout.cellsAt + (at - grid.first + 1) * pitch - CELL_GAP / 2 }}>
      <span className={styles.flagText}>
        {grid.flag === 0 ? messages.log.nothingCommitted : messages.log.committedTo(grid.flag)}
      </span>
    </div>
  );
}

function CellTooltip({ tip, rows }: { readonly tip: TooltipAnchor; readonly rows: readonly LogRow[] }) {
  const row = rows.find((each) => each.member === tip.member);
  const cell = row?.cells.find((each) => each.index === tip.index);
  return row === undefined || cell === undefined ? undefined : <EntryTooltip name={row.name} cell={cell} box={tip.box} />;
}

/** Measures the width of a row, and reads that of a cell from the `--cell-w` token; px. */
function useSize(ref: { readonly current: HTMLElement | null }): { readonly width: number; readonly cell: number } {
  const [size, setSize] = useState({ width: 352, cell: 60 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = () => {
      const style = getComputedStyle(element);
      const padding = (Number.parseFloat(style.paddingLeft) || 0) + (Number.parseFloat(style.paddingRight) || 0);
      const width = element.clientWidth - padding;
      if (width <= 0) return; // not laid out (yet)
      const cell = Number.parseFloat(style.getPropertyValue('--cell-w')) || 60;
      setSize((now) => (now.width === width && now.cell === cell ? now : { width, cell }));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [ref]);
  return size;
}

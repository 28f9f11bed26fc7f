/** The end of a member's log: a few cells with their terms, filled as in the Raft log, their indexes, and the commit bar. */
import { type CSSProperties, createContext, useContext } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { type MarkedCell, type MiniCell, markAt } from '../../../../view/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useAnimatesChanges, useIsChangeAnimated } from '../../../core/playhead/useAnimatesChanges.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { useHighlight } from '../../log/highlight.ts';
import { SignShape } from '../../log/StepMarks.tsx';
import type { MemberSizes } from '../geometry/layoutTypes.ts';
import { indexRowHeight, MINI_LOG_PADDING, miniCellHeight, noteFontSize } from '../geometry/memberBounds.ts';
import { MINI_CELL_GAP as GAP, lastIndexText } from '../geometry/miniLogColumns.ts';
import { round } from '../geometry/svgPaths.ts';
import { MarkOutline } from './MarkOutline.tsx';
import styles from './MiniLog.module.css';
import type { MiniLogView } from './memberView.ts';

/** The cells that the step at the playhead marks. They are selected once for all members. */
export const MarkedCellsContext = createContext<readonly MarkedCell[]>([]);

interface MiniLogProps {
  readonly member: number;
  readonly log: MiniLogView;
  readonly sizes: MemberSizes;
}

/** The origin is the middle of its upper edge. */
export function MiniLog({ member, log, sizes }: MiniLogProps) {
  const { cells, columns, commitIndex, committedCells } = log;
  const highlighted = useHighlight();
  const animates = useAnimatesChanges();
  const pitch = round(columns.pitch);
  const height = miniCellHeight(sizes);
  return (
    <g
      transform={`translate(${round(-columns.width / 2)} ${MINI_LOG_PADDING + indexRowHeight(sizes)})`}
      className={styles.log}
      fontSize={noteFontSize(sizes)}
      data-mini-log={sizes.miniLog}
      data-is-down={commitIndex === undefined || undefined}
    >
      {sizes.miniLog === 'indexRow' ? <IndexRow log={log} /> : <LastIndex log={log} sizes={sizes} />}
      {cells.map((cell, i) => (
        <Cell
          // biome-ignore lint/suspicious/noArrayIndexKey: cells are fixed slots that entries move through
          key={i}
          cell={cell}
          x={round(i * pitch)}
          width={round(pitch - GAP)}
          height={height}
          highlighted={highlighted.entries.includes(`${cell.term}/${cell.index}`)}
        />
      ))}
      <StepMarks member={member} cells={cells} pitch={pitch} height={height} />
      {commitIndex !== undefined && committedCells !== undefined && (
        <CommitBar commitIndex={commitIndex} x={committedCells * pitch - GAP} pitch={pitch} height={height} animates={animates} />
      )}
    </g>
  );
}

type StepMarksProps = Readonly<Record<'member' | 'pitch' | 'height', number> & { cells: readonly MiniCell[] }>;

/** The marks of the step at the playhead, as in the Raft log. */
function StepMarks({ member, cells, pitch, height }: StepMarksProps) {
  const markedCells = useContext(MarkedCellsContext);
  const width = pitch - GAP;
  return cells.map(({ index, fill }, i) => {
    const mark = fill === 'omitted' ? undefined : markAt(markedCells, member, index);
    return (
      mark && (
        <g key={index} transform={`translate(${round(i * pitch)} 0)`} className={styles.mark} data-marked-index={index}>
          <MarkOutline x={1} y={1} width={width - 2} height={height - 2} rx={2} />
          {mark.sign && (
            <g transform={`translate(${round(width + GAP / 2)} ${height}) scale(${round(height / 32)})`}>
              <SignShape sign={mark.sign.is} />
            </g>
          )}
        </g>
      )
    );
  });
}

function IndexRow({ log: { cells, columns } }: Pick<MiniLogProps, 'log'>) {
  return (
    <g className={styles.indexes} data-indexes>
      {cells.map(({ index, fill }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: cells are fixed slots that entries move through
        <text key={i} x={round((i + 0.5) * columns.pitch - GAP / 2)} y={-MINI_LOG_PADDING}>
          {fill !== 'omitted' && index}
        </text>
      ))}
    </g>
  );
}

function LastIndex({ log: { lastIndex, columns }, sizes }: Omit<MiniLogProps, 'member'>) {
  return (
    <text
      className={styles.indexes}
      x={round(columns.width + 1)}
      y={miniCellHeight(sizes) / 2}
      dy="0.36em"
      textAnchor="end"
      data-indexes
    >
      {lastIndex > 0 && lastIndexText(lastIndex)}
    </text>
  );
}

type CommitBarProps = Readonly<Record<'commitIndex' | 'x' | 'pitch' | 'height', number> & { animates: boolean }>;

/** Slides over the entry before it when the commit index advances. */
function CommitBar({ commitIndex, x, pitch, height, animates }: CommitBarProps) {
  const slides = useIsChangeAnimated(commitIndex, animates);
  // CSSProperties omits custom properties.
  const style = slides ? ({ '--distance': `${pitch}px` } as CSSProperties) : undefined;
  return (
    <rect
      key={slides ? commitIndex : 0}
      className={styles.bar}
      style={style}
      x={round(x - 0.5)}
      y={-2}
      width={GAP + 1}
      height={height + 3}
      data-commit-bar={commitIndex}
      data-slides={slides || undefined}
    />
  );
}

interface CellProps extends Readonly<Record<'x' | 'width' | 'height', number>> {
  readonly cell: MiniCell;
  /** The entry, or something related to it, is selected or hovered anywhere on the page. */
  readonly highlighted: boolean;
}

function Cell({ cell, x, width, height, highlighted }: CellProps) {
  const { selection } = useApp();
  const drawn = useDrawn();
  const { term, index, fill } = cell;
  const entry = term === 0 ? undefined : ({ type: 'entry', term, index } as const);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach the same entries in the replicated log
    <g
      transform={`translate(${x} 0)`}
      className={styles.cell}
      data-fill={fill}
      data-hue={termHue(term)}
      data-related={highlighted || undefined}
      data-index={index}
      onPointerOver={(event) => {
        if (entry === undefined || event.pointerType === 'touch') return;
        event.stopPropagation(); // hovers the entry instead of the member
        selection.getState().hover(entry);
      }}
      onClick={(event) => {
        // A tap selects the member, whose touch target includes the cells.
        if (entry === undefined || (event.nativeEvent instanceof PointerEvent && event.nativeEvent.pointerType === 'touch')) return;
        event.stopPropagation();
        const { selected, select } = selection.getState();
        select(deepEqual(selected, entry) ? undefined : entry);
      }}
    >
      {fill === 'none' && <path d={`M0 ${height - 2}H${width}`} />}
      {fill !== 'none' && fill !== 'omitted' && (
        <rect x={0.75} y={0.75} width={round(width - 1.5)} height={height - 1.5} rx={2.5} />
      )}
      {fill === 'compacted' && <path d={`M2 ${height - 1}l${round(width / 2 - 2)} ${2 - height}m0 ${height - 2}L${width - 2} 1`} />}
      {cell.isDoomed && <path className={styles.strike} d={`M1 ${height - 1}L${width - 1} 1`} />}
      {((entry !== undefined && drawn.terms) || fill === 'omitted') && (
        <text x={round(width / 2)} y={height / 2} dy="0.36em">
          {entry === undefined ? '…' : term}
        </text>
      )}
    </g>
  );
}

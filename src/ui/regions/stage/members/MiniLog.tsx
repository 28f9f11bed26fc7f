/** The mini log in a member's label: six entries, each shown as missing, in memory, on disk, committed or compacted. */
import { deepEqual } from '../../../../base/index.ts';
import type { MiniCell } from '../../../../view/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { termHue } from '../../../core/theme/termHue.ts';
import { useHighlight } from '../../log/highlight.ts';
import { MINI_LOG } from '../geometry/memberBounds.ts';
import styles from './MiniLog.module.css';

export function MiniLog({ cells }: { readonly cells: readonly MiniCell[] }) {
  const highlighted = useHighlight();
  return (
    <>
      <rect className={styles.clear} y={-3} width={MINI_LOG.total} height={MINI_LOG.height + 6} rx={4} />
      {cells.map((cell, i) => (
        <Cell
          // biome-ignore lint/suspicious/noArrayIndexKey: cells are fixed slots that entries move through
          key={i}
          cell={cell}
          x={i * (MINI_LOG.width + MINI_LOG.gap)}
          highlighted={highlighted.entries.includes(`${cell.term}/${cell.index}`)}
        />
      ))}
    </>
  );
}

interface CellProps {
  readonly cell: MiniCell;
  readonly x: number;
  /** The entry, or something related to it, is selected or hovered anywhere on the page. */
  readonly highlighted: boolean;
}

function Cell({ cell, x, highlighted }: CellProps) {
  const { selection } = useApp();
  const { term, index } = cell;
  const entry = term === 0 ? undefined : ({ type: 'entry', term, index } as const);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users reach the same entries in the replicated log
    <g
      transform={`translate(${x} 0)`}
      className={styles.cell}
      data-fill={cell.fill}
      data-hue={termHue(cell.term)}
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
      {highlighted && <rect className={styles.lit} x={-1.4} y={-1.4} width={18.8} height={14.8} rx={4.5} />}
      <rect x={0.8} y={0.8} width={14.4} height={10.4} rx={2.5} />
      {cell.fill === 'compacted' && <path d="M3 11L9 1M8 11L14 1" />}
    </g>
  );
}

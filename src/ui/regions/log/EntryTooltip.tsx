/**
 * Tooltip with a log cell's full command, placed clear of the rows. Hidden from screen readers, since it repeats the cell's label.
 */
import { useState } from 'react';
import type { LogCell } from '../../../view/index.ts';
import { usePopups } from '../../components/popups/usePopups.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import styles from './EntryTooltip.module.css';
import { describeConflict, describeEntry, describeFill } from './LogCell.tsx';

/** A cell and its position in the window. */
export interface TooltipAnchor {
  readonly member: number;
  readonly index: number;
  readonly box: TooltipBox;
}

interface TooltipBox {
  readonly cell: HTMLElement;
  /** In viewport px: the horizontal extent of the cell and the vertical extent of all rows. */
  readonly area: DOMRect;
}

export function tooltipBoxOf(cell: HTMLElement): TooltipBox {
  const own = cell.getBoundingClientRect();
  const rects = [own, ...[...(cell.closest('table')?.rows ?? [])].map((row) => row.getBoundingClientRect())];
  const top = Math.min(...rects.map((rect) => rect.top));
  const bottom = Math.max(...rects.map((rect) => rect.bottom));
  return { cell, area: new DOMRect(own.left, top, own.width, bottom - top) };
}

export function EntryTooltip({ name, cell, box }: { readonly name: string; readonly cell: LogCell; readonly box: TooltipBox }) {
  const messages = useMessages();
  const { exampleCalls } = useRun();
  const popups = usePopups();
  const [dismissed, setDismissed] = useState<TooltipBox | undefined>(undefined);
  if (popups === undefined || dismissed === box) return undefined;
  const conflict = describeConflict(messages, cell);
  return (
    <popups.Tooltip anchor={box.cell} area={box.area} side="top" variant="label" isRedundant onEscape={() => setDismissed(box)}>
      {cell.fill === undefined ? (
        <span>{messages.log.absent(name, cell.index)}</span>
      ) : (
        <>
          <b className={styles.command} translate="no">
            {describeEntry(messages, cell)}
          </b>
          <span>
            <span className={styles.location}>{messages.log.position(cell.term, cell.index)}</span> ·{' '}
            {describeFill(messages, name, cell)}
          </span>
          {cell.call > 0 && cell.call <= exampleCalls && <span>{messages.log.example}</span>}
          {conflict && <span>{conflict}</span>}
        </>
      )}
    </popups.Tooltip>
  );
}

/**
 * Tooltip with a log cell's full command, placed clear of the rows. Hidden from screen readers, since it repeats the cell's label.
 */
import { useLayoutEffect, useRef } from 'react';
import type { LogCell } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import styles from './EntryTooltip.module.css';
import { describeEntry, describeFill } from './LogCell.tsx';

/** A cell and its position in the window. */
export interface TooltipAnchor {
  readonly member: number;
  readonly index: number;
  readonly box: TooltipBox;
}

/** In viewport px: the horizontal extent of the cell and the vertical extent of all rows. */
interface TooltipBox {
  readonly left: number;
  readonly width: number;
  readonly top: number;
  readonly bottom: number;
}

export function tooltipBoxOf(cell: HTMLElement): TooltipBox {
  const { left, width, top, bottom } = cell.getBoundingClientRect();
  const groups = [...(cell.closest('table')?.tBodies ?? [])].map((group) => group.getBoundingClientRect());
  return {
    left,
    width,
    top: Math.min(top, ...groups.map((group) => group.top)),
    bottom: Math.max(bottom, ...groups.map((group) => group.bottom)),
  };
}

const MARGIN = 8;

export function EntryTooltip({ name, cell, box }: { readonly name: string; readonly cell: LogCell; readonly box: TooltipBox }) {
  const messages = useMessages();
  const { exampleCalls } = useRun();
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const tip = ref.current;
    if (tip === null) return;
    const { width, height } = tip.getBoundingClientRect();
    const left = Math.max(MARGIN, Math.min(window.innerWidth - width - MARGIN, box.left + box.width / 2 - width / 2));
    const above = box.top - height - MARGIN;
    tip.style.left = `${left}px`;
    tip.style.top = `${above >= MARGIN ? above : box.bottom + MARGIN}px`;
  });
  return (
    <div ref={ref} className={styles.tip} aria-hidden="true">
      {cell.fill === undefined ? (
        <span>{messages.log.absent(name, cell.index)}</span>
      ) : (
        <>
          <b className={styles.command}>{describeEntry(messages, cell)}</b>
          <span>
            <span className={styles.place}>{messages.log.place(cell.term, cell.index)}</span> · {describeFill(messages, name, cell)}
          </span>
          {cell.call > 0 && cell.call <= exampleCalls && <span>{messages.log.example}</span>}
          {cell.replacedBy !== 0 && <span>{messages.log.replacedBy(cell.replacedBy)}</span>}
        </>
      )}
    </div>
  );
}

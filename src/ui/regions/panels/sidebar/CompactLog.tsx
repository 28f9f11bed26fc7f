/** A compact replicated log without text, shown below a panel that has taken the full log's place. */
import { useLayoutEffect, useRef, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { logGrid, newestIndex } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { isHighlighted, useHighlight } from '../../log/highlight.ts';
import { describeCell } from '../../log/LogCell.tsx';
import styles from './CompactLog.module.css';

/** Widths of a cell with its gap and of a member's name, px. */
const PITCH = 18;
const LABEL = 34;

export function CompactLog() {
  const messages = useMessages();
  const { selection } = useApp();
  const body = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(484);
  useLayoutEffect(() => {
    const element = body.current;
    if (element === null) return;
    const measure = () => setWidth(element.clientWidth);
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  const columns = Math.max(1, Math.floor((width - LABEL) / PITCH));
  const end = useFrame((frame) => Math.max(newestIndex(frame), frame.flag + 1));
  const grid = useFrame((frame) => logGrid(frame, { columns: Math.min(columns, end), last: undefined }), deepEqual);
  const lit = useHighlight();
  const commitLineX = LABEL + (Math.max(grid.first - 1, Math.min(grid.last, grid.flag)) - grid.first + 1) * PITCH - 1.5;

  return (
    <section className={styles.log} aria-label={messages.log.title} data-region="log" data-folded data-flag={grid.flag}>
      <header className={styles.header}>
        <h2 className={styles.title}>{messages.log.title}</h2>
        <small>{messages.panels.foldedLog(grid.first, grid.last)}</small>
      </header>
      <div ref={body} className={styles.body}>
        <div className={styles.flag} style={{ left: commitLineX }} data-end={commitLineX > 130 || undefined}>
          <span>{grid.flag === 0 ? messages.log.nothingCommitted : messages.log.committedTo(grid.flag)}</span>
        </div>
        {grid.groups.map((group, at) => (
          <ul key={group.label} className={styles.group} data-walled={at > 0 || undefined}>
            {group.rows.map((row) => (
              <li key={row.member} className={styles.row} data-member-row={row.member} data-health={row.health}>
                <span className={styles.name}>{row.name}</span>
                {row.cells.map((cell) => (
                  <button
                    key={cell.index}
                    type="button"
                    className={styles.cell}
                    tabIndex={-1}
                    disabled={cell.term === 0}
                    aria-label={describeCell(messages, row.name, cell)}
                    title={describeCell(messages, row.name, cell)}
                    data-fill={cell.fill ?? 'none'}
                    data-hue={cell.term === 0 ? undefined : termHue(cell.term)}
                    data-lit={isHighlighted(lit, cell) || undefined}
                    onClick={() => selection.getState().select({ type: 'entry', term: cell.term, index: cell.index })}
                    onPointerEnter={() => selection.getState().hover({ type: 'entry', term: cell.term, index: cell.index })}
                    onPointerLeave={() => selection.getState().hover(undefined)}
                  />
                ))}
              </li>
            ))}
          </ul>
        ))}
      </div>
    </section>
  );
}

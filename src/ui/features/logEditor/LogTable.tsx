/**
 * Logs as a table with a row for each member and a column for each index. The editable grid and the steps of a history share it.
 */
import type { ComponentProps, CSSProperties, ReactNode } from 'react';
import type { Cell } from '../../../figures/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { termHue } from '../../core/theme/termHue.ts';
import styles from './LogTable.module.css';

export type CellMark = 'broken' | 'safe' | 'changed' | 'watched';

const SIGNS: Readonly<Record<CellMark, string>> = { broken: '!', safe: '✓', changed: '+', watched: '?' };

interface LogTableProps extends ComponentProps<'table'> {
  readonly names: readonly string[];
  readonly columns: number;
  readonly renderCell: (cell: Cell) => ReactNode;
  /** Follows the member's name. */
  readonly renderMember?: (member: number) => ReactNode;
}

export function LogTable({ names, columns, renderCell, renderMember, ...table }: LogTableProps) {
  const texts = useMessages().logEditor;
  const indexes = Array.from({ length: columns }, (_, i) => i + 1);
  const members = names.map((name, i) => ({ name, member: i + 1 }));
  return (
    // An editable grid scrolls by moving the focus between its cells.
    <div className={styles.scroller} tabIndex={table.role === 'grid' ? undefined : 0}>
      <table className={styles.table} style={{ '--columns': columns } as CSSProperties} {...table}>
        <thead>
          <tr>
            <th scope="col">{texts.index}</th>
            {indexes.map((index) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map(({ name, member }) => (
            <tr key={member}>
              <th scope="row">
                <div className={styles.member}>
                  <span className={styles.name}>{name}</span> {renderMember?.(member)}
                </div>
              </th>
              {indexes.map((index) => (
                <td key={index}>{renderCell({ member, index })}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface EntryProps {
  /** Undefined: the place for the next entry. */
  readonly term: number | undefined;
  readonly mark?: CellMark | undefined;
  readonly children: ReactNode;
}

/** The sign is hidden from screen readers: the content says the mark in words. */
export function Entry({ term, mark, children }: EntryProps) {
  return (
    <div className={styles.entry} data-hue={term && termHue(term)} data-mark={mark}>
      {children}
      {mark && <Sign mark={mark} />}
    </div>
  );
}

function Sign({ mark }: { readonly mark: CellMark }) {
  return <span className={styles.sign} data-mark={mark} data-sign={SIGNS[mark]} aria-hidden="true" />;
}

export function MarkLegend({ marks }: { readonly marks: readonly CellMark[] }) {
  const texts = useMessages().logEditor;
  return (
    <p className={styles.legend} aria-hidden="true">
      {marks.map((mark) => (
        <span key={mark}>
          <Sign mark={mark} /> {texts.marks[mark]}
        </span>
      ))}
    </p>
  );
}

/** One member's row of the replicated log: its name and role, a compact strip of older entries, and its cells. */
import type { LogRow } from '../../../view/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import type { Thing } from '../../core/stores/selection.ts';
import { LogCell } from './LogCell.tsx';
import { type LogLayout, slotOf } from './layout.ts';
import { isLit, type Lit } from './highlight.ts';
import styles from './MemberRow.module.css';
import { CrownMark, LearnerMark } from './icons.tsx';
import type { Place } from './gridNavigation.ts';
import { Strip } from './OlderEntriesStrip.tsx';

export function MemberRow({ row, layout, label, phone, tabbable, lit, selected }: MemberRowProps) {
  const words = useWords();
  const { selection } = useHouse();
  const isMemberLit = lit.member === row.member;
  const oldest = row.older[0];
  const newest = row.older.at(-1);
  return (
    <tr
      className={styles.row}
      data-member-row={row.member}
      data-health={row.health}
      data-role={row.role}
      data-standing={row.standing}
      data-catching={row.catchingUp}
      data-lit={isMemberLit || undefined}
    >
      <th scope="row" className={styles.label} style={{ width: label }}>
        <button
          type="button"
          className={styles.name}
          tabIndex={-1}
          onClick={() =>
            selection
              .getState()
              .select(
                selected?.type === 'member' && selected.member === row.member ? undefined : { type: 'member', member: row.member },
              )
          }
          onPointerEnter={() => selection.getState().hover({ type: 'member', member: row.member })}
        >
          <b>{row.name}</b>
          <CrownMark crown={row.crown} term={row.term} />
          {row.crown !== 'none' && <span className="visually-hidden">{words.log.crown[row.crown]}</span>}
          {row.standing === 'learner' && row.health === 'up' && <LearnerMark />}
          {row.standing !== 'voter' && <span className="visually-hidden">{words.log.standing[row.standing]}</span>}
          {phone && <small className={styles.role}>{roleOf(row, words.log)}</small>}
        </button>
      </th>
      {layout.older > 0 && (
        <td className={styles.older} style={{ width: layout.cellsAt - label }}>
          {oldest !== undefined && newest !== undefined && (
            <Strip cells={row.older} slots={layout.older} label={words.log.olderLabel(row.name, oldest.index, newest.index)} />
          )}
        </td>
      )}
      {row.cells.map((cell) => (
        <LogCell
          key={slotOf(cell.index, layout)}
          cell={cell}
          member={row.member}
          name={row.name}
          column={cell.index}
          tabbable={tabbable?.member === row.member && tabbable.index === cell.index}
          lit={isLit(lit, cell)}
          selected={isSelected(selected, cell)}
        />
      ))}
    </tr>
  );
}

interface MemberRowProps {
  readonly row: LogRow;
  readonly layout: LogLayout;
  readonly label: number;
  readonly phone: boolean;
  readonly tabbable: Place | undefined;
  readonly lit: Lit;
  readonly selected: Thing | undefined;
}

function roleOf(row: LogRow, words: ReturnType<typeof useWords>['log']): string {
  if (row.standing !== 'voter') return words.standing[row.standing];
  return row.catchingUp === undefined ? words.roles[roleKey(row)] : words.catchingUp;
}

function roleKey(row: LogRow) {
  if (row.health !== 'up') return 'stopped' as const;
  return row.crown === 'hollow' ? ('stale' as const) : row.role;
}

function isSelected(target: Thing | undefined, cell: { readonly term: number; readonly index: number }): boolean {
  return target?.type === 'entry' && target.term === cell.term && target.index === cell.index;
}

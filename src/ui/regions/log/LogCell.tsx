/** One cell of the replicated log: a member's entry at one index, with the texts that describe it. */
import { memo } from 'react';
import { deepEqual } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { LogCell as Cell } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { termHue } from '../../core/theme/termHue.ts';
import { BADGE_CHARS, cellText, isInternal } from './cellText.ts';
import { EntryKindIcon, SnapshotIcon } from './icons.tsx';
import styles from './LogCell.module.css';
import { type CellDetail, GAP, type LogColumn } from './layout.ts';

/** The fields that decide how a cell looks. */
export type CellLook = Pick<Cell, 'term' | 'fill' | 'kind' | 'key' | 'value' | 'replacedBy' | 'compacted'>;

interface LogCellProps {
  readonly column: LogColumn;
  readonly cell: Cell;
  readonly member: number;
  readonly name: string;
  /** Highlighted because this entry, or something related to it, is selected or hovered anywhere on the page. */
  readonly highlighted: boolean;
  readonly selected: boolean;
  /** This cell is the grid's tab stop. */
  readonly tabbable: boolean;
}

/** Has no event handlers: the grid handles events by delegation. */
export const LogCell = memo(function LogCell({ cell, member, name, highlighted, selected, tabbable, column }: LogCellProps) {
  const messages = useMessages();
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: a cell of a grid is a gridcell, which can be selected
    <td
      className={styles.cell}
      style={{ width: column.width - GAP }}
      tabIndex={tabbable ? 0 : -1}
      aria-colindex={cell.index}
      aria-selected={selected}
      aria-label={describeCell(messages, name, cell)}
      data-member={member}
      data-index={cell.index}
      data-related={highlighted || undefined}
      {...lookAttributes(cell, column.detail)}
    >
      <CellContent cell={cell} detail={column.detail} chars={column.chars} />
    </td>
  );
}, deepEqual);

/** A cell outside the grid. */
export function CellSample({ cell, detail = 'key' }: { readonly cell: CellLook; readonly detail?: CellDetail }) {
  return (
    <span className={styles.cell} aria-hidden="true" {...lookAttributes(cell, detail)}>
      <CellContent cell={cell} detail={detail} chars={BADGE_CHARS} />
    </span>
  );
}

/** An entry drawn like a cell. */
export function EntryBadge({
  term,
  kind,
  entryKey,
  fill,
}: {
  readonly term: number;
  readonly kind: Cell['kind'];
  readonly entryKey: string;
  readonly fill: NonNullable<Cell['fill']>;
}) {
  return <CellSample cell={{ term, kind, key: entryKey, value: '', fill, replacedBy: 0, compacted: 'no' }} />;
}

function lookAttributes({ term, fill, kind, compacted, replacedBy }: CellLook, detail: CellDetail) {
  return {
    'data-detail': detail,
    'data-term': term === 0 ? undefined : term,
    'data-fill': compacted === 'no' ? (fill ?? 'none') : 'compacted',
    'data-kind': term === 0 ? undefined : kind,
    'data-hue': term === 0 ? undefined : termHue(term),
    'data-compacted': compacted === 'no' ? undefined : compacted,
    'data-replaced': replacedBy === 0 ? undefined : replacedBy,
  };
}

function CellContent({ cell, detail, chars }: Omit<LogColumn, 'width'> & { readonly cell: CellLook }) {
  const messages = useMessages();
  const { term, kind, replacedBy } = cell;
  if (term === 0) return cell.compacted === 'last' && <SnapshotIcon />;
  const hasText = detail === 'key' || detail === 'value';
  // In a compact cell only the rarer kinds have an icon, because a row of puts would read as an equation.
  const hasIcon = hasText || (detail === 'kind' && kind !== 'put' && kind !== 'other');
  return (
    <>
      <span className={styles.head}>
        {detail === 'value' && <span className={styles.label}>{messages.log.termLabel}</span>}
        <span className={styles.term}>{term}</span>
        {hasIcon && replacedBy === 0 && <EntryKindIcon kind={kind} />}
      </span>
      {hasText && <span className={styles.text}>{cellText(messages, cell, chars)}</span>}
      {cell.fill === 'applied' && replacedBy === 0 && <i className={styles.dot} />}
      {replacedBy !== 0 && (
        <span className={styles.flag} data-hue={termHue(replacedBy)}>
          {hasText && <span>{replacedBy}</span>}
        </span>
      )}
    </>
  );
}

/** The command of an entry in full. */
export function describeEntry(
  messages: Messages,
  { kind, key, value, term }: Pick<Cell, 'kind' | 'key' | 'value' | 'term'>,
): string {
  const { entry } = messages.log;
  switch (kind) {
    case 'put':
      return entry.put(key, value);
    case 'delete':
      return entry.delete(key);
    case 'noop':
      return entry.noop(term);
    case 'other':
      return isInternal(key) ? entry[key](value) : entry.other;
    default:
      return entry[kind];
  }
}

/** Describes the entry's state on this member, and its effect on the store once applied. */
export function describeFill(
  { log }: Messages,
  name: string,
  { fill, kind, revision }: Pick<Cell, 'fill' | 'kind' | 'revision'>,
): string {
  if (fill === undefined) return '';
  const text = log.fill[fill](name);
  if (fill !== 'applied') return text;
  if (revision > 0) return `${text} · ${log.madeRevision(revision)}`;
  return kind === 'put' || kind === 'delete' || kind === 'txn' ? `${text} · ${log.changedNothing}` : text;
}

/** The accessible label of a cell. */
export function describeCell(messages: Messages, name: string, cell: Cell): string {
  if (cell.compacted !== 'no') return messages.log.compacted(name, cell.index, cell.snapshot);
  if (cell.fill === undefined) return messages.log.absent(name, cell.index);
  const parts = [describeEntry(messages, cell), messages.log.position(cell.term, cell.index), describeFill(messages, name, cell)];
  if (cell.replacedBy !== 0) parts.push(messages.log.replacedBy(cell.replacedBy));
  return parts.join(' · ');
}

/** One cell of the replicated log: a member's entry at one index, with the texts that describe it. */
import { memo } from 'react';
import { deepEqual } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { LogCell as Cell } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { termHue } from '../../core/theme/termHue.ts';
import { EntryKindIcon, SnapshotIcon } from './icons.tsx';
import styles from './LogCell.module.css';
import { keyTail } from './layout.ts';

export interface LogCellProps {
  readonly cell: Cell;
  readonly member: number;
  readonly name: string;
  /** Highlighted because this entry, or something related to it, is selected or hovered anywhere on the page. */
  readonly lit: boolean;
  readonly selected: boolean;
  /** This cell is the grid's tab stop. */
  readonly tabbable: boolean;
  readonly column: number;
}

/** Has no event handlers: the grid handles events by delegation. */
export const LogCell = memo(function LogCell({ cell, member, name, lit, selected, tabbable, column }: LogCellProps) {
  const messages = useMessages();
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: a cell of a grid is a gridcell, which can be selected
    <td
      className={styles.cell}
      tabIndex={tabbable ? 0 : -1}
      aria-colindex={column}
      aria-selected={selected}
      aria-label={describeCell(messages, name, cell)}
      data-member={member}
      data-index={cell.index}
      data-term={cell.term === 0 ? undefined : cell.term}
      data-fill={cell.compacted === 'no' ? (cell.fill ?? 'none') : 'compacted'}
      data-kind={cell.term === 0 ? undefined : cell.kind}
      data-hue={cell.term === 0 ? undefined : termHue(cell.term)}
      data-compacted={cell.compacted === 'no' ? undefined : cell.compacted}
      data-replaced={cell.replacedBy === 0 ? undefined : cell.replacedBy}
      data-lit={lit || undefined}
    >
      {cell.term !== 0 && (
        <CellContent
          term={cell.term}
          kind={cell.kind}
          text={cellText(messages, cell)}
          applied={cell.fill === 'applied'}
          replacedBy={cell.replacedBy}
        />
      )}
      {cell.compacted === 'last' && <SnapshotIcon />}
    </td>
  );
}, deepEqual);

/** An entry drawn like a cell, for use outside the grid. */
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
  const messages = useMessages();
  return (
    <span className={styles.cell} data-fill={fill} data-hue={termHue(term)} data-term={term} aria-hidden="true">
      <CellContent
        term={term}
        kind={kind}
        text={cellText(messages, { kind, key: entryKey })}
        applied={fill === 'applied'}
        replacedBy={0}
      />
    </span>
  );
}

function CellContent({
  term,
  kind,
  text,
  applied,
  replacedBy,
}: {
  readonly term: number;
  readonly kind: Cell['kind'];
  readonly text: string;
  readonly applied: boolean;
  readonly replacedBy: number;
}) {
  return (
    <>
      <span className={styles.head}>
        <span className={styles.term}>{term}</span>
        {replacedBy === 0 && <EntryKindIcon kind={kind} />}
        {applied && replacedBy === 0 && <i className={styles.dot} />}
      </span>
      <span className={styles.text}>{text}</span>
      {replacedBy !== 0 && (
        <span className={styles.flag} data-hue={termHue(replacedBy)}>
          {replacedBy}
        </span>
      )}
    </>
  );
}

function cellText(messages: Messages, { kind, key }: Pick<Cell, 'kind' | 'key'>): string {
  if (kind === 'other') return isInternal(key) ? messages.log.own[key] : messages.log.short.other;
  return kind === 'put' || kind === 'delete' ? keyTail(key) : messages.log.short[kind];
}

/** Whether `key` names one of etcd's internal entries, which no client requested. */
function isInternal(key: string): key is keyof Messages['log']['own'] {
  return key === 'memberAttributes' || key === 'clusterVersion';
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
  const parts = [describeEntry(messages, cell), messages.log.place(cell.term, cell.index), describeFill(messages, name, cell)];
  if (cell.replacedBy !== 0) parts.push(messages.log.replacedBy(cell.replacedBy));
  return parts.join(' · ');
}

/** One cell of the replicated log: a member's entry at one index, with the texts that describe it. */
import { m } from 'framer-motion';
import { memo, useState } from 'react';
import { deepEqual, printableKey, replaceControlChars, truncate } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import { type LogCell as Cell, isLeaseRevoke, isPlaceholder, type MarkedCell } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { columnCount } from '../../core/format/textWidth.ts';
import { CHANGE_TRANSITION } from '../../core/playhead/useAnimatesChanges.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../core/views/drawnParts.ts';
import { BADGE_CHARS, cellText, internalText, isAlarmQuery, isInternal, isWrite } from './cellText.ts';
import { GAP, NOTE_CHARS } from './columnWidths.ts';
import { SnapshotIcon } from './icons.tsx';
import styles from './LogCell.module.css';
import type { LogColumn } from './layout.ts';
import type { CellMotion } from './rowMotion.ts';
import { Ballot, type BallotWord, CellSign, type SignPlace } from './StepMarks.tsx';

const SLIDE_IN = { x: [16, 0], opacity: [0, 1] };
/** Stays struck out for half of the time, then drops out of the row. */
const LEAVE = { y: [0, 0, 16], opacity: [1, 1, 0] };
const LEAVE_TRANSITION = { duration: 0.3 };

/** The fields that decide how a cell looks. */
export type CellLook = Omit<Cell, 'index' | 'revision' | 'snapshot'>;

/** A sample of a cell overrides these fields. */
export const PLAIN_CELL: CellLook = {
  term: 1,
  fill: 'disk',
  kind: 'put',
  key: '',
  value: '',
  call: 0,
  replacedBy: 0,
  isDoomed: false,
  isSettled: false,
  compacted: 'no',
};

interface LogCellProps {
  readonly column: LogColumn;
  readonly cell: Cell;
  readonly member: number;
  readonly name: string;
  /** Highlighted because this entry, or something related to it, is selected or hovered anywhere on the page. */
  readonly highlighted: boolean;
  readonly selected: boolean;
  /** A stop's text or a step names this entry. Its mark continues if the text also names the next one. */
  readonly mark?: 'continues' | 'ends' | undefined;
  /** The text names both this entry and the previous one. */
  readonly followsMark?: boolean | undefined;
  /** The step at the playhead has read this cell. */
  readonly stepMark?: (MarkedCell & { readonly place: SignPlace; readonly ballot: BallotWord | undefined }) | undefined;
  /** This cell is the grid's tab stop. */
  readonly tabbable: boolean;
  readonly motion: CellMotion | undefined;
  /** Entries pass through this element (`useKeyOffset`), so it leaves out the attributes that would change with each. */
  readonly isStreaming: boolean;
  /** It has a description for screen readers, in place of its visible text. */
  readonly isDescribed: boolean;
}

/** Has no event handlers: the grid handles events by delegation. */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { cell, member, name, highlighted, selected, tabbable, column, motion, isStreaming, isDescribed, stepMark } = props;
  const drawn = useDrawn();
  const messages = useMessages();
  const foldsEntries = column.foldsFrom !== undefined && (cell.term !== 0 || cell.compacted !== 'no');
  const tabIndex = tabbable ? 0 : -1;
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: a cell of a grid is a gridcell, which can be selected
    <td
      className={styles.cell}
      style={{ width: column.width - GAP }}
      tabIndex={foldsEntries ? undefined : tabIndex}
      aria-selected={selected}
      data-member={member}
      data-mentioned={props.mark}
      data-follows-mark={props.followsMark || undefined}
      data-overwrites={motion?.overwritten && true}
      data-related={highlighted || undefined}
      {...(!isStreaming && { 'aria-colindex': cell.index, 'data-index': cell.index })}
      {...lookAttributes(cell, column.chars)}
    >
      {foldsEntries ? (
        <FoldButton column={column} last={cell.index} tabIndex={tabIndex} />
      ) : (
        <CellContent
          key={cell.term}
          cell={cell}
          chars={column.chars}
          column={column}
          slidesIn={motion !== undefined}
          isDescribed={isDescribed}
        />
      )}
      {isDescribed && !foldsEntries && <span className="visually-hidden">{describeCell(messages, name, cell, drawn)}</span>}
      {stepMark && <StepMarkParts mark={stepMark} hasRoomForWord={column.chars > 0} />}
      {motion?.overwritten && <OverwrittenEntry key={-motion.overwritten.term} cell={motion.overwritten} chars={column.chars} />}
    </td>
  );
}, rendersSame);

interface StepMarkPartsProps {
  readonly mark: NonNullable<LogCellProps['stepMark']>;
  readonly hasRoomForWord: boolean;
}

function StepMarkParts({ mark, hasRoomForWord }: StepMarkPartsProps) {
  const { steps, stage } = useMessages();
  return (
    <>
      {mark.term === 0 && (
        <span className={styles.missing} aria-hidden="true">
          {hasRoomForWord && steps.none}
        </span>
      )}
      {mark.ballot ? <Ballot word={mark.ballot} /> : mark.sign && <CellSign sign={mark.sign.is} place={mark.place} />}
      <span className="visually-hidden">{stage.comma + steps.mark(mark)}</span>
    </>
  );
}

type FoldButtonProps = Readonly<{ column: LogColumn; last: number; tabIndex: number }>;

function FoldButton({ column: { foldsFrom = 1, isStartUp }, last, tabIndex }: FoldButtonProps) {
  const { log } = useMessages();
  const title = isStartUp ? log.openStartUp(last) : log.openInternal(foldsFrom, last);
  return (
    <button type="button" className={styles.fold} tabIndex={tabIndex} title={title}>
      {isStartUp ? log.startUp : log.internal}
    </button>
  );
}

/** A streaming cell without text shows nothing of its entry but the look, which the next entry mostly shares. */
function rendersSame({ cell: a, ...propsA }: LogCellProps, { cell: b, ...propsB }: LogCellProps): boolean {
  if (!deepEqual(propsA, propsB)) return false;
  return propsA.isStreaming && propsA.column.chars === 0 ? deepEqual(lookAttributes(a, 0), lookAttributes(b, 0)) : deepEqual(a, b);
}

/** Covers the cell with its previous entry, until that has left. */
function OverwrittenEntry({ cell, chars }: CellProps) {
  const [hasLeft, setLeft] = useState(false);
  if (hasLeft) return undefined;
  return (
    <m.span
      className={`${styles.cell} ${styles.overwritten}`}
      aria-hidden="true"
      animate={LEAVE}
      transition={LEAVE_TRANSITION}
      onAnimationComplete={() => setLeft(true)}
      {...lookAttributes(cell, chars)}
    >
      <CellContent cell={cell} chars={chars} />
    </m.span>
  );
}

interface CellProps {
  readonly cell: CellLook;
  /** Characters in its line of text; 0 = it shows only its term. */
  readonly chars: number;
}

/** A cell outside the grid. */
export function CellSample({ cell, chars = BADGE_CHARS }: Pick<CellProps, 'cell'> & Partial<CellProps>) {
  return (
    <span className={styles.cell} aria-hidden="true" {...lookAttributes(cell, chars)}>
      <CellContent cell={cell} chars={chars} />
    </span>
  );
}

function lookAttributes({ term, fill, kind, compacted, isDoomed, isSettled }: CellLook, chars: number) {
  return {
    'data-detail': chars === 0 ? 'term' : 'text',
    'data-term': term === 0 ? undefined : term,
    'data-fill': compacted === 'no' ? (fill ?? 'none') : 'compacted',
    'data-kind': term === 0 ? undefined : kind,
    'data-hue': term === 0 ? undefined : termHue(term),
    'data-compacted': compacted === 'no' ? undefined : compacted,
    'data-doomed': isDoomed || undefined,
    'data-settled': isSettled || undefined,
  };
}

interface CellContentProps extends CellProps {
  readonly column?: LogColumn;
  readonly slidesIn?: boolean;
  /** Screen readers get the cell's description instead. */
  readonly isDescribed?: boolean;
}

function CellContent({ cell, chars, column, slidesIn = false, isDescribed = false }: CellContentProps) {
  const messages = useMessages();
  const drawn = useDrawn();
  const { termLabel, notes } = messages.log;
  if (cell.term === 0) return cell.compacted === 'last' && <SnapshotIcon />;
  const note = cell.replacedBy !== 0 ? notes.conflict : cell.fill === 'committed' ? notes.notApplied : undefined;
  const hasNoText = !drawn.internalEntries && !column?.isNamed && !column?.isInternal && !isWrite(cell) && !isPlaceholder(cell);
  const term = cell.isDoomed ? <span className={styles.struckTerm}>{cell.term}</span> : cell.term;
  const content =
    hasNoText || chars === 0 ? (
      drawn.terms && term
    ) : (
      <>
        {drawn.terms && (
          <span className={styles.head}>
            <span className={styles.label}>{termLabel}</span>
            {term}
            {drawn.notes && note !== undefined && chars >= Math.max(NOTE_CHARS, columnCount(note) + 2) && (
              <span className={styles.note}>{note}</span>
            )}
          </span>
        )}
        <span className={styles.text}>{column?.isInternal ? internalText(messages, cell) : cellText(messages, cell, chars)}</span>
      </>
    );
  const attributes = { className: styles.entry, translate: 'no', 'aria-hidden': isDescribed || undefined } as const;
  if (!slidesIn) return <span {...attributes}>{content}</span>;
  return (
    <m.span {...attributes} animate={SLIDE_IN} transition={CHANGE_TRANSITION}>
      {content}
    </m.span>
  );
}

/** A value can have a megabyte, which is slow to lay out and useless to hear. */
const MAX_DESCRIBED_LENGTH = 300;

/** The command of an entry, unless it is an invented one. */
export function describeEntry(
  messages: Messages,
  command: Pick<Cell, 'kind' | 'key' | 'value' | 'term'> & Partial<Pick<Cell, 'call'>>,
): string {
  const { kind, term } = command;
  const key = printableKey(truncate(command.key, MAX_DESCRIBED_LENGTH));
  const value = replaceControlChars(truncate(command.value, MAX_DESCRIBED_LENGTH));
  const { entry } = messages.log;
  switch (kind) {
    case 'put':
      return isPlaceholder(command) ? entry.given : entry.put(key, value);
    case 'delete':
      return entry.delete(key);
    case 'noop':
      return entry.noop(term);
    case 'other':
      if (isInternal(key)) return entry[key](value);
      if (isAlarmQuery({ kind, key, value })) return entry.alarmQuery;
      return key === 'alarm' ? entry.alarm : entry.other;
    case 'lease':
      return isLeaseRevoke({ kind, value }) ? entry.revoke(key) : entry.lease;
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
  return [log.fill[fill](name), describeEffect(log, { fill, kind, revision })].filter(Boolean).join(' · ');
}

function describeEffect(
  log: Messages['log'],
  { fill, kind, revision }: Pick<Cell, 'fill' | 'kind' | 'revision'>,
): string | undefined {
  if (fill !== 'applied') return undefined;
  if (revision > 0) return log.madeRevision(revision);
  return kind === 'put' || kind === 'delete' || kind === 'txn' ? log.changedNothing : undefined;
}

/** The text of a cell for screen readers. Commas separate its parts, because a middle dot would be spoken. */
export function describeCell(messages: Messages, name: string, cell: Cell, drawn: Drawn = DEFAULT_DRAWN): string {
  const { log, stage } = messages;
  if (cell.compacted !== 'no') return log.compacted(name, cell.index, cell.snapshot);
  if (cell.fill === undefined) return log.absent(name, cell.index);
  const parts = [
    log.index(cell.index),
    drawn.terms && stage.term(cell.term),
    cell.lock && cellText(messages, cell, 0),
    (drawn.internalEntries || isWrite(cell)) &&
      (cell.kind === 'noop' && !drawn.terms ? log.short.noop : describeEntry(messages, cell)),
    drawn.commit && log.commitment[cell.fill](name),
    drawn.commit && drawn.storeDetails && describeEffect(log, cell),
    drawn.terms && describeConflict(messages, cell),
  ];
  return parts.filter(Boolean).join(stage.comma);
}

/** Says how the entry disagrees with the committed log, if it does. */
export function describeConflict({ log }: Messages, { replacedBy, isDoomed }: Cell): string | undefined {
  if (replacedBy !== 0) return log.replacedBy(replacedBy);
  return isDoomed ? log.doomed : undefined;
}

/** One member's row of the replicated log: its name, its role, its commit index and its cells. */
import type { ReactNode } from 'react';
import type { Messages } from '../../../i18n/index.ts';
import { type LogRow, type MarkedCell, markAt } from '../../../view/index.ts';
import { ChangeMark } from '../../components/ChangeMark.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSelection } from '../../core/hooks.ts';
import { useMarks, useMention, useNamed } from '../../core/selection/useMention.ts';
import type { TargetId } from '../../core/stores/mentions.ts';
import type { Selectable } from '../../core/stores/selection.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import type { Drawn } from '../../core/views/drawnParts.ts';
import { CommitMarker } from './CommitMarker.tsx';
import { DiscardedCell } from './DiscardedCell.tsx';
import type { CellPosition } from './gridNavigation.ts';
import { type Highlight, isHighlighted } from './highlight.ts';
import { LeaderIcon, LearnerIcon } from './icons.tsx';
import { LogCell } from './LogCell.tsx';
import type { LogLayout } from './layout.ts';
import styles from './MemberRow.module.css';
import { commitX, useRowMotion } from './rowMotion.ts';
import { ballotWordOf, signPlaceOf } from './StepMarks.tsx';

export function MemberRow(props: MemberRowProps) {
  const { row, layout, walled, phone, tabbable, highlighted, selected, markers, animates, keyOffset, isStreaming } = props;
  const { group, hasCommitIndexes, isDescribed, stepCells, order, isStepSubject, isOverwriteStep, hasBallotWords } = props;
  const messages = useMessages();
  const { selection } = useApp();
  const isThisMember = (item: Selectable | undefined) => item?.type === 'member' && item.member === row.member;
  const isMemberHighlighted = useSelection((state) => isThisMember(state.hovered ?? state.selected));
  const drawn = useDrawn();
  const motion = useRowMotion(row, layout, animates);
  const members = useNamed('member');
  const isMarked = useMention(`member ${row.member}`);
  // An entry that is named with members is marked in their rows only, even where one lacks it.
  const targetsOf = ({ index, fill, compacted, kind, key, value }: LogRow['cells'][number]): readonly TargetId[] => {
    if (!isMarked && (members.length > 0 || (fill === undefined && compacted === 'no'))) return [];
    return kind === 'put' ? [`entry ${index}`, `value ${key}=${value}`] : [`entry ${index}`];
  };
  const marks = useMarks(() => row.cells.flatMap(targetsOf));
  const stepMarks = row.cells.map(({ index }) => markAt(stepCells, row.member, index));
  const markedCells = row.cells.map(
    (cell, at) => stepMarks[at] !== undefined || marks.some((mark) => targetsOf(cell).includes(mark)),
  );
  const outlineAt = (at: number) => (markedCells[at + 1] ? 'continues' : 'ends');
  const markerX = !drawn.commit || row.commitIndex === undefined ? undefined : commitX(row.commitIndex, layout);
  const role = drawn.roles ? roleOf(row, messages.log) : '';
  const downLabel = row.commitIndex === undefined && row.membership !== 'joining' && messages.log.down(row.stopLabel);
  return (
    <tr
      className={styles.row}
      data-member-row={row.member}
      data-down={row.commitIndex === undefined || undefined}
      data-health={row.health}
      data-role={row.role}
      data-membership={row.membership}
      data-catching={row.catchingUp}
      data-walled={walled || undefined}
      data-related={isMemberHighlighted || undefined}
    >
      <th scope="row" className={styles.label} style={{ width: layout.cellsAt - layout.commitWidth }}>
        <button
          type="button"
          className={styles.name}
          tabIndex={-1}
          onClick={() => {
            const state = selection.getState();
            state.select(isThisMember(state.selected) ? undefined : { type: 'member', member: row.member });
          }}
          onPointerEnter={() => selection.getState().hover({ type: 'member', member: row.member })}
        >
          <b data-mentioned={isMarked || isStepSubject || undefined}>{row.name}</b>
          <LeaderIcon leaderMark={row.leaderMark} term={row.term} />
          {row.membership === 'learner' && row.health === 'up' && <LearnerIcon />}
          {phone && drawn.notes && role !== downLabel && (
            <small className={styles.role} aria-hidden="true">
              {role}
            </small>
          )}
        </button>
        <span className="visually-hidden">{describeRow(row, group, messages, drawn)}</span>
        {markers}
      </th>
      <td className={styles.commit} style={{ width: layout.commitWidth }} data-commit>
        {downLabel}
        {row.commitIndex !== undefined && hasCommitIndexes && (
          <b className={styles.commitIndex}>
            {row.commitIndex}
            <ChangeMark value={row.commitIndex} animates={animates} />
          </b>
        )}
        {markerX !== undefined && <CommitMarker key={motion.glide && row.commitIndex} x={markerX} glide={motion.glide} />}
      </td>
      {layout.columns.map((column, at) => {
        const cell = column.isFolded ? undefined : row.cells[at];
        const stepMark = stepMarks[at];
        return (
          cell && (
            <LogCell
              key={cell.index - keyOffset}
              isStreaming={isStreaming}
              isDescribed={isDescribed}
              cell={cell}
              member={row.member}
              name={row.name}
              column={column}
              tabbable={tabbable?.member === row.member && tabbable.index === cell.index}
              highlighted={isHighlighted(highlighted, cell, column.foldsFrom)}
              mark={markedCells[at] ? outlineAt(at) : undefined}
              stepMark={
                stepMark && {
                  ...stepMark,
                  place: signPlaceOf(stepMark, order),
                  ballot: hasBallotWords ? ballotWordOf(stepMark, stepCells) : undefined,
                }
              }
              followsMark={markedCells[at] && markedCells[at - 1]}
              selected={isSelected(selected, cell)}
              motion={motion.cells.find(({ index }) => index === cell.index)}
            />
          )
        );
      })}
      {layout.discarded && row.discarded && (
        <DiscardedCell discarded={row.discarded} column={layout.discarded} isMarked={isStepSubject && isOverwriteStep} />
      )}
    </tr>
  );
}

export interface MemberRowProps {
  readonly row: LogRow;
  readonly layout: LogLayout;
  /** A partition separates it from the row above. */
  readonly walled: boolean;
  /** The label of its side of a partition; '' = none. */
  readonly group: string;
  readonly phone: boolean;
  readonly hasCommitIndexes: boolean;
  readonly animates: boolean;
  /** See `useKeyOffset`. */
  readonly keyOffset: number;
  readonly isStreaming: boolean;
  /** Its cells and their indexes have descriptions for screen readers. */
  readonly isDescribed: boolean;
  readonly tabbable: CellPosition | undefined;
  readonly highlighted: Highlight;
  /** The selected entry. */
  readonly selected: Selectable | undefined;
  /** The cells that the step at the playhead has read, in all rows. */
  readonly stepCells: readonly MarkedCell[];
  /** The step's words speak of this member. */
  readonly isStepSubject: boolean;
  readonly isOverwriteStep: boolean;
  /** There is room for a word after the longest row. */
  readonly hasBallotWords: boolean;
  /** The members of all rows, from the top, if a sign can stand between two of them. */
  readonly order: readonly number[];
  /** Positioned from the row's left edge, and read with its header. */
  readonly markers: ReactNode;
}

/** Follows the member's name for screen readers. */
function describeRow(row: LogRow, group: string, { log, stage }: Messages, drawn: Drawn): string {
  const unabbreviated = { ...log, roles: { ...log.roles, ...stage.role } };
  const parts = [
    (drawn.roles || row.membership !== 'voter') && roleOf(row, unabbreviated),
    drawn.commit && row.commitIndex !== undefined && stage.commitIndex(row.commitIndex),
    group !== '' && stage.group(group),
  ];
  return parts.filter(Boolean).join(stage.comma);
}

function roleOf(row: LogRow, messages: Messages['log']): string {
  if (row.membership !== 'voter') return messages.membership[row.membership];
  if (row.catchingUp !== undefined) return messages.catchingUp;
  if (row.health !== 'up') return messages.down(row.stopLabel);
  return messages.roles[row.leaderMark === 'stale' ? 'stale' : row.role];
}

function isSelected(target: Selectable | undefined, cell: { readonly term: number; readonly index: number }): boolean {
  return target?.type === 'entry' && target.term === cell.term && target.index === cell.index;
}

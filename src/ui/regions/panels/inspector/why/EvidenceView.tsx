/** The evidence of an answer: a table, or events that move the playhead. */

import type { ReactNode } from 'react';
import type { EventRow, Evidence } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatDelay } from '../../../../core/format/formatTime.ts';
import { useRun, useTimedFrame } from '../../../../core/hooks.ts';
import { EntryChip } from '../parts/EntryChip.tsx';
import { Table } from '../parts/parts.tsx';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

interface EvidenceProps {
  readonly evidence: Evidence;
  readonly onSeek: (time: number) => void;
}

export function EvidenceView({ evidence, onSeek }: EvidenceProps): ReactNode {
  const texts = useWhyTexts();
  if (evidence.rows.length === 0) return null;
  if (evidence.type === 'events')
    return (
      <ol className={styles.events} aria-label={texts.labels.events}>
        {evidence.rows.map((row, i) => (
          <Event key={JSON.stringify(row)} row={row} previous={evidence.rows[i - 1]} onSeek={onSeek} />
        ))}
      </ol>
    );
  const { columns, rows } = texts.table(evidence);
  return (
    <Table columns={columns}>
      {rows.map(([name, ...cells], at) => (
        <tr
          key={name}
          className={evidence.type === 'ballots' && evidence.rows[at]?.weight === 'decisive' ? styles.decisive : undefined}
        >
          <th scope="row">{name}</th>
          {cells.map((cell, i) => (
            <td key={columns[i + 1]}>{cell}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}

interface EventProps extends Pick<EvidenceProps, 'onSeek'> {
  readonly row: EventRow;
  readonly previous: EventRow | undefined;
}

/** An action is labelled with its actor, and any other event with its delay. */
function Event({ row, previous, onSeek }: EventProps): ReactNode {
  const texts = useWhyTexts();
  const { actors } = useMessages().changes;
  const run = useRun();
  const isCurrent = useTimedFrame(({ time }) => time === row.at);
  const action = row.reason.type === 'action' ? run.journal().findLast(({ at }) => at === row.at)?.action : undefined;
  const actor = action && run.actorOf(action);
  return (
    <li>
      <button
        type="button"
        className={styles.event}
        title={texts.labels.goTo}
        aria-current={isCurrent && 'time'}
        onClick={() => onSeek(row.at)}
      >
        <small>{actor ? actors[actor] : previous && formatDelay(delayOfRow(row, previous))}</small>{' '}
        <span>
          {texts.event(row)} {row.entry && <EntryChip {...row.entry} />}
        </span>
      </button>
    </li>
  );
}

/** A request's timeout counts from the request, and any other event from the row above. */
function delayOfRow({ at, reason }: EventRow, previous: EventRow): number {
  return reason.type === 'deadline' || reason.type === 'requestTimer' ? reason.waited : at - previous.at;
}

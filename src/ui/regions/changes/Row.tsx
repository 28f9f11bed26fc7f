/** The texts of one row in the list of changes: its actor or delay, its sentence, and its client. */
import { memo } from 'react';
import { deepEqual, truncate } from '../../../base/index.ts';
import { formatChangeRow } from '../../../i18n/index.ts';
import { PAGE_CLIENT } from '../../../workers/index.ts';
import { UserText, userTextsOf } from '../../components/UserText.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { formatDelay } from '../../core/format/formatTime.ts';
import { useRun } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Changes.module.css';
import type { ListRow } from './listRows.ts';

/** Of the line of a program that the page has ended, characters. */
const MAX_LINE_LENGTH = 60;

interface RowProps {
  readonly row: ListRow;
  /** A row does not repeat the delay of the row above it. */
  readonly previous: ListRow | undefined;
  readonly namesClients: boolean;
}

export const Row = memo(function Row({ row, previous, namesClients }: RowProps) {
  const messages = useMessages();
  const { actorOf } = useRun();
  const { card } = useDrawn();
  const text =
    row.type === 'ended' ? messages.changes.ended(truncate(row.line, MAX_LINE_LENGTH)) : formatChangeRow(messages, row, !card);
  const action = row.type === 'action' ? row : undefined;
  const [actor, ...others] = new Set(action?.sources.map(actorOf));
  const delay = delayText(row) === delayText(previous) ? '' : delayText(row);
  const client = (row.type === 'change' ? undefined : row.client) ?? PAGE_CLIENT;
  return (
    <>
      <span className={styles.label}>{actor === undefined || others.length > 0 ? delay : messages.changes.actors[actor]}</span>{' '}
      <span translate={action?.call !== undefined && !action.member ? 'no' : undefined}>
        <UserText text={text} quoted={row.type === 'change' ? userTextsOf(row.activity) : []} />
      </span>{' '}
      {namesClients && client !== PAGE_CLIENT && <small>{messages.clientName(client)}</small>}
    </>
  );
}, deepEqual);

/** The delay is empty for an action, for its direct effects, and before the first action. */
function delayText(row: ListRow | undefined): string {
  return formatDelay(row?.type === 'change' ? (row.delay ?? 0) : 0);
}

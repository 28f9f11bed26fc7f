/** The list of changes: the user's actions and what changed after each, newest last. Below it, Now says what holds at the playhead. */
import { type KeyboardEvent, memo, useEffect, useId, useMemo, useState } from 'react';
import { deepEqual, offsetText } from '../../../base/index.ts';
import { formatChangeRow, formatNow } from '../../../i18n/index.ts';
import { changeRowsOf, nowOf } from '../../../view/index.ts';
import { PAGE_CLIENT } from '../../../workers/index.ts';
import { UserText, userTextsOf } from '../../components/UserText.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { Tally } from '../quorum/QuorumStatus.tsx';
import styles from './Changes.module.css';
import { useFollowEnd } from './useFollowEnd.ts';

/** It is no live region, because the headline announces the changes. */
export function Changes() {
  const { changes } = useMessages();
  const { explanations, outcomes } = useDisclosure();
  return (
    <section className={styles.changes} aria-label={changes.title} data-region="changes">
      {explanations && outcomes && <Contents />}
    </section>
  );
}

function Contents() {
  const { changes } = useMessages();
  const { scheduler } = useApp();
  const run = useRun();
  const { card } = useDrawn();
  const { rows, isTruncated } = useRows(!card);
  const prefix = useId();
  const { scroller, follow } = useFollowEnd();
  const [chosenId, choose] = useState<number>();
  const active = rows.find(({ id }) => id === chosenId) ?? rows.at(-1);
  const atLive = useRunState((state) => state.atLive);
  // Back at live, the list shows its end again, wherever the user had scrolled or moved in the past.
  useEffect(() => {
    if (atLive) follow();
  }, [atLive, follow]);

  function goTo(row: typeof active): void {
    if (row === undefined) return;
    choose(undefined);
    run.seek(row.at);
    follow();
    scheduler.wake();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const index = rows.findIndex(({ id }) => id === active?.id);
    const next = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: rows.length - 1, Enter: index }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    if (event.key === 'Enter') goTo(active);
    else if (rows[next] !== undefined) choose(rows[next].id);
    event.currentTarget.children[next]?.scrollIntoView({ block: 'nearest' });
  }

  return (
    <>
      <div ref={scroller} className={styles.scroller}>
        <div>
          <h2 className={styles.title}>{changes.title}</h2>
          {(isTruncated || rows.every(({ type }) => type !== 'action')) && (
            <p className={styles.note}>{isTruncated ? changes.truncated : changes.empty}</p>
          )}
          <div
            role="listbox"
            tabIndex={0}
            hidden={rows.length === 0}
            aria-label={changes.goTo}
            aria-activedescendant={active && prefix + active.id}
            onKeyDown={onKeyDown}
            onClick={({ target, currentTarget }) => goTo(rows.find((_, i) => currentTarget.children[i]?.contains(target as Node)))} // a click's target is an element
          >
            {rows.map(({ id, at: _, ...row }) => (
              <Row key={id} id={prefix + id} isActive={id === active?.id} {...row} />
            ))}
          </div>
          {/* Once shown, it keeps its line until a row takes its place, so that the list never moves back. */}
          {card && <Tally className={styles.tally} keptFor={rows} />}
        </div>
      </div>
      <Now />
    </>
  );
}

/** The rows' texts, which are computed only when the list of changes is another one. */
function useRows(isSimple: boolean) {
  const messages = useMessages();
  const { exampleCalls, actorOf } = useRun();
  const frame = useFrame(
    (each) => each,
    (one, other) => one.changeList === other.changeList,
  );
  return useMemo(() => {
    const { rows: all, isTruncated } = changeRowsOf(frame, exampleCalls);
    const namesClients = all.some((row) => row.type === 'action' && ![undefined, 1, PAGE_CLIENT].includes(row.client));
    const labels = all.map((row) => {
      if (row.type === 'change') return delayText(row.delay);
      const [actor, ...others] = new Set(row.sources.map(actorOf));
      return actor === undefined || others.length > 0 ? '' : messages.changes.actors[actor];
    });
    const rows = all.map((row, i) => ({
      id: row.id,
      at: row.at,
      type: row.type,
      label: row.type === 'change' && labels[i] === labels[i - 1] ? '' : labels[i],
      text: formatChangeRow(messages, row, isSimple),
      // A string lets `memo` compare them, and a user's text has no line break in a sentence.
      quoted: row.type === 'change' ? userTextsOf(row.activity).join('\n') : '',
      isCommand: row.type === 'action' && row.call !== undefined && !row.member,
      client:
        namesClients &&
        row.type === 'action' &&
        row.client !== undefined &&
        row.client !== PAGE_CLIENT &&
        messages.clientName(row.client),
    }));
    return { rows, isTruncated };
  }, [frame, exampleCalls, actorOf, messages, isSimple]);
}

/** At most three digits. Empty before the first action, and for its direct effects. @param delay µs */
function delayText(delay = 0): string {
  const unit = delay < 1e6 ? 1e3 : delay < 1e8 ? 1e5 : 1e6;
  return delay < 1e3 ? '' : offsetText(Math.round(delay / unit) * unit);
}

type RowProps = Omit<ReturnType<typeof useRows>['rows'][number], 'id' | 'at'> & { readonly id: string; readonly isActive: boolean };

const Row = memo(function Row({ id, isActive, type, label, text, quoted, isCommand, client }: RowProps) {
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names its option with aria-activedescendant
    <div id={id} role="option" aria-selected={isActive} className={styles.row} data-row={type}>
      <span className={styles.label}>{label}</span>{' '}
      <span translate={isCommand ? 'no' : undefined}>
        <UserText text={text} quoted={quoted.split('\n')} />
      </span>{' '}
      {client && <small>{client}</small>}
    </div>
  );
});

function Now() {
  const messages = useMessages();
  const { card } = useDrawn();
  const atLive = useRunState((state) => state.atLive);
  const now = useFrame(nowOf, deepEqual);
  return (
    <p className={styles.now} data-now>
      <span className={styles.label}>{messages.changes[atLive ? 'atLive' : 'inPast']}</span>{' '}
      <span>
        <UserText text={formatNow(messages, now, !card).join('\u00a0· ')} quoted={userTextsOf(now)} />
      </span>
    </p>
  );
}

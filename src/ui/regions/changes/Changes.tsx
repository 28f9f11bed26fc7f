/**
 * The list of changes: the user's actions and what changed after each, newest last. Below it, Now says what holds at the playhead.
 */
import { type KeyboardEvent, memo, type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { shallow } from 'zustand/shallow';
import { deepEqual } from '../../../base/index.ts';
import { formatNow } from '../../../i18n/index.ts';
import { changeRowsOf, nowOf } from '../../../view/index.ts';
import { PAGE_CLIENT } from '../../../workers/index.ts';
import { UserText, userTextsOf } from '../../components/UserText.tsx';
import wholeLines from '../../components/wholeLines.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { endedProgramsOf } from '../../core/consoles/endedPrograms.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, useRun, useRunState, useTimedFrame } from '../../core/hooks.ts';
import { useFollowEnd } from '../../core/rendering/useFollowEnd.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Changes.module.css';
import { listRowsOf } from './listRows.ts';
import { Row } from './Row.tsx';
import { RowBlocks } from './RowBlocks.tsx';

const FOLLOW_OPTIONS = { rowSelector: '[data-row]', pausesUnderPointer: true };

interface ChangesProps {
  /** It is shown in place of the rows. */
  readonly placeholder?: ReactNode;
}

/** It is no live region, because the headline announces the changes. */
export const Changes = memo(function Changes({ placeholder }: ChangesProps) {
  const { changes } = useMessages();
  const { explanations, outcomes } = useDisclosure();
  return (
    <section className={styles.changes} aria-label={changes.title} data-region="changes">
      {explanations && outcomes && (
        <>
          {placeholder || <Rows />}
          <Now />
        </>
      )}
    </section>
  );
});

function Rows() {
  const { changes } = useMessages();
  const { scheduler } = useApp();
  const run = useRun();
  const { rows, isTruncated } = useRows();
  const namesClients = rows.some((row) => row.type === 'action' && ![undefined, 1, PAGE_CLIENT].includes(row.client));
  const prefix = useId();
  const { attach, box, setMode } = useFollowEnd(FOLLOW_OPTIONS);
  const [chosenId, choose] = useState<number>();
  const active = rows.find(({ id }) => id === chosenId) ?? rows.at(-1);
  const atLive = useRunState((state) => state.atLive);
  // Back at live, the list shows its end again, wherever the user had scrolled or moved in the past.
  useEffect(() => {
    if (atLive) setMode('end');
  }, [atLive, setMode]);

  function goTo(row: typeof active): void {
    if (row === undefined) return;
    choose(undefined);
    run.seek(row.at);
    setMode('end');
    scheduler.wake();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const index = rows.findIndex(({ id }) => id === active?.id);
    const next = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: rows.length - 1, Enter: index }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    if (event.key === 'Enter') goTo(active);
    else if (rows[next] !== undefined) {
      // At the end, the selection follows the newest row.
      const isLast = next === rows.length - 1;
      choose(isLast ? undefined : rows[next].id);
      setMode(isLast ? 'end' : 'reading', prefix + rows[next].id);
    }
  }

  return (
    <div className={`${wholeLines.frame} ${styles.body}`}>
      <div ref={attach} className={wholeLines.lines}>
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
            // The target of a click is always an element.
            onClick={({ target }) => goTo(rows.find(({ id }) => prefix + id === (target as Element).closest('[data-row]')?.id))}
          >
            <RowBlocks rows={rows} activeId={active?.id} scroller={box}>
              {(row, index) => (
                // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names its option with aria-activedescendant
                <div
                  key={row.id}
                  id={prefix + row.id}
                  role="option"
                  aria-selected={row === active}
                  aria-posinset={index + 1}
                  aria-setsize={rows.length}
                  className={styles.row}
                  data-row={row.type}
                  data-activity={row.type === 'change' ? row.activity.type : undefined}
                >
                  <Row row={row} previous={rows[index - 1]} namesClients={namesClients} />
                </div>
              )}
            </RowBlocks>
          </div>
        </div>
      </div>
    </div>
  );
}

function useRows() {
  const run = useRun();
  const { exampleCalls } = run;
  const programs = useStore(endedProgramsOf(run));
  const ended = useTimedFrame(({ time }) => programs.filter(({ at }) => at <= time), shallow);
  const [known] = useState(() => new WeakMap());
  const frame = useFrame(
    (each) => each,
    (one, other) => one.changeList === other.changeList,
  );
  return useMemo(() => {
    const { rows, isTruncated } = changeRowsOf(frame, exampleCalls, known);
    return { rows: listRowsOf(rows, ended), isTruncated };
  }, [frame, exampleCalls, known, ended]);
}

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

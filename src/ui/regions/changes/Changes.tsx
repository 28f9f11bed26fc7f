/**
 * The list of changes: the user's actions and what changed after each, newest last. Below it, Now says what holds at the playhead.
 * In the past, the list rests at the playhead's row, and the later actions follow below it.
 */
import { type KeyboardEvent, memo, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { formatNow } from '../../../i18n/index.ts';
import { explain, nowOf, statedParts } from '../../../view/index.ts';
import { PAGE_CLIENT } from '../../../workers/index.ts';
import { UserText, userTextsOf } from '../../components/UserText.tsx';
import { VirtualRows } from '../../components/VirtualRows.tsx';
import wholeLines from '../../components/wholeLines.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useArrangement, useExampleCalls, useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { offsetIn } from '../../core/rendering/endFollower.ts';
import { useFollowEnd } from '../../core/rendering/useFollowEnd.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Changes.module.css';
import { markCutRows, pageDistance } from './cutRows.ts';
import { Row } from './Row.tsx';
import { ScrollButtons } from './ScrollButtons.tsx';
import { useListRows } from './useListRows.ts';

const BLOCK_SIZES = [10];
/** This many of the newest rows up to the playhead are always rendered. */
const NEWEST_COUNT = 24;
const FOLLOW_OPTIONS = { rowSelector: '[data-row]', pausesUnderPointer: true, limitOf, onPositioned: markCutRows };

/** The list follows its end only up to the first later action, and shows that action if it has the height for four such rows. */
function limitOf(box: HTMLElement): number {
  const next = box.querySelector('[data-row="later"]');
  if (next === null) return box.scrollHeight;
  const { height } = next.getBoundingClientRect();
  const shownHeight = box.clientHeight >= 4 * height - 1 ? height : 0;
  return Math.max(0, offsetIn(box, next) + shownHeight - box.clientHeight);
}

interface ChangesProps {
  /** It is shown in place of the rows. */
  readonly placeholder?: ReactNode;
  /** A class reads it, so it leaves out hints, clock times, diagnoses, and whatever the headline says. */
  readonly isBrief?: boolean;
}

/** It announces nothing, because the headline does. */
export const Changes = memo(function Changes({ placeholder, isBrief = false }: ChangesProps) {
  const { changes } = useMessages();
  const { explanations, outcomes } = useDisclosure();
  return (
    <section className={styles.changes} aria-label={changes.title} data-region="changes" data-is-brief={isBrief || undefined}>
      {explanations && outcomes && placeholder && <h2 className="visually-hidden">{changes.title}</h2>}
      {explanations && outcomes && placeholder}
      {explanations && outcomes && (placeholder ? <Now isBrief={isBrief} /> : <Rows isBrief={isBrief} />)}
    </section>
  );
});

function Rows({ isBrief }: { readonly isBrief: boolean }) {
  const { changes } = useMessages();
  const { scheduler } = useApp();
  const run = useRun();
  const { rows, reachedCount, isTruncated } = useListRows();
  const namesClients = rows.some((row) => row.type === 'action' && ![undefined, 1, PAGE_CLIENT].includes(row.client));
  const hasHint = !isBrief && rows.every(({ type }) => type !== 'action' && type !== 'later');
  const prefix = useId();
  const { attach, box, setMode } = useFollowEnd(FOLLOW_OPTIONS);
  const head = useRef<HTMLDivElement>(null);
  const [chosenId, choose] = useState<number>();
  const chosenIndex = rows.findIndex(({ id }) => id === chosenId);
  const activeIndex = chosenIndex < 0 ? Math.max(0, reachedCount - 1) : chosenIndex;
  const active = rows[activeIndex];
  // Orca follows a list's selection wherever the focus is, so each new row would take the reader away from their place.
  const [hasFocus, setHasFocus] = useState(false);
  const atLive = useRunState((state) => state.atLive);
  const nextId = rows[reachedCount]?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: wherever the user had scrolled, these moves show the playhead's row
  useEffect(() => setMode('limit'), [atLive, nextId, setMode]);

  function goTo(row: typeof active): void {
    if (row === undefined) return;
    choose(undefined);
    run.seek(row.at);
    setMode('limit');
    scheduler.wake();
  }

  const hasLater = nextId !== undefined;
  // Memoized, so that a new row renders neither Now nor the buttons.
  const now = useMemo(() => {
    function scrollByPage(direction: number): void {
      box.current?.scrollBy(0, pageDistance(box.current, direction));
      setMode('reading');
    }
    return (
      <Now isBrief={isBrief}>
        <ScrollButtons head={head} scroller={box} hasLater={hasLater} onScroll={scrollByPage} />
      </Now>
    );
  }, [box, hasLater, isBrief, setMode]);

  function onKeyDown(event: KeyboardEvent): void {
    const next = { ArrowUp: activeIndex - 1, ArrowDown: activeIndex + 1, Home: 0, End: rows.length - 1, Enter: activeIndex }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    if (event.key === 'Enter') goTo(active);
    else if (rows[next] !== undefined) {
      // At the playhead's row, the selection follows the newest row.
      const isLast = next === reachedCount - 1;
      choose(isLast ? undefined : rows[next].id);
      setMode(isLast ? 'limit' : 'reading', prefix + rows[next].id);
    }
  }

  /** A screen reader reads the active row, and a new row must not wait for an observer. */
  function isRequired(start: number, end: number): boolean {
    const hasNewest = end > reachedCount - NEWEST_COUNT && start <= reachedCount;
    return hasNewest || (start <= activeIndex && activeIndex < end);
  }

  function renderRow(index: number): ReactNode {
    const row = rows[index];
    return (
      row && (
        // biome-ignore lint/a11y/useFocusableInteractive: the listbox has the focus, and names its option with aria-activedescendant
        <div
          key={row.id}
          id={prefix + row.id}
          role="option"
          aria-selected={hasFocus && row === active}
          aria-posinset={index + 1}
          aria-setsize={rows.length}
          className={styles.row}
          data-row={row.type}
          data-activity={row.type === 'change' ? row.activity.type : undefined}
        >
          <Row row={row} previous={rows[index - 1]} namesClients={namesClients} isBrief={isBrief} actorOf={run.actorOf} />
        </div>
      )
    );
  }

  return (
    <>
      <div className={`${wholeLines.frame} ${styles.body}`}>
        <div ref={attach} className={wholeLines.lines} data-says-more={hasLater || undefined}>
          <div>
            <div ref={head}>
              <h2 className={styles.title}>{changes.title}</h2>
              {(isTruncated || hasHint) && <p className={styles.note}>{isTruncated ? changes.truncated : changes.empty}</p>}
            </div>
            <div
              role="listbox"
              tabIndex={0}
              hidden={rows.length === 0}
              aria-label={changes.goTo}
              aria-activedescendant={hasFocus && active ? prefix + active.id : undefined}
              onFocus={() => setHasFocus(true)}
              onBlur={() => setHasFocus(false)}
              onKeyDown={onKeyDown}
              // The target of a click is always an element.
              onClick={({ target }) => goTo(rows.find(({ id }) => prefix + id === (target as Element).closest('[data-row]')?.id))}
            >
              <VirtualRows
                start={0}
                end={rows.length}
                idAt={(index) => rows[index]?.id ?? 0}
                blockSizes={BLOCK_SIZES}
                isRequired={isRequired}
                scroller={box}
              >
                {renderRow}
              </VirtualRows>
            </div>
          </div>
        </div>
      </div>
      {now}
    </>
  );
}

function Now({ isBrief, children }: { readonly isBrief: boolean; readonly children?: ReactNode }) {
  const messages = useMessages();
  const { card } = useDrawn();
  const atLive = useRunState((state) => state.atLive);
  const exampleCalls = useExampleCalls();
  const now = useFrame(nowOf, deepEqual);
  // A note or a stop's text takes the headline's place.
  const omitsStated = useArrangement((shown) => shown.isUnguided) && isBrief;
  const stated = useFrame((frame) => (omitsStated ? statedParts(now, explain(frame, { exampleCalls })) : []), deepEqual);
  const text = formatNow(messages, now, !card, stated).join('\u00a0· ');
  return (
    <p className={styles.now} data-now>
      <span className={styles.label}>{text !== '' && messages.changes[atLive ? 'atLive' : 'inPast']}</span>{' '}
      <span>
        <UserText text={text} quoted={userTextsOf(now)} />
      </span>
      {children}
    </p>
  );
}

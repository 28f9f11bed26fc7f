/** The dialog with the searchable list of tutorial rows. */
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { tutorialWords } from '../../../i18n/index.ts';
import { LESSONS, SCENES } from '../../../lessons/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useLanguage } from '../annotations/useLanguage.ts';
import { sayIn } from '../annotations/annotationHelpers.ts';
import { browserShelf } from '../../core/stores/settings.ts';
import { isFound, numberOf } from './searchRows.ts';
import type { Goal } from './rowTarget.ts';
import { openRow } from './openRow.ts';
import { readProgress } from './storedProgress.ts';
import { ROWS, type Row, SECTIONS } from './tutorialRows.ts';
import styles from './TutorialDialog.module.css';

export function Tutorial() {
  const messages = tutorialWords(useWords());
  const language = useLanguage();
  const app = useHouse();
  const [{ visited, last }] = useState(() => readProgress(browserShelf(), ROWS.length));
  const [search, setSearch] = useState('');
  const list = useRef<HTMLDivElement>(null);
  const close = () => app.arrivals.getState().open(undefined);
  const open = (number: number) => void openRow(app, number, messages.run(number));
  const sections = SECTIONS.map((section) => ({ ...section, rows: section.rows.filter((row) => isFound(row, search)) })).filter(
    ({ rows }) => rows.length > 0,
  );

  // Scroll to the row visited last.
  useEffect(() => {
    list.current?.querySelector(`[data-row="${last}"]`)?.scrollIntoView({ block: 'center' });
  }, [last]);

  /** Up and down arrows move the focus between the search field and the rows. */
  const moveFocus = (event: KeyboardEvent) => {
    const stops = [...(event.currentTarget.querySelectorAll<HTMLElement>('input, [data-row]') ?? [])];
    const at = stops.indexOf(document.activeElement as HTMLElement); // -1 for any other element
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined || at + by < 0) return;
    event.preventDefault();
    stops[at + by]?.focus();
  };

  return (
    <Dialog labelledBy="tutorial-title" size="page" onClose={close}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: arrow keys only move the focus among the focusable children */}
      <div onKeyDown={moveFocus}>
        <DialogHead id="tutorial-title" title={messages.title} close={messages.close} onClose={close} />
        <p className={styles.lead}>{messages.lead}</p>
        <form
          className={styles.search}
          onSubmit={(event) => {
            event.preventDefault();
            const [first] = sections.flatMap(({ rows }) => rows);
            if (search.trim() !== '' && first !== undefined) open(numberOf(first));
          }}
        >
          <input
            type="search"
            aria-label={messages.search}
            placeholder={messages.searchHint}
            value={search}
            onChange={({ target }) => setSearch(target.value)}
          />
          <span>{messages.visited(visited.length, ROWS.length)}</span>
          {last > 0 && last < ROWS.length && (
            <button type="button" className={controls.button} data-kind="primary" onClick={() => open(last + 1)}>
              {messages.goOn(last + 1)}
            </button>
          )}
        </form>
        <div ref={list}>
          {sections.map(({ title, rows }) => (
            <section key={sayIn('en', title)} className={styles.section}>
              <h3>{sayIn(language, title)}</h3>
              <ul>
                {rows.map((row) => (
                  <li key={numberOf(row)}>
                    <RowButton row={row} isVisited={visited.includes(numberOf(row))} onOpen={open} />
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </div>
        {sections.length === 0 && <p role="status">{messages.nothing}</p>}
      </div>
    </Dialog>
  );
}

interface RowButtonProps {
  readonly row: Row;
  readonly isVisited: boolean;
  readonly onOpen: (number: number) => void;
}

function RowButton({ row, isVisited, onOpen }: RowButtonProps) {
  const messages = tutorialWords(useWords());
  const language = useLanguage();
  const number = numberOf(row);
  const { says, care, opens } = row;
  return (
    <button type="button" className={styles.row} data-row={number} data-opens={opens.type} onClick={() => onOpen(number)}>
      <span className={styles.number}>
        {isVisited ? (
          <span role="img" aria-label={messages.isVisited}>
            <Icon name="check" />
          </span>
        ) : (
          number
        )}
      </span>
      <span className={styles.says}>{sayIn(language, says)}</span>
      {opens.type === 'page' && opens.command !== undefined ? (
        <code className={styles.opens}>{opens.command}</code>
      ) : (
        <span className={styles.opens}>{targetName(opens)}</span>
      )}
      {care !== undefined && <span className={styles.care}>{sayIn(language, care)}</span>}
    </button>
  );

  function targetName(target: Goal): string {
    if (target.type === 'page') return messages.page;
    const heads: readonly { readonly id: string; readonly title: Row['says'] }[] = target.type === 'lesson' ? LESSONS : SCENES;
    const title = heads.find(({ id }) => id === target.id)?.title ?? target.id;
    return messages[target.type](sayIn(language, title));
  }
}

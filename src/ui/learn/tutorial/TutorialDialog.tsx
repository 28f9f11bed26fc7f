/** The dialog with the searchable list of tutorial rows. */
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { LESSONS, SCENES } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { matchesSearch, numberOf } from './filterRowsByQuery.ts';
import { openRow } from './openRow.ts';
import type { RowTarget, TutorialRow } from './rows/row.ts';
import { ROWS, SECTIONS } from './rows/table.ts';
import { readProgress } from './storedProgress.ts';
import styles from './TutorialDialog.module.css';

export function TutorialDialog() {
  const messages = useMessages().tutorial;
  const language = useLanguage();
  const app = useApp();
  const [{ visited, last }] = useState(() => readProgress(ROWS.length));
  const [search, setSearch] = useState('');
  const list = useRef<HTMLDivElement>(null);
  const close = () => app.overlay.getState().close('tutorial');
  const open = (number: number) => void openRow(app, number, messages.run(number));
  const sections = SECTIONS.map((section) => ({
    ...section,
    rows: section.rows.filter((row) => matchesSearch(row, search)),
  })).filter(({ rows }) => rows.length > 0);

  // Scroll to the row visited last.
  useEffect(() => {
    list.current?.querySelector(`[data-row="${last}"]`)?.scrollIntoView({ block: 'center' });
  }, [last]);

  /** Up and down arrows move the focus between the search field and the rows. */
  const moveFocus = (event: KeyboardEvent) => {
    const stops = [...(event.currentTarget.querySelectorAll<HTMLElement>('input, [data-row]') ?? [])];
    const at = stops.indexOf(document.activeElement as HTMLElement); // -1 for any other element
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined || at + step < 0) return;
    event.preventDefault();
    stops[at + step]?.focus();
  };

  return (
    <Dialog title={messages.title} size="page" onKeyDown={moveFocus} onClose={close}>
      <p className={styles.intro}>{messages.lead}</p>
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
          <Button kind="primary" onClick={() => open(last + 1)}>
            {messages.continueAt(last + 1)}
          </Button>
        )}
      </form>
      <div ref={list}>
        {sections.map(({ title, rows }) => (
          <section key={localize('en', title)} className={styles.section}>
            <h3>{localize(language, title)}</h3>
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
      {sections.length === 0 && <p role="status">{messages.noMatches}</p>}
    </Dialog>
  );
}

interface RowButtonProps {
  readonly row: TutorialRow;
  readonly isVisited: boolean;
  readonly onOpen: (number: number) => void;
}

function RowButton({ row, isVisited, onOpen }: RowButtonProps) {
  const messages = useMessages().tutorial;
  const language = useLanguage();
  const number = numberOf(row);
  const { claim, correction, opens } = row;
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
      <span>{localize(language, claim)}</span>
      <span className={styles.target}>{targetName(opens)}</span>
      {correction !== undefined && <span className={styles.caveat}>{localize(language, correction)}</span>}
    </button>
  );

  function targetName(target: RowTarget): string {
    if (target.type === 'page') return messages.page;
    const summaries: readonly { readonly id: string; readonly title: TutorialRow['claim'] }[] =
      target.type === 'lesson' ? LESSONS : SCENES;
    const title = summaries.find(({ id }) => id === target.id)?.title ?? target.id;
    return messages[target.type](localize(language, title));
  }
}

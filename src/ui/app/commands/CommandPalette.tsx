/** The command palette: a dialog that searches the command table in all languages and runs the chosen command. */
import { Autocomplete } from '@base-ui/react/autocomplete';
import { useMemo, useRef } from 'react';
import { LANGUAGES, type Language, loadMessages } from '../../../i18n/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { Icon } from '../../components/Icon.tsx';
import { announce } from '../../core/announcer/announcer.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useLazyValue } from '../../core/lazy/useLazyValue.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import styles from './CommandPalette.module.css';
import { runCommand } from './command.ts';
import { type PaletteEntry, paletteEntries, paletteResults } from './paletteEntries.ts';

const MAX_RESULTS = 40;

function loadOtherLanguages(shown: Language) {
  const others = LANGUAGES.filter(({ language }) => language !== shown);
  return Promise.all(others.map(async ({ language }) => ({ language, messages: await loadMessages(language) })));
}

export function CommandPalette({ query }: OverlayProps['palette']) {
  const app = useApp();
  const messages = useMessages();
  const text = messages.commands.palette;
  const language = useLanguage();
  const translations = useLazyValue(language, loadOtherLanguages, []);
  const input = useRef<HTMLInputElement>(null);
  // The rows are read again for each query, but not while the cluster plays, so that they never move under the pointer.
  const results = useMemo(() => {
    const others = translations.map((translation) => ({ app, ...translation }));
    return paletteResults(paletteEntries({ app, language, messages }, others), query).slice(0, MAX_RESULTS);
  }, [app, language, messages, translations, query]);

  function close(): void {
    input.current?.closest('dialog')?.close(); // restores the focus before a command moves it
    app.overlay.getState().close('palette');
  }

  function choose({ key, command }: PaletteEntry): void {
    if (command.run === undefined || command.disabledReason !== undefined) return;
    close();
    // The cluster may have changed since the search, e.g. it has another leader.
    const current = paletteEntries({ app, language, messages }, []).find((entry) => entry.key === key);
    if (current === undefined) app.actions.refuse(text.unavailable(command.text));
    else runCommand(app, current.command);
    const { announcements } = messages;
    if (current?.command.isToggle) announce(announcements.switched(command.text, announcements.state(!current.command.chosen)));
  }

  return (
    <Dialog title={text.title} initialFocus={input} size={43} isTopAligned onClose={close}>
      <div className={styles.palette} data-region="palette">
        <Autocomplete.Root
          open
          inline
          mode="none"
          // A screen reader would take a highlighted result for the focus, and miss that it is in a text field.
          autoHighlight={query !== '' && 'always'}
          keepHighlight
          items={results}
          itemToStringValue={({ command }: PaletteEntry) => command.text}
          value={query}
          onValueChange={(value, { reason }) =>
            reason === 'input-change' && app.overlay.getState().open('palette', { query: value })
          }
        >
          <div className={styles.field}>
            <Icon name="search" />
            <Autocomplete.Input ref={input} aria-label={text.title} placeholder={text.placeholder} />
          </div>
          <Autocomplete.Empty className={styles.empty}>{text.noResults}</Autocomplete.Empty>
          <Autocomplete.List className={styles.list} aria-label={text.title}>
            {(entry: PaletteEntry) => (
              <Autocomplete.Item
                key={entry.key}
                value={entry}
                className={styles.result}
                data-command={entry.key}
                data-definition={entry.command.run === undefined}
                // Unlike `disabled`, this lets the highlight rest on it, so that Enter does not run the next result instead.
                aria-disabled={entry.command.disabledReason !== undefined}
                onClick={() => choose(entry)}
              >
                <Result entry={entry} />
              </Autocomplete.Item>
            )}
          </Autocomplete.List>
        </Autocomplete.Root>
      </div>
    </Dialog>
  );
}

function Result({ entry: { command, group } }: { readonly entry: PaletteEntry }) {
  const { announcements } = useMessages();
  const { text, chosen, isToggle, keys, section, home } = command;
  const place = section === undefined ? group : `${group} › ${section}`;
  const note = command.disabledReason ?? command.note;
  return (
    <>
      <span className={styles.text}>
        {text} {chosen === true && <Icon name="check" />} {keys !== undefined && <kbd translate="no">{keys}</kbd>}
        {isToggle && <span className="visually-hidden">{announcements.state(chosen === true)}</span>}
      </span>
      <span className={styles.group}>{home ?? place}</span>
      {note !== undefined && <span className={styles.note}>{note}</span>}
    </>
  );
}

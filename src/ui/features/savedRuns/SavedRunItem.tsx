/** A row in the list of saved runs: a click opens the run, and its menu has the other operations. A deleted row shows Undo. */
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { replaceControlChars } from '../../../base/index.ts';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { Menu, type MenuItem } from '../../components/popups/Menu.tsx';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useLanguage } from '../../core/hooks.ts';
import { MAX_NAME_LENGTH, type SavedRunSummary } from '../../persistence/savedRunSummary.ts';
import { ClusterThumbnail } from './ClusterThumbnail.tsx';
import styles from './SavedRunsDialog.module.css';
import type { SavedRuns } from './useSavedRuns.ts';

interface SavedRunProps {
  readonly summary: SavedRunSummary;
  readonly library: SavedRuns;
}

export function SavedRunItem({ summary, library }: SavedRunProps) {
  const messages = useMessages().savedRuns;
  const language = useLanguage();
  const [isRenaming, setRenaming] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const wantsFocus = useRef(false);
  // The focused rename field or Undo button has been replaced by the run's button.
  useEffect(() => {
    if (!wantsFocus.current || opener.current === null) return;
    wantsFocus.current = false;
    opener.current.focus();
  });
  const name = summary.name === '' ? messages.unnamed : replaceControlChars(summary.name);
  if (library.deleted.has(summary.id)) {
    const undo = () => {
      wantsFocus.current = true;
      void library.undelete(summary);
    };
    return <Deleted name={name} onUndo={undo} />;
  }
  const choices: readonly MenuItem[] = [
    { id: 'compare', text: messages.compare, chosen: undefined, choose: () => void library.compare(summary) },
    { id: 'rename', text: messages.rename, chosen: undefined, choose: () => setRenaming(true) },
    { id: 'export', text: messages.export, chosen: undefined, choose: () => void library.export(summary) },
    { id: 'delete', text: messages.delete, chosen: undefined, choose: () => void library.delete(summary) },
  ];
  const length = messages.duration(formatClock(summary.length).replace(/\..*/, ''));
  return (
    <li className={styles.run} data-saved={summary.id}>
      {isRenaming ? (
        <Rename
          summary={summary}
          onDone={(typed, byKey) => {
            wantsFocus.current = byKey;
            setRenaming(false);
            if (typed !== undefined) void library.rename(summary, typed);
          }}
        />
      ) : (
        <button ref={opener} type="button" className={styles.open} onClick={() => void library.open(summary)}>
          <ClusterThumbnail thumbnail={summary.sketch} members={summary.members} />
          <span className={styles.text}>
            <span className={styles.name}>{name}</span>
            <UnsafeLabel names={summary.unsafe} />
            <span className={styles.details}>
              {formatDate(summary.savedAt, language)} · <span>{length}</span>
            </span>
          </span>
        </button>
      )}
      <Menu name="saved" label={messages.more(name)} button={<Icon name="more" />} iconOnly align="end" choices={choices} />
    </li>
  );
}

interface RenameProps {
  readonly summary: SavedRunSummary;
  /** @param typed undefined: renaming was cancelled */
  readonly onDone: (typed: string | undefined, byKey: boolean) => void;
}

/** Enter and blur commit the name; Esc cancels. */
function Rename({ summary, onDone }: RenameProps) {
  const messages = useMessages().savedRuns;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // `select()` does not focus the field in every browser.
    field.current?.focus();
    field.current?.select();
  }, []);
  const press = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    // Keep Esc from closing the dialog.
    event.preventDefault();
    event.stopPropagation();
    onDone(event.key === 'Enter' ? event.currentTarget.value : undefined, true);
  };
  return (
    <div className={styles.open}>
      <ClusterThumbnail thumbnail={summary.sketch} members={summary.members} />
      <input
        ref={field}
        className={styles.field}
        aria-label={messages.name}
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        defaultValue={summary.name}
        onKeyDown={press}
        onBlur={(event) => onDone(event.currentTarget.value, false)}
      />
    </div>
  );
}

function Deleted({ name, onUndo }: { readonly name: string; readonly onUndo: () => void }) {
  const messages = useMessages().savedRuns;
  const undo = useRef<HTMLButtonElement>(null);
  // The focused menu button has been removed.
  useEffect(() => undo.current?.focus(), []);
  return (
    <li className={styles.deleted} role="status">
      <span>{messages.deleted(name)}</span>
      <Button ref={undo} onClick={onUndo}>
        {messages.undo}
      </Button>
    </li>
  );
}

/** Formats a date in the page's language, in the user's regional variant of it. */
export function formatDate(ms: number, language: string): string {
  const locale = navigator.languages.find((each) => each.startsWith(language)) ?? language;
  return new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' }).format(ms);
}

/** The "My runs" dialog: saves the current run under a name, lists saved and recent runs, and imports dropped files. */
import { type FormEvent, useEffect, useRef, useState } from 'react';
import { libraryWords, sayRunRefusal } from '../../../i18n/index.ts';
import { chooseFile } from '../../components/chooseFile.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { useRun } from '../../core/hooks.ts';
import { formatClock } from '../../components/format/formatTime.ts';
import styles from './SavedRunsDialog.module.css';
import { RecentRuns } from './RecentRunList.tsx';
import { SavedRun } from './SavedRunItem.tsx';
import { MOST_NAME } from '../../persistence/savedRunSummary.ts';
import { type Library as Saved, type Trouble, useLibrary } from './useSavedRuns.ts';

export function Library() {
  const app = useHouse();
  const title = useWords().kept.library;
  const messages = libraryWords(useWords());
  const library = useLibrary(app);
  const { notes, add, close } = library;
  const content = useDrop(add);
  return (
    <Dialog labelledBy="library-title" size="text" onClose={close}>
      <div ref={content}>
        <DialogHead id="library-title" title={title} close={messages.close} onClose={close} />
        {notes !== undefined && <SaveForm library={library} />}
        {library.trouble !== undefined && <ErrorMessage trouble={library.trouble} />}
        <p className={styles.note} role="status" hidden={library.inPart === undefined}>
          {library.inPart !== undefined && messages.oneFuture(library.inPart || messages.unnamed)}
        </p>
        {library.mayEvict && Array.isArray(notes) && notes.length - library.deleted.size + library.recent.length > 0 && (
          <p className={styles.eviction}>
            <span>{messages.mayEvict}</span>
            <button type="button" className={controls.button} onClick={() => void library.exportAll()}>
              {messages.exportAll}
            </button>
          </p>
        )}
        {Array.isArray(notes) && notes.length === 0 && library.recent.length === 0 && (
          <p className={styles.note}>{messages.none}</p>
        )}
        {Array.isArray(notes) && notes.length > 0 && (
          <ul className={styles.list} aria-label={messages.list}>
            {notes.map((note) => (
              <SavedRun key={note.id} note={note} library={library} />
            ))}
          </ul>
        )}
        <RecentRuns library={library} />
        <footer className={styles.foot}>
          <button
            type="button"
            className={controls.button}
            data-kind="quiet"
            onClick={() => chooseFile((file) => void add([file]))}
          >
            {messages.add}
          </button>
          <span className={styles.drop}>{messages.drop}</span>
        </footer>
      </div>
    </Dialog>
  );
}

/** The form that saves the current run. The name defaults to its title, or to its size and time. */
function SaveForm({ library }: { readonly library: Saved }) {
  const all = useWords();
  const messages = libraryWords(all);
  const run = useRun();
  const [name, setName] = useState(() => {
    const { members } = run.scenario;
    return run.state().about.title || messages.suggested(all.shell.scene(members), formatClock(run.playhead()).replace(/\..*/, ''));
  });
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // `select()` does not focus the field in every browser.
    field.current?.focus();
    field.current?.select();
  }, []);
  const canSave = library.notes !== 'none';
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void (canSave ? library.save(name) : library.download(name));
  };
  const isFull = library.trouble?.is === 'full';
  return (
    <form className={styles.save} onSubmit={submit}>
      <label htmlFor="library-name">{messages.lead}</label>
      <input
        ref={field}
        id="library-name"
        className={styles.field}
        autoComplete="off"
        maxLength={MOST_NAME}
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      {canSave && (
        <button type="submit" className={controls.button} data-kind="primary">
          {messages.save}
        </button>
      )}
      {(!canSave || isFull) && (
        <button
          type="button"
          className={controls.button}
          data-kind={canSave ? undefined : 'primary'}
          onClick={() => void library.download(name)}
        >
          {messages.export}
        </button>
      )}
      {!canSave && <p className={styles.note}>{messages.unkept}</p>}
    </form>
  );
}

function ErrorMessage({ trouble }: { readonly trouble: Trouble }) {
  const messages = useWords();
  const text = libraryWords(messages);
  if (trouble.is === 'full')
    return (
      <p className={styles.trouble} role="alert">
        {text.full}
      </p>
    );
  if (trouble.is === 'gone')
    return (
      <p className={styles.trouble} role="alert">
        {text.gone(trouble.name)}
      </p>
    );
  const { why, where } = sayRunRefusal(messages, trouble.refusal);
  return (
    <p className={styles.trouble} role="alert">
      {text.refused} {why} {where !== '' && <code>{where}</code>}
    </p>
  );
}

/** Captures files dropped anywhere while the dialog is open. @returns a ref to put on an element in the dialog */
function useDrop(take: (files: readonly File[]) => Promise<void>) {
  const content = useRef<HTMLDivElement>(null);
  const newest = useRef(take);
  useEffect(() => {
    newest.current = take;
  });
  useEffect(() => {
    const dialog = content.current?.closest('dialog');
    if (dialog == null) return;
    const over = (event: DragEvent) => {
      event.preventDefault();
      event.stopPropagation();
    };
    const drop = (event: DragEvent) => {
      over(event);
      void newest.current([...(event.dataTransfer?.files ?? [])]);
    };
    dialog.addEventListener('dragover', over);
    dialog.addEventListener('drop', drop);
    return () => {
      dialog.removeEventListener('dragover', over);
      dialog.removeEventListener('drop', drop);
    };
  }, []);
  return content;
}

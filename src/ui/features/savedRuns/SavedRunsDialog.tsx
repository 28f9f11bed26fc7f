/** The dialog that saves the current run under a name. It also lists the stored runs, and adds dropped files to them. */

import { type FormEvent, useEffect, useRef, useState } from 'react';
import { Button, SubmitButton } from '../../components/Button.tsx';
import { chooseFile } from '../../components/chooseFile.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { FrameDownloadNote } from '../../components/FrameDownloadNote.tsx';
import { PartialLessonNote } from '../../components/PartialLessonNote.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useRun } from '../../core/hooks.ts';
import { MAX_NAME_LENGTH } from '../../persistence/savedRunSummary.ts';
import { RunLists } from './RunLists.tsx';
import styles from './SavedRunsDialog.module.css';
import { type SavedRuns as Saved, useSavedRuns } from './useSavedRuns.ts';

export function SavedRunsDialog() {
  const app = useApp();
  const title = useMessages().persistence.saveRun;
  const messages = useMessages().savedRuns;
  const library = useSavedRuns(app, 'savedRuns');
  const { summaries, add, close } = library;
  const content = useDrop(add);
  return (
    <Dialog title={title} size="text" onClose={close}>
      <div ref={content}>
        {summaries !== undefined && <SaveForm library={library} />}
        <PartialLessonNote className={styles.note} />
        <RunLists library={library} />
        <div className={styles.add}>
          <Button kind="quiet" onClick={() => chooseFile((file) => void add([file]))}>
            {messages.add}
          </Button>
          <span className={styles.drop}>{messages.drop}</span>
        </div>
      </div>
      <FrameDownloadNote />
    </Dialog>
  );
}

/** The form that saves the current run. The name defaults to its title, or to its size and time. */
function SaveForm({ library }: { readonly library: Saved }) {
  const all = useMessages();
  const messages = all.savedRuns;
  const run = useRun();
  const [name, setName] = useState(() => {
    const { members } = run.scenario;
    return (
      run.state().annotations.title ||
      messages.suggested(all.chrome.scene(members), formatClock(run.playhead()).replace(/\..*/, ''))
    );
  });
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // `select()` does not focus the field in every browser.
    field.current?.focus();
    field.current?.select();
  }, []);
  const canSave = library.summaries !== 'none';
  const submit = (event: FormEvent) => {
    event.preventDefault();
    void (canSave ? library.save(name) : library.download(name));
  };
  const isFull = library.error?.kind === 'full';
  return (
    <form className={styles.save} onSubmit={submit}>
      <label htmlFor="library-name">{messages.lead}</label>
      <input
        ref={field}
        id="library-name"
        className={styles.field}
        autoComplete="off"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      {canSave && <SubmitButton>{messages.save}</SubmitButton>}
      {(!canSave || isFull) && (
        <Button kind={canSave ? undefined : 'primary'} onClick={() => void library.download(name)}>
          {messages.export}
        </Button>
      )}
      {!canSave && <p className={styles.note}>{messages.storageUnavailable}</p>}
    </form>
  );
}

/**
 * Captures files dropped anywhere while the dialog is open.
 * @returns a ref to put on an element in the dialog
 */
function useDrop(onFiles: (files: readonly File[]) => Promise<void>) {
  const content = useRef<HTMLDivElement>(null);
  const newest = useRef(onFiles);
  useEffect(() => {
    newest.current = onFiles;
  });
  useEffect(() => {
    const dialog = content.current?.closest('dialog');
    if (dialog == null) return;
    const onDragOver = (event: DragEvent) => {
      event.preventDefault();
      event.stopPropagation();
    };
    const drop = (event: DragEvent) => {
      onDragOver(event);
      void newest.current([...(event.dataTransfer?.files ?? [])]);
    };
    dialog.addEventListener('dragover', onDragOver);
    dialog.addEventListener('drop', drop);
    return () => {
      dialog.removeEventListener('dragover', onDragOver);
      dialog.removeEventListener('drop', drop);
    };
  }, []);
  return content;
}

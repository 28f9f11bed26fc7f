/** The dialog that opens a run: a saved or recent one, a file, or a link of any copy of etcdscope. */

import { type FormEvent, useRef, useState } from 'react';
import { DEFAULT_RUN, PRESET_FIELDS } from '../../workers/index.ts';
import { Button } from '../components/Button.tsx';
import { chooseFile } from '../components/chooseFile.ts';
import controls from '../components/controls.module.css';
import { Dialog } from '../components/Dialog.tsx';
import content from '../components/dialogContent.module.css';
import { FrameDownloadNote } from '../components/FrameDownloadNote.tsx';
import { type AppServices, useApp, useMessages } from '../core/appContext.tsx';
import { RunLists } from '../features/savedRuns/RunLists.tsx';
import { useSavedRuns } from '../features/savedRuns/useSavedRuns.ts';
import { importRunLink } from '../session/importRun.ts';
import { beginOpenRequest } from '../session/openRequests.ts';
import { resetCluster } from '../session/replaceRun.ts';
import { openUserFiles } from './files/openUserFiles.ts';
import styles from './OpenRunDialog.module.css';
import { type PastedLink, readPastedLink } from './pastedLink.ts';
import { openLinkedContent } from './startup.ts';

export function OpenRunDialog() {
  const app = useApp();
  const { persistence, savedRuns: texts } = useMessages();
  const library = useSavedRuns(app, 'openRun');
  const { close } = library;

  function openFile(file: File): void {
    close();
    void openUserFiles(app, [file]);
  }

  return (
    <Dialog title={persistence.openRun} size="text" onClose={close}>
      <div className={styles.sources}>
        <Button onClick={() => chooseFile(openFile)}>{texts.chooseFile}</Button>
        <LinkForm onClose={close} />
      </div>
      <RunLists library={library} />
      <FrameDownloadNote />
    </Dialog>
  );
}

function LinkForm({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const messages = useMessages().share;
  const texts = messages.openLink;
  const field = useRef<HTMLInputElement>(null);
  const [isUnknown, setUnknown] = useState(false);

  function submit(event: FormEvent): void {
    event.preventDefault();
    const pasted = readPastedLink(field.current?.value ?? '');
    setUnknown(pasted === undefined);
    if (pasted === undefined) return;
    onClose();
    openLink(app, pasted).catch(app.actions.reportChunkError);
  }

  return (
    <form className={styles.form} onSubmit={submit}>
      <input
        ref={field}
        className={controls.field}
        aria-label={messages.link}
        placeholder={texts.placeholder}
        autoComplete="off"
        onChange={() => setUnknown(false)}
      />
      <button type="submit" className={controls.button}>
        {texts.open}
      </button>
      <p className={content.note} role={isUnknown ? 'alert' : undefined}>
        {isUnknown ? texts.unknown : texts.intro}
      </p>
    </form>
  );
}

async function openLink(app: AppServices, pasted: PastedLink): Promise<void> {
  const signal = beginOpenRequest(app);
  if (pasted.type === 'run') await importRunLink(app, pasted.address, signal);
  else if (pasted.type === 'content') await openLinkedContent(app, pasted.link, signal);
  else if (pasted.type === 'preset') resetCluster(app, DEFAULT_RUN.members, PRESET_FIELDS[pasted.preset]);
  else await (await import('../learn/assignments/openDocument.ts')).openDocumentLink(app, pasted.hash, signal);
}

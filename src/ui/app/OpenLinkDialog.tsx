/** The dialog that opens a link of another copy of etcdscope in this one. */

import { type FormEvent, useRef, useState } from 'react';
import { DEFAULT_RUN, PRESET_FIELDS } from '../../workers/index.ts';
import controls from '../components/controls.module.css';
import { Dialog } from '../components/Dialog.tsx';
import content from '../components/dialogContent.module.css';
import { type AppServices, useApp, useMessages } from '../core/appContext.tsx';
import { importRunLink } from '../session/importRun.ts';
import { beginOpenRequest } from '../session/openRequests.ts';
import { resetCluster } from '../session/replaceRun.ts';
import styles from './OpenLinkDialog.module.css';
import { type PastedLink, readPastedLink } from './pastedLink.ts';
import { openLinkedContent } from './startup.ts';

export function OpenLinkDialog() {
  const app = useApp();
  const messages = useMessages().share;
  const texts = messages.openLink;
  const field = useRef<HTMLInputElement>(null);
  const [isUnknown, setUnknown] = useState(false);
  const close = () => app.overlay.getState().close('openLink');

  function submit(event: FormEvent): void {
    event.preventDefault();
    const pasted = readPastedLink(field.current?.value ?? '');
    setUnknown(pasted === undefined);
    if (pasted === undefined) return;
    close();
    openLink(app, pasted).catch(app.actions.reportChunkError);
  }

  return (
    <Dialog title={texts.title} size="text" initialFocus={field} onClose={close}>
      <p className={content.intro}>{texts.intro}</p>
      <form className={styles.form} onSubmit={submit}>
        <input
          ref={field}
          className={controls.field}
          aria-label={messages.link}
          autoComplete="off"
          onChange={() => setUnknown(false)}
        />
        <button type="submit" className={controls.button} data-kind="primary">
          {texts.open}
        </button>
      </form>
      {isUnknown && (
        <p className={content.note} role="alert">
          {texts.unknown}
        </p>
      )}
    </Dialog>
  );
}

async function openLink(app: AppServices, pasted: PastedLink): Promise<void> {
  const signal = beginOpenRequest(app);
  if (pasted.type === 'run') await importRunLink(app, pasted.address, signal);
  else if (pasted.type === 'content') await openLinkedContent(app, pasted.link, signal);
  else if (pasted.type === 'preset') resetCluster(app, DEFAULT_RUN.members, PRESET_FIELDS[pasted.preset]);
  else await (await import('../learn/assignments/openDocument.ts')).openDocumentLink(app, pasted.hash, signal);
}

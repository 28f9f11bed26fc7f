/** Says that a link names no known lesson or scene, and lists those that exist with their ids. */
import { contentLinkMessages } from '../../../i18n/index.ts';
import { LESSONS, SCENES } from '../../../lessons/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHeader } from '../../components/DialogHeader.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import { useLanguage } from '../annotations/useLanguage.ts';
import styles from '../lessons/LessonListDialog.module.css';
import { openContentLink } from './openContentLink.ts';

const MAX_ID_LENGTH = 20;

export function UnknownLinkDialog({ kind, id: given }: OverlayProps['unknownLink']) {
  const messages = contentLinkMessages(useMessages());
  const language = useLanguage();
  const app = useApp();
  const close = () => app.overlay.getState().close('unknownLink');
  const open = (id: string) => {
    close();
    void openContentLink(app, { kind, id });
  };
  const shownId = given.length > MAX_ID_LENGTH ? `${given.slice(0, MAX_ID_LENGTH)}…` : given;
  return (
    <Dialog labelledBy="unknown-link-title" size="text" onClose={close}>
      <DialogHeader id="unknown-link-title" title={messages.unknown[kind](shownId)} close={messages.close} onClose={close} />
      <p className={styles.lead}>{messages.choose}</p>
      <ol className={styles.list}>
        {(kind === 'lesson' ? LESSONS : SCENES).map(({ id, title }, i) => (
          <li key={id}>
            <button type="button" className={styles.lesson} onClick={() => open(id)}>
              <b className={styles.number}>{i + 1}</b>
              <span className={styles.title}>{title[language]}</span>
              <span className={styles.about}>{id}</span>
            </button>
          </li>
        ))}
      </ol>
    </Dialog>
  );
}

/** The dialog that explains why the link of an assignment could not be opened. */
import { formatDocumentError } from '../../../i18n/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import styles from '../../components/dialogContent.module.css';
import { UpdatePrompt } from '../../components/UpdatePrompt.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { OverlayProps } from '../../core/stores/overlay.ts';

export function AssignmentErrorDialog({ error }: OverlayProps['assignmentError']) {
  const messages = useMessages();
  const texts = messages.assignments;
  const { overlay } = useApp();
  const close = () => overlay.getState().close('assignmentError');
  return (
    <Dialog title={texts.cannotOpen} size="text" onClose={close}>
      <p className={styles.intro}>{formatDocumentError(messages, error)}</p>
      <UpdatePrompt errors={[error]} />
      <p className={styles.note}>{texts.askForFile}</p>
    </Dialog>
  );
}

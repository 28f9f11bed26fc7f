/** The dialog that explains why a run link or file could not be opened. */

import { formatRunReadError } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { chooseFile } from '../../components/chooseFile.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import styles from '../../components/dialogContent.module.css';
import { UpdatePrompt } from '../../components/UpdatePrompt.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSlots } from '../../core/slots.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';

export function OpenErrorDialog({ name, error }: OverlayProps['openError']) {
  const messages = useMessages();
  const text = messages.share;
  const { openFiles } = useSlots();
  const app = useApp();
  const close = () => app.overlay.getState().close('openError');
  const { why, where } =
    error.code === 'unreadable'
      ? { why: messages.snapshotRestore.unreadable, where: error.message }
      : formatRunReadError(messages, error);
  const another = () =>
    chooseFile((file) => {
      close();
      void openFiles(app, [file]);
    });
  return (
    <Dialog title={name === '' ? text.refusedLink : text.refused(name)} size="text" onClose={close}>
      <div data-refusal={error.code}>
        <p className={styles.intro}>{why}</p>
        <UpdatePrompt errors={[error]} />
        {where !== '' && (
          <p className={styles.errorDetails}>
            <code translate="no">{where}</code>
          </p>
        )}
        <p className={styles.note}>{text.unchanged}</p>
        {name !== '' && (
          <DialogActions>
            <Button onClick={another}>{messages.snapshotRestore.another}</Button>
          </DialogActions>
        )}
      </div>
    </Dialog>
  );
}

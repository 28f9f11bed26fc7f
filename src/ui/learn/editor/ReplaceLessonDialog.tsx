/** Asks before a YAML file replaces another version of the teacher's lesson. */

import { useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import styles from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { OverlayProps } from '../../core/stores/overlay.ts';

export function ReplaceLessonDialog({ title, fileName, hasDraft, onReplace }: OverlayProps['replaceLesson']) {
  const texts = useMessages().catalog.mine.replace;
  const { overlay } = useApp();
  const keepButton = useRef<HTMLButtonElement>(null);
  const close = () => overlay.getState().close('replaceLesson');
  function replace(): void {
    close();
    onReplace();
  }
  return (
    <Dialog title={texts.title(title)} size="text" initialFocus={keepButton} onClose={close}>
      <p className={styles.intro}>{texts.text(fileName)}</p>
      {hasDraft && <p className={styles.intro}>{texts.draftStays}</p>}
      <DialogActions>
        <Button onClick={replace}>{texts.confirm}</Button>
        <Button ref={keepButton} kind="primary" onClick={close}>
          {texts.keep}
        </Button>
      </DialogActions>
    </Dialog>
  );
}

/** Stands in for a modal dialog while its chunk loads. It covers the page, and holds the keys for the dialog. */
import { useEffect, useEffectEvent, useState } from 'react';
import { CloseButton } from '../components/Button.tsx';
import { holdKeys } from '../core/actions/heldKeys.ts';
import { useMessages } from '../core/appContext.tsx';
import styles from './LoadingDialog.module.css';

/** A shorter wait shows no notice, which would only flash; ms. */
const NOTICE_AFTER_MS = 200;

export function LoadingDialog({ onClose }: { readonly onClose: () => void }) {
  const cancel = useEffectEvent(onClose);
  useEffect(() => {
    const release = holdKeys('dialog', () => cancel());
    // The dialog takes the focus in an effect of the same commit.
    return () => queueMicrotask(release);
  }, []);
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), NOTICE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  const { chrome, panels } = useMessages();
  return (
    // A press must not take the focus from the opener, to which the dialog returns it.
    <div className={styles.backdrop} onPointerDown={(event) => event.preventDefault()}>
      {isSlow && (
        <p className={styles.notice}>
          {panels.loading}
          <CloseButton label={chrome.close} onClick={onClose} />
        </p>
      )}
    </div>
  );
}

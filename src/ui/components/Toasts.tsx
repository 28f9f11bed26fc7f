/** Shows the current toast with its Undo button, in a place that the layout gives it. */
import { m } from 'framer-motion';
import { useEffect, useState } from 'react';
import { useApp, useMessages } from '../core/appContext.tsx';
import { useToasts } from '../core/hooks.ts';
import { DISMISS_AFTER_MS, isToastDrawn } from '../core/stores/toasts.ts';
import { CloseButton } from './Button.tsx';
import { isolateBidiControls } from './isolateBidiControls.tsx';
import styles from './Toasts.module.css';

interface ToastsProps {
  readonly className?: string | undefined;
  /** The layout has its own Undo button, which the toast does not repeat. */
  readonly hasUndo?: boolean;
}

export function Toasts({ className, hasUndo = false }: ToastsProps) {
  const messages = useMessages();
  const { toasts } = useApp();
  const toast = useToasts((state) => state.current);
  const [isTimerPaused, setTimerPaused] = useState(false);
  const isDrawn = isToastDrawn(toast, hasUndo);

  useEffect(() => {
    if (toast === undefined || isTimerPaused) return;
    const timer = setTimeout(() => toasts.getState().dismiss(toast.id), DISMISS_AFTER_MS);
    return () => clearTimeout(timer);
  }, [toast, isTimerPaused, toasts]);

  function dismiss(): void {
    if (toast !== undefined) toasts.getState().dismiss(toast.id);
    setTimerPaused(false);
  }

  return (
    <div className={className} data-toasts>
      {toast !== undefined && isDrawn && (
        <m.div
          key={toast.id}
          className={styles.toast}
          data-tone={toast.tone}
          initial={{ opacity: 0.3 }}
          animate={{ opacity: 1 }}
          transition={{ duration: 0.18, ease: 'easeOut' }}
          onPointerEnter={() => setTimerPaused(true)}
          onPointerLeave={() => setTimerPaused(false)}
          onFocus={() => setTimerPaused(true)}
          onBlur={() => setTimerPaused(false)}
        >
          <span className={styles.text}>{isolateBidiControls(toast.text(messages))}</span>
          {toast.undo !== undefined && !(hasUndo && toast.isOnUndoStack) && (
            <button
              type="button"
              className={styles.undo}
              data-action="undo"
              onClick={() => {
                const { undo } = toast;
                dismiss();
                undo?.();
              }}
            >
              {toast.button?.(messages) ?? messages.chrome.undo}
            </button>
          )}
          <CloseButton className={styles.close} label={messages.chrome.dismiss} onClick={dismiss} />
        </m.div>
      )}
    </div>
  );
}

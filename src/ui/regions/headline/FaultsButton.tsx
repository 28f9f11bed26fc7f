/** The quick actions' Faults button, with the number of active faults. Its popup is lazy-loaded. */
import { useState } from 'react';
import { activeFaultsOf } from '../../../view/index.ts';
import { ActionBarIcon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame } from '../../core/hooks.ts';
import styles from './QuickActions.module.css';

const loadPopup = () => import('../faults/FaultsPopup.tsx');

export function FaultsButton() {
  const { chrome } = useMessages();
  const { actions } = useApp();
  const count = useFrame((frame) => activeFaultsOf(frame).length);
  const [popup, setPopup] = useState<{ readonly anchor: HTMLElement } & Awaited<ReturnType<typeof loadPopup>>>();

  function close(): void {
    setPopup(undefined);
    popup?.anchor.focus();
  }

  return (
    <>
      <button
        type="button"
        className={styles.button}
        data-action="faults"
        data-tone="fault"
        aria-label={count > 0 ? `${chrome.faults} ${count}` : chrome.faults}
        aria-haspopup="dialog"
        aria-expanded={popup !== undefined}
        title={chrome.faultsTitle}
        onClick={({ currentTarget: anchor }) => {
          if (popup !== undefined) close();
          else loadPopup().then(({ FaultsPopup }) => setPopup({ anchor, FaultsPopup }), actions.reportChunkError);
        }}
      >
        <ActionBarIcon name="faults" />
        <span className={styles.faultsLabel}>{chrome.faults}</span> {count > 0 && <span className={styles.count}>{count}</span>}
      </button>
      {popup !== undefined && <popup.FaultsPopup anchor={popup.anchor} onClose={close} />}
    </>
  );
}

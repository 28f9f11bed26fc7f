/** Confirmation dialog for a bulk delete on the real cluster, showing how many keys are affected. */
import { useId } from 'react';
import { useStore } from 'zustand/react';
import { liveMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './LivePage.module.css';
import type { LiveClusterProps } from './liveCluster.ts';

export function ConfirmDeleteDialog({ live }: LiveClusterProps) {
  const messages = liveMessages(useMessages()).confirmDelete;
  const id = useId();
  const question = useStore(live.state, (state) => state.confirmation);
  if (question === undefined) return undefined;
  const { count, range, answer } = question;
  return (
    <Dialog labelledBy={id} size="text" onClose={() => answer(false)}>
      <h2 id={id} className={styles.confirm}>
        {messages.title(count)}
      </h2>
      <p>{messages.warning(range)}</p>
      <p className={styles.answers}>
        {/* The focus makes Enter cancel, the safe default. */}
        <Button autoFocus onClick={() => answer(false)}>
          {messages.no}
        </Button>
        <Button kind="primary" onClick={() => answer(true)}>
          {messages.yes(count)}
        </Button>
      </p>
    </Dialog>
  );
}

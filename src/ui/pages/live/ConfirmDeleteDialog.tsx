/** Confirmation dialog for a bulk delete on the real cluster, showing how many keys are affected. */
import { useId } from 'react';
import { useStore } from 'zustand/react';
import { liveWords } from '../../../i18n/index.ts';
import { useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import type { PartProps } from './liveCluster.ts';
import styles from './LivePage.module.css';

export function Sure({ live }: PartProps) {
  const messages = liveWords(useWords()).sure;
  const id = useId();
  const question = useStore(live.known, (known) => known.question);
  if (question === undefined) return undefined;
  const { count, range, answer } = question;
  return (
    <Dialog labelledBy={id} size="text" onClose={() => answer(false)}>
      <h2 id={id} className={styles.sure}>
        {messages.title(count)}
      </h2>
      <p>{messages.what(range)}</p>
      <p className={styles.answers}>
        {/* biome-ignore lint/a11y/noAutofocus: makes Enter cancel, the safe default */}
        <button type="button" className={controls.button} autoFocus onClick={() => answer(false)}>
          {messages.no}
        </button>
        <button type="button" className={controls.button} data-kind="primary" onClick={() => answer(true)}>
          {messages.yes(count)}
        </button>
      </p>
    </Dialog>
  );
}

/** Marks a run with unsafe switches, so that it is not mistaken for etcd: in a banner above the page, and in the document's title. */
import { hasUnsafeSwitch } from '../../../workers/index.ts';
import { switchesLabel } from '../../components/unsafe/unsafeNotice.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import styles from './UnsafeBanner.module.css';

/** @param hasLab false in an embed, which has no dialogs */
export function UnsafeBanner({ hasLab }: { readonly hasLab: boolean }) {
  const messages = useMessages();
  const { topbar } = messages;
  const { overlay } = useApp();
  const names = useRun().scenario.unsafe ?? [];
  const label = switchesLabel(messages, names);
  useTitlePart('switches', label);
  if (label === '') return undefined;
  return (
    <section className={styles.bar} aria-label={label} data-region="unsafe">
      <p className={styles.notice} data-safe={!hasUnsafeSwitch(names)}>
        <span title={label}>
          <b>{label}</b> · {topbar.unsafe.notEtcd}
        </span>
        {hasLab && (
          <button type="button" onClick={() => overlay.getState().open('lab')}>
            {topbar.unsafe.lab}
          </button>
        )}
      </p>
    </section>
  );
}

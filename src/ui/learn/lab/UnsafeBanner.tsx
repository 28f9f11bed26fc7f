/**
 * Marks a run with unsafe switches, so that it is not mistaken for etcd: in a banner above the page, and in the document's title.
 */
import { hasUnsafeSwitch } from '../../../workers/index.ts';
import styles from '../../components/Banner.module.css';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { switchesLabel } from '../../components/unsafe/unsafeNotice.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';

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
    <Banner
      variant="unsafe"
      aria-label={label}
      data-region="unsafe"
      data-safe={!hasUnsafeSwitch(names)}
      buttons={
        hasLab && (
          <button type="button" className={styles.link} onClick={() => overlay.getState().open('lab')}>
            {topbar.unsafe.lab}
          </button>
        )
      }
    >
      <BannerText>
        <span className={styles.truncated} title={label}>
          <b>{label}</b> · {topbar.unsafe.notEtcd}
        </span>
      </BannerText>
    </Banner>
  );
}

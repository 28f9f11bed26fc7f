/** Lists the edited runs that were replaced or whose tab was closed. One click opens one. */
import { replaceControlChars } from '../../../base/index.ts';
import { IconButton } from '../../components/Button.tsx';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useLanguage, useOverlay } from '../../core/hooks.ts';
import { RECENT_LIMIT } from '../../session/recentRuns/retentionPolicy.ts';
import { ClusterThumbnail } from './ClusterThumbnail.tsx';
import { formatDate } from './SavedRunItem.tsx';
import styles from './SavedRunsDialog.module.css';
import type { SavedRuns } from './useSavedRuns.ts';

export function RecentRunList({ library }: { readonly library: SavedRuns }) {
  const all = useMessages();
  const messages = all.savedRuns;
  const language = useLanguage();
  const hasUnsavedWork = useOverlay(({ opened }) => 'unsavedWork' in opened);
  if (library.recent.length === 0) return undefined;
  return (
    <section className={styles.section}>
      <h3 id="recent-runs">{messages.recent}</h3>
      {!hasUnsavedWork && <p>{messages.recentLimit(RECENT_LIMIT)}</p>}
      <ul className={styles.list} aria-labelledby="recent-runs">
        {library.recent.map((run) => {
          const name = replaceControlChars(run.title) || (run.kind === 'guided' ? messages.guided : all.chrome.scene(run.members));
          return (
            <li key={run.key} className={styles.run}>
              <button type="button" className={styles.open} onClick={() => void library.openRecent(run)}>
                <ClusterThumbnail thumbnail={run.sketch} members={run.members} />
                <span className={styles.text}>
                  <span className={styles.name}>{name}</span>
                  <UnsafeLabel names={run.unsafe} />
                  {run.lastCommand !== '' && (
                    <code translate="no" className={styles.command}>
                      {run.lastCommand}
                    </code>
                  )}
                  <span className={styles.details}>
                    {formatDate(run.leftAt, language)} ·{' '}
                    <span>{messages.duration(formatClock(run.length).replace(/\..*/, ''))}</span>
                  </span>
                </span>
              </button>
              <IconButton
                icon="download"
                kind="quiet"
                label={messages.exportRecent(name)}
                title={messages.export}
                onClick={() => void library.exportRecent(run)}
              />
            </li>
          );
        })}
      </ul>
    </section>
  );
}

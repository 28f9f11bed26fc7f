/** Lists the edited runs that were replaced or whose tab was closed. One click opens one. */
import { libraryWords } from '../../i18n/index.ts';
import { useWords } from '../frame/context.tsx';
import controls from '../frame/controls.module.css';
import { useSettings } from '../frame/hooks.ts';
import { Icon } from '../frame/Icon.tsx';
import { RECENT_LIMIT } from '../recent/policy.ts';
import { formatClock } from '../units/format.ts';
import styles from './Library.module.css';
import { dateOf } from './SavedRun.tsx';
import { Stamp } from './Stamp.tsx';
import type { Library } from './useLibrary.ts';

export function RecentRuns({ library }: { readonly library: Library }) {
  const all = useWords();
  const messages = libraryWords(all);
  const language = useSettings((settings) => settings.language);
  if (library.recent.length === 0) return undefined;
  return (
    <section className={styles.recent}>
      <h3 id="recent-runs">{messages.recent}</h3>
      <p>{messages.recentLimit(RECENT_LIMIT)}</p>
      <ul className={styles.list} aria-labelledby="recent-runs">
        {library.recent.map((run) => {
          const name = run.title || (run.kind === 'exercise' ? messages.exercise : all.shell.scene(run.members));
          return (
            <li key={run.key} className={styles.run}>
              <button type="button" className={styles.open} onClick={() => void library.openRecent(run)}>
                <Stamp sketch={run.sketch} members={run.members} />
                <span className={styles.words}>
                  <span className={styles.name}>{name}</span>
                  {run.lastCommand !== '' && <code className={styles.command}>{run.lastCommand}</code>}
                  <span className={styles.about}>
                    {dateOf(run.leftAt, language)} · <span>{messages.lasts(formatClock(run.length).replace(/\..*/, ''))}</span>
                  </span>
                </span>
              </button>
              <button
                type="button"
                className={controls.button}
                data-kind="quiet"
                data-icon="only"
                aria-label={messages.exportRecent(name)}
                title={messages.export}
                onClick={() => void library.exportRecent(run)}
              >
                <Icon name="download" />
              </button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

/** The saved and the recent runs of this browser, with any warning about its storage. */
import { formatRunReadError } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { UpdatePrompt } from '../../components/UpdatePrompt.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useOverlay } from '../../core/hooks.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { RecentRunList } from './RecentRunList.tsx';
import { SavedRunItem } from './SavedRunItem.tsx';
import styles from './SavedRunsDialog.module.css';
import type { SavedRuns, SavedRunsError } from './useSavedRuns.ts';

export function RunLists({ library }: { readonly library: SavedRuns }) {
  const messages = useMessages().savedRuns;
  const { summaries } = library;
  const hasUnsavedWork = useOverlay(({ opened }) => 'unsavedWork' in opened);
  const saved = typeof summaries === 'object' ? summaries : [];
  const listsRuns = saved.length - library.deleted.size + library.recent.length > 0;
  const offersExport = hasUnsavedWork ? listsRuns || library.isCurrentEdited : listsRuns && library.mayEvict;
  return (
    <>
      {library.error !== undefined && <ErrorMessage failure={library.error} />}
      <p className={styles.note} role="status" hidden={library.partialExport === undefined}>
        {library.partialExport !== undefined && messages.activeBranchOnly(library.partialExport || messages.unnamed)}
      </p>
      {offersExport && (
        <p className={styles.eviction}>
          <span className={hasUnsavedWork ? styles.error : undefined}>
            {hasUnsavedWork ? messages.autosaveFailed : messages.mayEvict}
          </span>
          <Button onClick={() => void library.exportAll()}>{messages.exportAll}</Button>
        </p>
      )}
      {Array.isArray(summaries) && (
        <p className={styles.note}>{thisCopy().place === 'disk' ? messages.whereOnDisk : messages.where}</p>
      )}
      {saved.length > 0 && (
        <section className={styles.section}>
          <h3 id="saved-runs">{messages.list}</h3>
          <ul className={styles.list} aria-labelledby="saved-runs">
            {saved.map((summary) => (
              <SavedRunItem key={summary.id} summary={summary} library={library} />
            ))}
          </ul>
        </section>
      )}
      <RecentRunList library={library} />
    </>
  );
}

function ErrorMessage({ failure }: { readonly failure: SavedRunsError }) {
  const messages = useMessages();
  const text = messages.savedRuns;
  if (failure.kind === 'full')
    return (
      <p className={styles.error} role="alert">
        {text.full}
      </p>
    );
  if (failure.kind === 'missing')
    return (
      <p className={styles.error} role="alert">
        {text.notFound(failure.name)}
      </p>
    );
  const { why, where } = formatRunReadError(messages, failure.readError);
  return (
    <>
      <p className={styles.error} role="alert">
        {text.refused} {why} {where !== '' && <code translate="no">{where}</code>}
      </p>
      <UpdatePrompt errors={[failure.readError]} />
    </>
  );
}

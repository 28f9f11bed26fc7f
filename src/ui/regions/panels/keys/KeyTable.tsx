/** The table of keys, values and revisions in a member's store at one revision. */
import type { KeyRow } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import shared from '../shared/List.module.css';
import { RevisionButton } from '../shared/RevisionButton.tsx';
import { useRevisionEntries, useRevisionHighlight } from '../shared/revisionHooks.ts';
import styles from './Keys.module.css';

interface KeyTableProps {
  /** In byte order. */
  readonly rows: readonly KeyRow[];
  readonly revision: number;
  readonly isNewest: boolean;
  /** The key whose value the stage shows beside each member. */
  readonly followed: string;
  readonly onFollow: (key: string) => void;
}

export function KeyTable({ rows, revision, isNewest, followed, onFollow }: KeyTableProps) {
  const messages = useMessages().panels.keys;
  const { showEntry, entryColumn } = useMessages().storeHistory;
  const { selection, inspect } = useApp();
  const entries = useRevisionEntries(rows.map((row) => row.version.modRevision));
  const highlightOf = useRevisionHighlight();
  const hasLeases = rows.some((row) => row.version.lease !== '');
  if (rows.length === 0) return <p className={shared.secondary}>{messages.notYet(revision)}</p>;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reached by the keyboard
    <section className={styles.tableContainer} aria-label={messages.columns.valueAt(revision)} tabIndex={0}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{messages.columns.key}</th>
            <th scope="col">{isNewest ? messages.columns.value : messages.columns.valueAt(revision)}</th>
            <th scope="col" data-number>
              {messages.columns.version}
            </th>
            <th scope="col" data-number>
              <FieldName name={messages.columns.created} />
            </th>
            <th scope="col" data-number>
              <FieldName name={messages.columns.modified} />
            </th>
            {hasLeases && (
              <th scope="col" data-lease>
                {messages.columns.lease}
              </th>
            )}
            <th scope="col" data-entry>
              {entryColumn}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, version, isDeleted }) => {
            const entry = entries.get(version.modRevision);
            const highlighted = highlightOf(version.modRevision);
            const target = { type: 'revision' as const, revision: version.modRevision };
            return (
              <tr
                key={key}
                data-key={key}
                data-deleted={isDeleted || undefined}
                data-followed={key === followed || undefined}
                data-related={highlighted}
                onPointerEnter={() => selection.getState().hover(target)}
                onPointerLeave={() => selection.getState().hover(undefined)}
              >
                <th scope="row">
                  <button
                    type="button"
                    className={styles.key}
                    translate="no"
                    title={messages.follow(key)}
                    onClick={() => onFollow(key)}
                  >
                    <span>{key}</span>
                  </button>
                </th>
                <td className={styles.cellValue} translate={isDeleted ? 'yes' : 'no'} title={isDeleted ? undefined : version.value}>
                  {isDeleted ? (
                    <span className={styles.cellDeleted}>{messages.deletedAt(version.modRevision)}</span>
                  ) : (
                    version.value
                  )}
                </td>
                <td data-number>{version.version}</td>
                <td data-number>{isDeleted ? '–' : version.createRevision}</td>
                <td data-number>
                  <RevisionButton revision={version.modRevision} term={entry?.term ?? 0} selected={highlighted === 'selected'} />
                </td>
                {hasLeases && (
                  <td data-lease title={version.lease}>
                    {version.lease === '' ? '' : `…${version.lease.slice(-4)}`}
                  </td>
                )}
                <td data-entry>
                  {entry !== undefined && (
                    <button
                      type="button"
                      className={shared.link}
                      aria-label={showEntry(key, entry.index)}
                      title={showEntry(key, entry.index)}
                      onClick={() => inspect({ type: 'entry', term: entry.term, index: entry.index })}
                    >
                      {entry.index}
                    </button>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}

/** A field name of etcd's API that may wrap after its first underscore, to fit a narrow column. */
function FieldName({ name }: { readonly name: string }) {
  const end = name.indexOf('_') + 1;
  return (
    <>
      {name.slice(0, end)}
      <wbr />
      {name.slice(end)}
    </>
  );
}

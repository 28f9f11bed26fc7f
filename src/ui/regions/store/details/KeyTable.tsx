/** The table of keys, values and revisions in a member's store at one revision. */

import { keyText } from '../../../../base/index.ts';
import type { KeyListing } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { usePageState } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import shared from '../../panels/shared/List.module.css';
import styles from './Keys.module.css';
import { RevisionButton } from './RevisionButton.tsx';
import { useRevisionEntries, useRevisionHighlight } from './revisionHooks.ts';

export function KeyTable({ listing: { rows, revision, isNewest } }: { readonly listing: KeyListing }) {
  const messages = useMessages().storeDetails.keys;
  const { selection, pageState, inspect } = useApp();
  const drawn = useDrawn();
  const followed = usePageState((state) => state.followedKey);
  const entries = useRevisionEntries(rows.map((row) => row.modRevision));
  const highlightOf = useRevisionHighlight();
  const hasLeases = rows.some((row) => row.lease !== '');
  return (
    <table className={styles.table} data-large={!drawn.panels || undefined}>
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
          <th scope="col" data-number>
            {messages.columns.index}
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map((version) => {
          const { key, bytes, modRevision } = version;
          const isDeleted = version.version === 0;
          const entry = entries.get(modRevision);
          const highlighted = highlightOf(modRevision);
          const target = { type: 'revision' as const, revision: modRevision };
          return (
            <tr
              key={bytes}
              data-key={key}
              data-deleted={isDeleted || undefined}
              data-followed={keyText(bytes) === followed || undefined}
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
                  onClick={() => pageState.getState().followKey(keyText(bytes))}
                >
                  <span>{key}</span>
                </button>
              </th>
              <td className={styles.cellValue} translate={isDeleted ? 'yes' : 'no'} title={isDeleted ? undefined : version.value}>
                {isDeleted ? <span className={styles.cellDeleted}>{messages.deletedAt(modRevision)}</span> : version.value}
              </td>
              <td data-number>{version.version}</td>
              <td data-number>{isDeleted ? '–' : version.createRevision}</td>
              <td data-number>
                <RevisionButton
                  storeKey={bytes}
                  revision={modRevision}
                  term={entry?.term ?? 0}
                  selected={highlighted === 'selected'}
                />
              </td>
              {hasLeases && (
                <td data-lease title={version.lease}>
                  {version.lease === '' ? '' : `…${version.lease.slice(-4)}`}
                </td>
              )}
              <td data-number>
                {entry !== undefined && (
                  <button
                    type="button"
                    className={shared.link}
                    aria-label={messages.showEntry(key, entry.index)}
                    title={messages.showEntry(key, entry.index)}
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

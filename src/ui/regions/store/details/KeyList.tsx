/** The Store's keys: the queues of locks, a prefix filter, and the table of one member's keys at the chosen revision. */

import { memberName } from '../../../../base/index.ts';
import type { KeyListing } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../../core/hooks.ts';
import { useKeptState } from '../../../core/keptState.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import shared from '../../panels/shared/List.module.css';
import { EmptyState } from '../../panels/shared/Panel.tsx';
import { PanelPending } from '../../panels/shared/QueryPending.tsx';
import { DetailsSection } from './DetailsSection.tsx';
import styles from './Keys.module.css';
import { KeyTable } from './KeyTable.tsx';
import { LockQueues } from './LockQueues.tsx';
import { useStoreQueryKey } from './revisionHooks.ts';

/** With more keys than this, a prefix filter is shown. */
const FILTER_THRESHOLD = 8;
/** Rows at first. Each "Show more" doubles them. */
const INITIAL_ROWS = 50;
const MAX_ROWS = 400;

export function KeyList({ member }: { readonly member: number }) {
  const text = useMessages().storeDetails.keys;
  const { arrangement } = useApp();
  const [typed, setTyped] = useKeptState<string | undefined>('keyList.typed', undefined);
  const [limit, setLimit] = useKeptState('keyList.limit', INITIAL_ROWS);
  const revision = useArrangement((shown) => shown.revision);
  const prefix = typed ?? '';
  const listing = useHistoryQuery(`${useStoreQueryKey(member)} ${revision} ${limit} ${prefix}`, (run, time) =>
    run.query('keyListing', time, member, { prefix, revision, limit }),
  );
  if (listing === undefined || listing === 'down') {
    return <DetailsSection id="keys">{listing === undefined ? <PanelPending /> : <MemberDown member={member} />}</DetailsSection>;
  }
  const note = (
    <>
      {text.at(listing.revision)}{' '}
      {!listing.isNewest && (
        <button type="button" className={shared.link} onClick={() => arrangement.dispatch({ type: 'set', revision: undefined })}>
          {text.newest}
        </button>
      )}
    </>
  );
  return (
    <DetailsSection id="keys" note={note}>
      {listing.isNewest && <LockQueues member={member} />}
      {(typed !== undefined || listing.count > FILTER_THRESHOLD) && (
        <input
          className={styles.search}
          type="search"
          value={prefix}
          placeholder={text.findShort}
          aria-label={text.find}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setTyped(event.target.value)}
        />
      )}
      {listing.count === 0 ? <NoKeys listing={listing} /> : <KeyTable listing={listing} />}
      {listing.count > listing.rows.length && (
        <p className={shared.secondary}>
          {text.more(listing.rows.length, listing.count)}{' '}
          {limit < MAX_ROWS && (
            <button type="button" className={shared.link} onClick={() => setLimit(2 * limit)}>
              {text.showMore}
            </button>
          )}
        </p>
      )}
    </DetailsSection>
  );
}

function NoKeys({ listing: { prefix, revision, isNewest } }: { readonly listing: KeyListing }) {
  const text = useMessages().storeDetails.keys;
  const { actions } = useApp();
  if (prefix !== '') return <p className={shared.secondary}>{text.noMatches(prefix)}</p>;
  if (!isNewest) return <p className={shared.secondary}>{text.notYet(revision)}</p>;
  return <EmptyState title={text.emptyTitle} act={<Button onClick={() => actions.putNext()}>{text.emptyAction}</Button>} />;
}

function MemberDown({ member }: { readonly member: number }) {
  const text = useMessages().storeDetails;
  const { arrangement } = useApp();
  const name = memberName(member);
  const hasStarted = useFrame((frame) => frame.members[member - 1]?.hasStarted ?? true);
  const other = useFrame((frame) => frame.members.find((each) => each.health === 'up' && each.ordinal !== member));
  return (
    <EmptyState
      title={hasStarted ? text.stopped(name) : text.joining(name)}
      why={hasStarted ? text.stoppedWhy(name) : text.joiningWhy}
      act={
        other && (
          <Button onClick={() => arrangement.dispatch({ type: 'set', storeMember: other.ordinal })}>
            {text.showOther(other.name)}
          </Button>
        )
      }
    />
  );
}

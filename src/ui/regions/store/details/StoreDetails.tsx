/** The open details of the Store, and the controls in its heading that choose them and the member. */

import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useArrangement } from '../../../core/hooks.ts';
import { useKeyHints } from '../../../core/keyboard/singleKeyShortcuts.ts';
import { useHasInspector } from '../../../core/selection/inspectorContext.ts';
import { STORE_DETAILS } from '../../../core/views/viewIds.ts';
import { MemberMenu } from '../../panels/shared/MemberSelect.tsx';
import styles from './Details.module.css';
import { KeyList } from './KeyList.tsx';
import { LeaseList } from './LeaseList.tsx';
import { WatchList } from './WatchList.tsx';

const LISTS = { keys: KeyList, watches: WatchList, leases: LeaseList };

export function StoreDetails({ member }: { readonly member: number }) {
  const details = useArrangement((shown) => shown.storeDetails);
  // The lists link to the inspector.
  if (!useHasInspector() || details === undefined) return undefined;
  const List = LISTS[details];
  return <List member={member} />;
}

export function StoreControls({ member }: { readonly member: number }) {
  const { keysOf } = useKeyHints();
  const text = useMessages().storeDetails;
  const { dispatch } = useApp().arrangement;
  const chosen = useArrangement((shown) => shown.storeMember);
  const details = useArrangement((shown) => shown.storeDetails);
  const hasDetails = useHasInspector();
  return (
    <>
      <MemberMenu
        name="storeMember"
        member={member}
        chosen={chosen}
        defaultText={text.defaultMember}
        onChoose={(storeMember) => dispatch({ type: 'set', storeMember })}
      />
      {hasDetails && (
        <fieldset className={styles.buttons} aria-label={text.label}>
          {STORE_DETAILS.map((id, at) => (
            <button
              key={id}
              type="button"
              data-opens={id}
              aria-expanded={id === details}
              aria-keyshortcuts={keysOf(String(at + 1))}
              onClick={() => dispatch({ type: 'toggleStoreDetails', details: id })}
            >
              {text.names[id]}
            </button>
          ))}
        </fieldset>
      )}
    </>
  );
}

/** The events that one watch has received. Selecting one highlights its revision and explains why it was sent. */

import { keyBytes, replaceControlChars } from '../../../../base/index.ts';
import type { PastWatchEvent, PastWatchEvents } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useKeptState } from '../../../core/keptState.ts';
import shared from '../../panels/shared/List.module.css';
import { ExpandedWhy } from './ExpandedWhy.tsx';
import { useRevisionHighlight } from './revisionHooks.ts';
import styles from './Watches.module.css';

/** Events shown until the user asks for more. */
const COLLAPSED_EVENTS = 4;

/** A revision changes a key at most once. */
const idOf = ({ revision, key }: PastWatchEvent) => `${revision} ${key}`;

export function WatchEvents({ received: { call, events, count } }: { readonly received: PastWatchEvents }) {
  const text = useMessages().storeDetails.events;
  const { arrangement, selection } = useApp();
  const highlightOf = useRevisionHighlight();
  const [isExpanded, setExpanded] = useKeptState(`watchEvents.isExpanded ${call}`, false);
  const [explained, setExplained] = useKeptState<string | undefined>(`watchEvents.explained ${call}`, undefined);
  // The explained event stays while newer ones arrive.
  const shown = events
    .filter((event, at) => isExpanded || at >= events.length - COLLAPSED_EVENTS || idOf(event) === explained)
    .reverse();
  return (
    <div className={styles.events} data-watch-events={count}>
      <p className={shared.why}>{text.title(count)}</p>
      <ol>
        {shown.map((event) => {
          const { type, key, value, revision, time } = event;
          const isExplained = idOf(event) === explained;
          const change = replaceControlChars(type === 'put' ? `${key} = ${value}` : key);
          return (
            <li key={idOf(event)}>
              <button
                type="button"
                className={styles.event}
                translate="no"
                title={change}
                aria-expanded={isExplained}
                data-related={highlightOf(revision)}
                onClick={() => {
                  setExplained(isExplained ? undefined : idOf(event));
                  selection.getState().select(isExplained ? undefined : { type: 'revision', revision });
                  if (!isExplained) arrangement.dispatch({ type: 'selectBar', bar: { key: keyBytes(key), modRevision: revision } });
                }}
                onPointerOver={(pointerEvent) => {
                  pointerEvent.stopPropagation(); // hovers the revision instead of the watch
                  selection.getState().hover({ type: 'revision', revision });
                }}
              >
                <b>{type.toUpperCase()}</b> <span className={styles.change}>{change}</span> <span>{text.revision(revision)}</span>{' '}
                <span className={shared.why}>{formatClock(time)}</span>
              </button>
              {isExplained && <ExpandedWhy subject={{ type: 'watchEvent', call, revision, key }} />}
            </li>
          );
        })}
      </ol>
      {isExpanded && count > events.length && <p className={shared.why}>{text.omitted(count - events.length)}</p>}
      {(isExpanded || shown.length < events.length) && (
        <button type="button" className={shared.link} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? text.fewer : text.more(events.length - shown.length)}
        </button>
      )}
    </div>
  );
}

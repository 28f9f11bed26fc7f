/** The Store's watches: each watch's key range, member, progress and events, including reconnecting and recently ended watches. */

import type { ReactNode } from 'react';
import { deepEqual, keyWord, memberName, printableKey } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import {
  type DetachedWatch,
  entryOfRevision,
  hasPassed,
  type MemberWatch,
  type PastEndedWatch,
  type PastWatch,
  storeLagOf,
  watchCoversKey,
  watchPosition,
} from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame, usePageState, useRunState } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useHighlight } from '../../log/highlight.ts';
import shared from '../../panels/shared/List.module.css';
import { EmptyState } from '../../panels/shared/Panel.tsx';
import { PanelPending } from '../../panels/shared/QueryPending.tsx';
import { DetailsSection } from './DetailsSection.tsx';
import { RevisionButton } from './RevisionButton.tsx';
import { useRevisionHighlight } from './revisionHooks.ts';
import { WatchEvents } from './WatchEvents.tsx';
import styles from './Watches.module.css';

/** Only the most recently ended watches are listed. */
const MAX_ENDED = 5;

export function WatchList() {
  const messages = useMessages();
  const { actions } = useApp();
  const followed = usePageState((state) => state.followedKey);
  const revision = useRunState((state) => state.revision);
  const watches = useHistoryQuery(`${revision}`, (run, time) => run.query('watches', time));
  /** Watches with an event in flight to their client. */
  const receiving = useFrame(
    (frame) =>
      frame.calls
        .filter((call) => call.kind === 'watch' && call.answer !== undefined && !hasPassed(frame, call.answer.arrivesAt))
        .map((call) => call.id),
    deepEqual,
  );
  const isHighlighted = useIsWatchHighlighted();
  const ended = watches?.ended.slice(-MAX_ENDED).reverse() ?? [];
  const calls = [...(watches?.open ?? []), ...(watches?.away ?? []), ...ended].map(({ call }) => call);
  const received = useHistoryQuery(`${revision} ${calls.join()}`, (run, time) => run.query('watchEvents', time, calls));
  if (watches === undefined) {
    return (
      <DetailsSection id="watches">
        <PanelPending />
      </DetailsSection>
    );
  }
  const eventsOf = (watch: PastWatch, isEnded = false) => {
    const found = received?.find(({ call }) => call === watch.call);
    return found === undefined || (isEnded && found.count === 0) ? undefined : <WatchEvents received={found} />;
  };
  const t = messages.storeDetails.watches;
  return (
    <DetailsSection id="watches" note={t.note(watches.open.length)}>
      {watches.open.length + watches.away.length === 0 && (
        <EmptyState
          title={t.emptyTitle}
          why={t.emptyWhy}
          act={<Button onClick={() => actions.runCommand(`watch ${keyWord(followed)}`)}>{t.emptyAction(followed)}</Button>}
        />
      )}
      <ul>
        {watches.open.map((watch) => (
          <OpenWatchItem
            key={`${watch.member} ${watch.call}`}
            watch={watch}
            name={memberName(watch.member)}
            isReceiving={receiving.includes(watch.call)}
            highlighted={isHighlighted(watch)}
            events={eventsOf(watch)}
          />
        ))}
        {watches.away.map((watch) => (
          <ReconnectingWatchItem key={watch.call} watch={watch} highlighted={isHighlighted(watch)} events={eventsOf(watch)} />
        ))}
      </ul>
      {ended.length > 0 && (
        <>
          <h3 className={shared.heading}>{t.endedHeading}</h3>
          <ul>
            {ended.map((watch) => (
              <EndedWatchItem key={watch.call} watch={watch} highlighted={isHighlighted(watch)} events={eventsOf(watch, true)} />
            ))}
          </ul>
        </>
      )}
    </DetailsSection>
  );
}

/** Whether a watch is related to the hovered or selected item: the watch itself, or a change to a key in its range. */
function useIsWatchHighlighted(): (watch: PastWatch) => boolean {
  const { calls, keys } = useHighlight();
  return (watch) => calls.includes(watch.call) || keys.some((key) => watchCoversKey(watch, key));
}

interface WatchItemProps<Watch extends PastWatch> {
  readonly watch: Watch;
  readonly highlighted: boolean;
  readonly events: ReactNode;
}

interface OpenWatchItemProps extends WatchItemProps<MemberWatch> {
  readonly name: string;
  readonly isReceiving: boolean;
}

function OpenWatchItem({ watch, name, isReceiving, highlighted, events }: OpenWatchItemProps) {
  const messages = useMessages();
  const t = messages.storeDetails.watches;
  const { selection } = useApp();
  const lag = useFrame((frame) => storeLagOf(frame, watch.member), deepEqual);
  const position = watchPosition(watch, useDisclosure().outcomes ? lag : undefined);
  const [title, why] = describePosition(messages, position, name);
  const options = describeOptions(messages, watch);
  /** All events up to this revision have been sent. */
  const at = 'at' in position ? position.at : position.revision;
  const term = useFrame((frame) => entryOfRevision(frame, at)?.term ?? 0);
  const selected = useRevisionHighlight()(at) === 'selected';
  return (
    <li
      className={shared.item}
      data-call={watch.call}
      data-member={watch.member}
      data-state={position.type}
      data-related={highlighted || undefined}
      onPointerOver={() => selection.getState().hover({ type: 'call', call: watch.call })}
      onPointerLeave={() => selection.getState().hover(undefined)}
    >
      <WatchIcon state={position.type === 'synced' || position.type === 'ahead' ? 'synced' : 'behind'} />
      <div className={shared.text}>
        <p className={shared.first}>
          <b className={shared.name} translate="no">
            {t.range[watch.range](printableKey(watch.key), printableKey(watch.rangeEnd))}
          </b>
          <span className={shared.note}>{`${name} · ${messages.clientName(watch.client)}`}</span>
        </p>
        <p>
          <b>{title}</b> <span className={shared.why}>{why}</span>
        </p>
        {options.length > 0 && <p className={shared.why}>{options.join(' ')}</p>}
        {isReceiving && <p className={styles.receiving}>{t.eventInFlight}</p>}
      </div>
      {at > 1 && <RevisionButton revision={at} term={term} selected={selected} />}
      {events}
    </li>
  );
}

/** A watch whose client is reconnecting. */
function ReconnectingWatchItem({ watch, ...item }: WatchItemProps<DetachedWatch>) {
  const t = useMessages().storeDetails.watches;
  return (
    <DetachedWatchItem
      watch={watch}
      state="reconnecting"
      mark="behind"
      {...item}
      title={t.disconnected}
      why={t.disconnectedWhy(watch.nextRevision)}
    />
  );
}

function EndedWatchItem({ watch, ...item }: WatchItemProps<PastEndedWatch>) {
  const t = useMessages().storeDetails.watches;
  const isByServer = watch.compactRevision > 0 || watch.reason !== '';
  const why =
    watch.compactRevision > 0
      ? t.compactedWhy(watch.compactRevision)
      : watch.reason !== ''
        ? t.cancelledWhy(watch.reason)
        : t.endedWhy;
  const [state, title] = isByServer ? (['cancelled', t.cancelled] as const) : (['ended', t.ended] as const);
  return <DetachedWatchItem watch={watch} state={state} mark="cancelled" {...item} title={title} why={why} />;
}

interface DetachedWatchItemProps extends WatchItemProps<PastWatch> {
  readonly state: 'reconnecting' | 'cancelled' | 'ended';
  readonly mark: 'behind' | 'cancelled';
  readonly title: string;
  readonly why: string;
}

/** A watch that is not registered at any member. */
function DetachedWatchItem({ watch, state, mark, highlighted, title, why, events }: DetachedWatchItemProps) {
  const messages = useMessages();
  const t = messages.storeDetails.watches;
  const { selection } = useApp();
  return (
    <li
      className={shared.item}
      data-call={watch.call}
      data-state={state}
      data-related={highlighted || undefined}
      onPointerEnter={() => selection.getState().hover({ type: 'call', call: watch.call })}
      onPointerLeave={() => selection.getState().hover(undefined)}
    >
      <WatchIcon state={mark} />
      <div className={shared.text}>
        <p className={shared.first}>
          <b className={shared.name} translate="no">
            {t.range[watch.range](watch.key, watch.rangeEnd)}
          </b>
          <span className={shared.note}>{messages.clientName(watch.client)}</span>
        </p>
        <p>
          <b>{title}</b> <span className={shared.why}>{why}</span>
        </p>
      </div>
      {events}
    </li>
  );
}

function describePosition(messages: Messages, position: ReturnType<typeof watchPosition>, name: string): readonly [string, string] {
  const t = messages.storeDetails.watches;
  switch (position.type) {
    case 'synced':
      return [t.synced, t.syncedWhy(name, position.revision)];
    case 'memberBehind':
      return [t.behind, t.behindWhy(name, position.revision, position.clusterRevision)];
    case 'ahead':
      return [t.ahead, t.aheadWhy(position.start, position.revision)];
    case 'catchingUp':
      return [t.catchingUp, t.catchingUpWhy(position.at, position.revision, t.missed(position.missed))];
    case 'heldUp':
      return [t.blocked, t.blockedWhy(position.at, position.revision, t.missed(position.missed))];
  }
}

function describeOptions(messages: Messages, watch: PastWatch): readonly string[] {
  const t = messages.storeDetails.watches;
  const options: string[] = [];
  if (watch.startRevision > 0) options.push(t.from(watch.startRevision));
  if (watch.noDelete && !watch.noPut) options.push(t.only.put);
  if (watch.noPut && !watch.noDelete) options.push(t.only.delete);
  if (watch.prevKv) options.push(t.withPrevious);
  return options;
}

/** An eye with a line that shows whether the watch has reached the store's current revision. */
function WatchIcon({ state }: { readonly state: 'synced' | 'behind' | 'cancelled' }) {
  return (
    <svg className={styles.mark} data-state={state} viewBox="0 -17 64 34" width="64" height="34" aria-hidden="true">
      <path className={styles.eye} d="M3 0C7.6 -7.8 20.4 -7.8 25 0C20.4 7.8 7.6 7.8 3 0Z" />
      <circle className={styles.pupil} cx="14" r="3.3" />
      {state === 'cancelled' && (
        <>
          <path className={styles.slash} d="M4 9L24 -9" />
          <path className={styles.missing} d="M34 0H62" />
        </>
      )}
      {state === 'synced' && <path className={styles.line} d="M32 0H60M60 -6V6" />}
      {state === 'behind' && (
        <>
          <path className={styles.line} d="M32 0H44" />
          <path className={styles.missing} d="M47 0H60M62 -6V6" />
        </>
      )}
    </svg>
  );
}

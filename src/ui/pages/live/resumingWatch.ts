/** A watch on a real cluster that resumes at its next revision after a lost connection, and records each gap. */
import type { Bytes } from '../../../base/index.ts';
import { type ConsoleTarget, defaultWatch, type StreamEvent } from '../../../console/index.ts';
import { formatValue } from './formatValue.ts';
import { formatApiError } from './sendRequest.ts';

export interface WatchChange {
  readonly kind: 'change';
  readonly revision: number;
  readonly key: string;
  /** undefined: the key was deleted. */
  readonly value: string | undefined;
}

/** A period without a connection. Times are in ms since 1970. */
export interface WatchGap {
  readonly kind: 'gap';
  readonly from: number;
  /** Undefined while still disconnected. */
  readonly to: number | undefined;
  /** The number of events that occurred during the gap and were delivered after it. They follow it in `items`. */
  readonly missed: number;
  /** Events below this revision were compacted and are lost. 0 if none were. */
  readonly compacted: number;
}

export interface WatchState {
  readonly state: 'opening' | 'open' | 'reconnecting' | 'cancelled';
  /** The reason for the cancellation or the last disconnect, or ''. */
  readonly reason: string;
  /** Newest last. */
  readonly items: readonly (WatchChange | WatchGap)[];
}

/** Older items are dropped. */
const MAX_ITEMS = 500;
/** In µs. */
const RECONNECT_DELAY = 1_000_000;

/**
 * @param clock returns ms since 1970
 * @returns a function that cancels the watch
 */
export function startResumingWatch(
  target: ConsoleTarget,
  endpoints: readonly string[],
  range: { readonly key: Bytes; readonly rangeEnd: Bytes },
  clock: () => number,
  onChange: (watchState: WatchState) => void,
): () => void {
  let watchState: WatchState = { state: 'opening', reason: '', items: [] };
  /** The first revision not yet received. 0 starts at the next change. */
  let nextRevision = 0;
  /** Events up to this revision occurred while disconnected. */
  let missedTo = 0;
  let pending = { cancel() {} };
  let isEnded = false;

  const update = (patch: Partial<WatchState>) => {
    watchState = { ...watchState, ...patch };
    onChange(watchState);
  };
  /** Updates the most recent gap. */
  const updateGap = (patch: (gap: WatchGap) => Partial<WatchGap>) => {
    const at = watchState.items.findLastIndex((item) => item.kind === 'gap');
    update({ items: watchState.items.map((item, i) => (i === at && item.kind === 'gap' ? { ...item, ...patch(item) } : item)) });
  };

  const open = () => {
    if (isEnded) return;
    const request = defaultWatch(range.key, range.rangeEnd, nextRevision);
    pending = target.openStream({ endpoints, request, requireLeader: true, token: undefined, once: true }, onStreamEvent);
  };

  const onStreamEvent = (event: StreamEvent) => {
    if (event.type === 'end') return onDisconnect(event.error === undefined ? '' : formatApiError(event.error));
    if (event.response.type !== 'watch') return;
    const { created, canceled, cancelReason, compactRevision, header, events } = event.response;
    if (compactRevision > 0) {
      pending.cancel();
      nextRevision = compactRevision;
      updateGap(() => ({ compacted: compactRevision }));
      return open();
    }
    if (canceled) {
      pending.cancel();
      return update({ state: 'cancelled', reason: cancelReason });
    }
    if (created) {
      if (nextRevision === 0) nextRevision = header.revision + 1;
      else if (watchState.state === 'reconnecting') {
        missedTo = header.revision;
        updateGap(() => ({ to: clock() }));
      }
      update({ state: 'open' });
    }
    const changes = events.map(
      ({ type, kv }): WatchChange => ({
        kind: 'change',
        revision: kv.modRevision,
        key: formatValue(kv.key),
        value: type === 'delete' ? undefined : formatValue(kv.value),
      }),
    );
    const missed = changes.filter(({ revision }) => revision <= missedTo).length;
    if (missed > 0) updateGap((gap) => ({ missed: gap.missed + missed }));
    const last = changes.at(-1);
    if (last === undefined) return;
    nextRevision = last.revision + 1;
    update({ items: [...watchState.items, ...changes].slice(-MAX_ITEMS) });
  };

  const onDisconnect = (reason: string) => {
    if (watchState.state === 'open') {
      const gap: WatchGap = { kind: 'gap', from: clock(), to: undefined, missed: 0, compacted: 0 };
      update({ state: 'reconnecting', reason, items: [...watchState.items, gap] });
    }
    pending = target.sleep(RECONNECT_DELAY, open);
  };

  open();
  return () => {
    isEnded = true;
    pending.cancel();
  };
}

/** The facts about leases that no response reports: a stale list, a restarted TTL, and a key that is attached or detached. */

import { firstWhere } from '../../base/index.ts';
import type { EntryRecord } from '../../sim/index.ts';
import { committedTerm, fateOf } from '../facts/fate.ts';
import type { EndedCall, TermStart } from '../frame/callIndex.ts';
import type { DetachedKey, MissedLeaseChange } from '../frame/commandResult.ts';
import { isLeaseExpiry } from '../frame/entryTexts.ts';
import type { Frame } from '../frame/frame.ts';
import { shortKey } from '../frame/keyChanges.ts';
import type { LogTables } from '../frame/logTypes.ts';
import { isMissedBy, tookEffectBefore } from './entryEffects.ts';

/** A lease that was granted and has ended again makes no list stale. */
export function missedLeaseChange(frame: Frame, call: EndedCall): MissedLeaseChange | undefined {
  const changes = [...frame.callIndex.leaseEntries].flatMap(([lease, entries]) => {
    const missed = entries.filter((entry) => isMissedBy(frame, entry, call));
    const [first] = missed;
    const change = first && first.value === missed.at(-1)?.value ? changeOf(frame, first) : undefined;
    return first && change ? { lease, change, index: first.index } : [];
  });
  return changes.sort((a, b) => a.index - b.index)[0];
}

/** Undefined if the entry may have been refused. */
function changeOf({ callIndex }: Frame, entry: EntryRecord): MissedLeaseChange['change'] | undefined {
  if (isLeaseExpiry(entry)) return 'expired';
  const type = callIndex.byCall.get(entry.call)?.result.type;
  return type === 'leaseGranted' ? 'granted' : type === 'leaseRevoked' ? 'revoked' : undefined;
}

/** How a lease had ended before a call that did not find it. Undefined if it never existed. */
export function endOfLease(frame: Frame, lease: string, call: EndedCall): 'expired' | 'revoked' | undefined {
  const earlier = (frame.callIndex.leaseEntries.get(lease) ?? []).filter((each) => tookEffectBefore(frame, each, call));
  const grant = earlier.findLastIndex(({ value }) => value === 'leaseGrant');
  const end = grant < 0 ? earlier.find(isLeaseExpiry) : earlier[grant + 1];
  return end && (isLeaseExpiry(end) ? 'expired' : 'revoked');
}

/** The latest term whose first entry is applied. That is when its leader restarts every lease's timer. */
export function appliedTerm(frame: Frame, generation: number, applied: number): TermStart | undefined {
  return frame.callIndex.log.terms.findLast(
    (each) => each.generation === generation && each.index <= applied && committedTerm(frame, each.index) === each.term,
  );
}

/** Whether a lease was granted before a term, and still exists at the index `applied`. */
export function isInherited(frame: Frame, lease: string, { index }: TermStart, applied: number): boolean {
  const entries = frame.callIndex.leaseEntries.get(lease);
  const last = entries?.findLast((entry) => entry.index <= applied && fateOf(frame, entry) === 'committed');
  return last !== undefined && last.index < index && changeOf(frame, last) === 'granted';
}

/** The term whose leader has restarted the lease's timer, unless a keep-alive has done so since. */
export function restartingTerm(frame: Frame, lease: string, { generation, applied = 0, result }: EndedCall): number | undefined {
  const start = appliedTerm(frame, generation, applied);
  if (start === undefined || !isInherited(frame, lease, start, applied)) return undefined;
  const renewal = frame.callIndex.renewals.get(lease)?.findLast(({ at }) => at <= result.at);
  return (renewal?.at ?? 0) < start.at ? start.term : undefined;
}

/** The key that was attached to a lease first, if it is still attached at the index `applied`. */
export function attachedKey({ leases }: Frame, { changes }: LogTables, lease: string, applied = 0): string | undefined {
  const key = leases.find(({ id }) => id === lease)?.key;
  const last = key === undefined ? undefined : changes.get(key)?.findLast(({ index }) => index <= applied);
  return last?.lease === lease ? shortKey(last.key) : undefined;
}

/** The first key that an entry has put without its previous lease. */
export function detachedKey({ changes, changesAt }: LogTables, index: number): DetachedKey | undefined {
  for (const { key, version = 0, lease } of changesAt.get(index) ?? []) {
    const history = version > 1 ? (changes.get(key) ?? []) : [];
    const previous = history[firstWhere(history.length, (i) => (history[i]?.index ?? 0) >= index) - 1];
    if (previous?.lease !== undefined && previous.lease !== lease) return { key: shortKey(key), lease: previous.lease };
  }
  return undefined;
}

/** Explains what an entry that no client requested did to the key-value store: a lease's expiry, or an automatic compaction. */

import { entryText, isLeaseExpiry } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { keyChanges } from '../frame/keyChanges.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import type { Finding } from './explanation.ts';

/** How long the headline reports an internal write after its commit, virtual µs. */
const LINGER_TIME = 1_000_000;

/** A lease expiry that is being replicated, or else the latest expiry or automatic compaction. */
export function explainInternalWrite(frame: Frame, leader: MemberFrame): Finding | undefined {
  const end = logEnd(leader.log);
  const last = entryText(frame.texts, logTerm(leader.log, end), end);
  const recent = frame.internalWrites.findLast(({ at }) => frame.time - at < LINGER_TIME)?.entry;
  const entry = last !== undefined && end > frame.highestCommitIndex && isLeaseExpiry(last) ? last : recent;
  if (entry === undefined) return undefined;
  const { kind, key, index } = entry;
  const isApplied = index <= leader.appliedIndex;
  if (kind === 'compact')
    return isApplied ? { activity: { type: 'autoCompacted' }, why: { type: 'compacted', revision: Number(key) } } : undefined;
  return explainLeaseExpiry(frame, entry, isApplied);
}

export function explainLeaseExpiry(frame: Frame, { key, index }: EntryText, isApplied: boolean): Finding {
  const changes = isApplied ? keyChanges(frame, index) : undefined;
  return { activity: { type: 'leaseExpired' }, why: { type: 'revoked', lease: key, index, changes } };
}

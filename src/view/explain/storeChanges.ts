/** Explains what an entry did to the key-value store: a txn's branch, a lease's expiry, or a compaction. */
import { replaceControlChars } from '../../base/index.ts';
import { entryText, isLeaseExpiry } from '../frame/entryTexts.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import type { Finding, KeyChanges, Rationale } from './explanation.ts';

/** How long the headline reports an internal write after its commit, virtual µs. */
const LINGER_TIME = 1_000_000;
/** A longer key is cut to its last characters. */
const MAX_KEY_LENGTH = 28;

/** The effect of a txn or compaction that has returned without an error; undefined for any other call. */
export function explainEffect(frame: Frame, { term, index, answer }: CallFrame): Rationale | undefined {
  const entry = answer?.ok === true ? entryText(frame.texts, term, index) : undefined;
  if (entry?.kind === 'compact') return { type: 'compacted', revision: Number(entry.key) };
  if (entry?.kind !== 'txn') return undefined;
  return { type: answer?.isCompareFailed === true ? 'compareFailed' : 'compareHeld', index, changes: keyChanges(frame, index) };
}

/**
 * A lease expiry that is being replicated, or else the latest expiry or automatic compaction.
 *
 * @param after only those after this index count
 */
export function explainInternalWrite(frame: Frame, leader: MemberFrame, after: number): Finding | undefined {
  const end = logEnd(leader.log);
  const last = entryText(frame.texts, logTerm(leader.log, end), end);
  const recent = frame.internalWrites.findLast(({ at }) => frame.time - at < LINGER_TIME)?.entry;
  const entry = last !== undefined && end > frame.highestCommitIndex && isLeaseExpiry(last) ? last : recent;
  if (entry === undefined || entry.index <= after) return undefined;
  const { kind, key, index } = entry;
  const isApplied = index <= leader.appliedIndex;
  if (kind === 'compact')
    return isApplied ? { activity: { type: 'autoCompacted' }, why: { type: 'compacted', revision: Number(key) } } : undefined;
  const changes = isApplied ? keyChanges(frame, index) : undefined;
  return { activity: { type: 'leaseExpired' }, why: { type: 'revoked', lease: key, index, changes } };
}

function keyChanges(frame: Frame, index: number): KeyChanges {
  const keysOf = (isDeleted: boolean) => {
    const all = (frame.changesAt.get(index) ?? []).filter(({ value }) => (value === undefined) === isDeleted);
    const names = all.slice(0, all.length > 2 ? 1 : 2).map(({ key }) => shortKey(key));
    return { names, more: all.length - names.length };
  };
  return { put: keysOf(false), deleted: keysOf(true) };
}

function shortKey(key: string): string {
  const characters = [...replaceControlChars(key)];
  return characters.length > MAX_KEY_LENGTH ? `…${characters.slice(1 - MAX_KEY_LENGTH).join('')}` : characters.join('');
}

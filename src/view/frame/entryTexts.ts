/** Stores and looks up the display text of log entries by term and index. */
import { type EntryRecord, type EntrySummary, MAX_MEMBERS, presetPut } from '../../sim/index.ts';
import type { EntryText } from './logTypes.ts';

/** Identifies an entry: in a correct cluster no two entries share term and index. Raft §5.3. */
export function entryKey(term: number, index: number): string {
  return `${term}/${index}`;
}

export function entryText(texts: ReadonlyMap<string, EntryText>, term: number, index: number): EntryText | undefined {
  return texts.get(entryKey(term, index));
}

/**
 * An entry in one member's log. If two leaders of one term have used the index, each has its own text. The other members have none,
 * because the trace does not say whose entry they hold.
 */
export function entryTextOn(
  texts: ReadonlyMap<string, EntryText>,
  term: number,
  index: number,
  member: number,
): EntryText | undefined {
  const first = entryText(texts, term, index);
  if (first?.leader === undefined || first.leader === member) return first;
  const rivalOf = (leader: number) => texts.get(`${entryKey(term, index)}/${leader}`);
  return Array.from({ length: MAX_MEMBERS }, (_, i) => rivalOf(i + 1)).some(Boolean) ? rivalOf(member) : first;
}

export function isLeaseRevoke({ kind, value }: Pick<EntryText, 'kind' | 'value'>): boolean {
  return kind === 'lease' && value === 'leaseRevoke';
}

/** Whether the entry revokes a lease at the leader's own request. Its `key` is the lease's id. */
export function isLeaseExpiry(entry: EntryText): boolean {
  return isLeaseRevoke(entry) && entry.call === 0;
}

/** Whether the entry only fills an index of a given log, with an invented command (`src/sim/run/initialCluster.ts`). */
export function isPlaceholder({ kind, key, call }: Pick<EntryText, 'kind' | 'key'> & Partial<Pick<EntryText, 'call'>>): boolean {
  return kind === 'put' && call === 0 && /^i\d+$/.test(key);
}

/** The same for an entry in a violation, which has no call, so the whole command is compared. */
export function isPlaceholderSummary({ kind, key, value, term, index }: EntrySummary): boolean {
  const invented = presetPut(term, index);
  return kind === 'put' && key === invented.key && value === invented.value;
}

/** Whether a client requested the entry, or etcd changes the store with it: a lease's expiry, or an automatic compaction. */
export function isRequestOrInternalWrite(entry: Pick<EntryText, 'kind' | 'value' | 'call'> | undefined): boolean {
  return entry !== undefined && (entry.call > 0 || entry.kind === 'compact' || isLeaseRevoke(entry));
}

/** Adds entries' texts. */
export function addEntryTexts(texts: Map<string, EntryText>, records: readonly EntryRecord[]): void {
  for (const record of records) {
    const key = entryKey(record.term, record.index);
    const isRival = record.leader !== undefined && (texts.get(key)?.leader ?? record.leader) !== record.leader;
    texts.set(isRival ? `${key}/${record.leader}` : key, record);
  }
}

/**
 * Whether the entry is the one that its call has asked for. A client that renews its token does so within the call, so the login's
 * entry has that call's number too.
 */
export function isOwnEntry({ call, kind, key }: EntryText, isLoginCall = false): boolean {
  return call > 0 && (isLoginCall || kind !== 'other' || key !== 'authenticate');
}

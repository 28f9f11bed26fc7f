/** Stores and looks up the display text of log entries by term and index. */
import type { EntryRecord } from '../../sim/index.ts';
import type { EntryText } from './frame.ts';

/** Identifies an entry: in a correct cluster no two entries share term and index. Raft §5.3. */
export function entryKey(term: number, index: number): string {
  return `${term}/${index}`;
}

export function entryText(texts: ReadonlyMap<string, EntryText>, term: number, index: number): EntryText | undefined {
  return texts.get(entryKey(term, index));
}

/** Whether the entry revokes a lease at the leader's own request. Its `key` is the lease's id. */
export function isLeaseExpiry({ kind, value, call }: EntryText): boolean {
  return kind === 'lease' && value === 'leaseRevoke' && call === 0;
}

/** Adds entries' texts. An entry has the same text on every member. */
export function addEntryTexts(texts: Map<string, EntryText>, records: readonly EntryRecord[]): void {
  for (const record of records) texts.set(entryKey(record.term, record.index), record);
}

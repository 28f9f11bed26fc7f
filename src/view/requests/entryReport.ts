/** The historian's report on a log entry, also one that has been overwritten or compacted since. */
import { type Entry, raftEntryAt } from '../../engine/raft/index.ts';
import { decodeCommand } from '../../engine/server/index.ts';
import { type CausalEvent, copyAt, eventLogOf, type History, memberNames, type SimTime } from '../../sim/index.ts';
import { decodeEntry } from './decodeEntry.ts';
import { txnReport } from './txnReport.ts';
import type { EntryReport } from './types.ts';

/**
 * Undefined if no member had the entry before `time`.
 *
 * @param rivals terms that may have another entry at this index
 */
export function entryReport(
  history: History,
  time: SimTime,
  term: number,
  index: number,
  rivals: readonly number[],
): EntryReport | undefined {
  const log = eventLogOf(history);
  const events = log.eventsOfEntry(term, index, time);
  const entry = findEntry(history, events, term, index);
  if (entry === undefined) return undefined;
  const decoded = decodeEntry(entry, memberNames(history));
  const isTxn = decoded.content.type === 'command' && decoded.content.request === 'txn';
  const request = isTxn ? decodeCommand(entry.data ?? '').request : undefined;
  const applied = events.filter((event) => event.kind === 'apply').find((event) => event.index === index);
  return {
    type: entry.type,
    size: entry.encodedSize,
    ...decoded,
    txn: request?.type === 'txn' ? txnReport(request, applied?.error === undefined ? applied?.txn : undefined) : undefined,
    error: applied?.error && { code: applied.error },
    otherTerms: rivals.filter((rival) => findEntry(history, log.eventsOfEntry(rival, index, time), rival, index) !== undefined),
  };
}

function findEntry(history: History, events: readonly CausalEvent[], term: number, index: number): Entry | undefined {
  const isWanted = (entry: Entry | undefined) => entry?.term === term && entry.index === index;
  for (const event of events) {
    const found = event.kind === 'append' ? event.entries.find(isWanted) : undefined;
    if (found !== undefined) return found;
  }
  // A scenario may start with entries on disk, which no member ever appends.
  const { scenario, now } = history.run.kernel;
  if (scenario.logs === undefined) return undefined;
  const { hosts } = copyAt(history, Math.min(1, now)).run;
  return [...hosts.values()].map(({ member }) => raftEntryAt(member.raft, index)).find(isWanted);
}

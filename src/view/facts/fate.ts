/** Decides whether an entry is committed, can still be, or can never be. Raft §5.3, §5.4. */
import type { LogPosition } from '../../sim/index.ts';
import { guarantees } from '../availability/index.ts';
import { entryText, entryTextOn } from '../frame/entryTexts.ts';
import type { CallFrame, Flight, Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { textsOn } from '../frame/tablesAt.ts';
import { latestLeaderWithQuorum } from './leader.ts';

/** A `doomed` entry can never be committed. An `open` one may be, or the page cannot tell. */
export type EntryFate = 'committed' | 'doomed' | 'open';

/** An entry, with the call that proposed it if that is known. */
type Entry = LogPosition & { readonly call?: number };

/** Term of the committed entry at `index`; 0 if it is not committed yet, or was compacted before the trace reported it. */
export function committedTerm(frame: Pick<Frame, 'committed'>, index: number): number {
  return logTerm(frame.committed, index);
}

/** The content of the committed entry at `index`, if the trace has it. */
export function committedEntry(frame: Frame, index: number): EntryText | undefined {
  return entryText(frame.texts, committedTerm(frame, index), index);
}

/** The revision that an entry created; 0 = none, or not applied yet. */
export function revisionOfEntry(frame: Frame, term: number, index: number): number {
  return committedTerm(frame, index) === term ? (frame.revisionAt.get(index) ?? 0) : 0;
}

/** Whether an entry of another term is committed at this index. Under an unsafe switch, that does not doom the entry. */
export function isReplaced(frame: Frame, { term, index }: LogPosition): boolean {
  const committed = committedTerm(frame, index);
  return committed !== 0 && committed !== term;
}

/**
 * Judges by the committed log alone. Once a newer term has committed an entry, no later entry of an older term can be committed,
 * because terms never decrease along a log. Raft §5.4.3.
 */
export function fateByCommittedLog(frame: Pick<Frame, 'committed' | 'unsafe'>, { term, index }: LogPosition): EntryFate {
  const committed = committedTerm(frame, index);
  if (committed !== 0 && committed === term) return 'committed';
  const last = logEnd(frame.committed);
  const isSuperseded = committed !== 0 || (index > last && committedTerm(frame, last) > term);
  return isSuperseded && guarantees({ frame }, 'safety') ? 'doomed' : 'open';
}

/**
 * After a forced new cluster or a wipe, a term and an index may stand for several entries. `member` or the entry's `call` says
 * which one is meant.
 */
export function fateOf(frame: Frame, entry: Entry, member?: MemberFrame): EntryFate {
  const { term, index, call } = entry;
  // A cluster that was replaced has its own committed log.
  if (member?.former !== undefined) return index <= member.commitIndex && holds(member, entry) ? 'committed' : 'open';
  const clusterText = () => entryText(frame.texts, term, index);
  if (member?.lost !== undefined && holds(member, entry)) {
    if (committedTerm(frame, index) === 0) return 'open';
    const isSame = entryTextOn(textsOn(frame, member), term, index, member.ordinal) === clusterText();
    return isSame && committedTerm(frame, index) === term ? 'committed' : 'doomed';
  }
  const isReused = index > (frame.newCluster?.index ?? index) || frame.losses?.some(({ from }) => index >= from);
  return isReused && call !== undefined && clusterText()?.call !== call ? 'open' : fateByCommittedLog(frame, entry);
}

/** The fate of the entry that a member holds at `index`. */
export function fateOn(frame: Frame, member: MemberFrame, index: number): EntryFate {
  return fateOf(frame, { term: logTerm(member.log, index), index }, member);
}

/**
 * The fate of an entry that is known only by its position. If members of several clusters hold one, the latest cluster's is meant.
 */
export function fateAt(frame: Frame, position: LogPosition): EntryFate {
  const holders = frame.members.filter((member) => holds(member, position));
  const current = holders.filter(({ former }) => former === undefined);
  return fateOf(frame, position, current.find(({ lost }) => lost === undefined) ?? current[0] ?? holders[0]);
}

/** The fate of a call's entry, which is also doomed once no copy of it is left. A call without an entry is `open`. */
export function fateOfCall(frame: Frame, { id, member, term, index }: CallFrame): EntryFate {
  if (index === 0) return 'open';
  const endpoint = frame.members[member - 1];
  const entry = { term, index, call: id };
  const fate = fateOf(frame, entry, endpoint);
  if (fate !== 'open' || endpoint?.former !== undefined || !guarantees({ frame }, 'safety')) return fate;
  if (committedTerm(frame, index) !== 0 || latestLeaderWithQuorum(frame) !== undefined) return 'open';
  const hasCopy = frame.members.some((each) => holds(each, entry)) || frame.flights.some((flight) => mayCarry(flight, entry));
  return hasCopy ? 'open' : 'doomed';
}

export function holds({ log }: Pick<MemberFrame, 'log'>, { term, index }: LogPosition): boolean {
  return logTerm(log, index) === term;
}

/** Whether an append in flight may carry the entry. Its sender may have stopped, but its recipient could still be elected. */
function mayCarry({ kind, lostAt, index: last, count, term: sent }: Flight, { term, index }: LogPosition): boolean {
  return kind === 'append' && lostAt === undefined && sent >= term && last - count < index && index <= last;
}

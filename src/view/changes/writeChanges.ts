/** Follows the entry of a command's write, until it is lost or every member has it. */

import { memberName } from '../../base/index.ts';
import { AppendRow, isWorkloadCall, type Row } from '../../sim/index.ts';
import { guarantees } from '../availability/index.ts';
import { fateByCommittedLog, holds } from '../facts/fate.ts';
import type { OpenWrite } from '../fold/changeState.ts';
import { type Fold, type FoldContext, type FoldedMember, textsOf } from '../fold/state.ts';
import type { ChangeData, NamedWrite, NamedWrites, WriteEntry } from '../frame/changeTypes.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame } from '../frame/frame.ts';
import { writeLabel } from '../frame/keyChanges.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { addChange, type Instant, isAway } from './instant.ts';

/** Only the write of a command has a label. The entries of the workload and of etcd itself have none. */
function commandWriteLabel(entry: EntryText | undefined): string | undefined {
  return entry && entry.call > 0 && !isWorkloadCall(entry.call) ? writeLabel(entry) : undefined;
}

/** Call for a leader's append row. A second entry of one call replaces the first. */
export function trackWrites({ changeState: state, calls }: Fold, member: FoldedMember, row: Row, context: FoldContext): void {
  if (member.generation !== state.cluster.generation) return;
  for (let index = row.index; index < row.index + AppendRow.count(row); index++) {
    const entry = entryText(textsOf(context, member.generation, row.time), row.term, index);
    const write = commandWriteLabel(entry);
    if (entry === undefined || write === undefined || calls.get(entry.call)?.partOf !== undefined) continue;
    const isOpen = state.calls.has(entry.call);
    // A held or copied proposal can arrive after its call has ended, and a copy also after the write has taken effect.
    if (isOpen || !state.hasCopies)
      state.writes.set(entry.call, {
        call: entry.call,
        write,
        term: row.term,
        index,
        ...(!isOpen && { outcome: { at: row.time, isOk: false } }),
      });
  }
}

export function endWriteCall({ changeState: state }: Fold, { id, state: outcome }: CallFrame, at: number): void {
  const write = state.writes.get(id);
  if (write === undefined) return;
  // The result of a failed call says whether it had taken effect.
  if (outcome !== 'ok' && write.index <= state.applied) state.writes.delete(id);
  else state.writes.set(id, { ...write, outcome: { at, isOk: outcome === 'ok' } });
}

/** Call before a truncate row is folded. */
export function noteOverwrite(fold: Fold, member: FoldedMember, row: Row, context: FoldContext): void {
  const texts = textsOf(context, member.generation, row.time);
  // Without Raft's safety or after a wipe, an overwritten entry may have been committed.
  const isUncommitted = guarantees({ frame: context }, 'safety') && fold.losses.length === 0;
  // A snapshot truncates the log too, but the committed entries live on in it.
  let first = row.index;
  while (isUncommitted && logTerm(member.log, first) === logTerm(fold.committed, first)) if (++first > logEnd(member.log)) return;
  const overwrite = { members: [memberName(row.a)], index: first, term: member.term };
  const byCall = new Map<number, NamedWrite>();
  for (let index = first; isUncommitted && index <= logEnd(member.log); index++) {
    const entry = entryText(texts, logTerm(member.log, index), index);
    const write = commandWriteLabel(entry);
    if (entry !== undefined && write !== undefined) byCall.set(entry.call, { call: entry.call, write });
  }
  const writes = groupWrites([...byCall.values()]);
  addChange(fold, writes ? { type: 'writeDiscarded', ...overwrite, ...writes } : { type: 'replaces', ...overwrite });
}

function groupWrites<Write extends NamedWrite>([first, ...later]: readonly Write[]): (Write & NamedWrites) | undefined {
  return first && later.length > 0 ? { ...first, later } : first;
}

/** The message that overwrites a member's entries may also raise its term, and the row for that comes later in the instant. */
export function withLeaderTerm({ frame }: Instant, change: ChangeData): ChangeData {
  if (change.type !== 'replaces' && change.type !== 'writeDiscarded') return change;
  return { ...change, term: frame().members.find(({ name }) => name === change.members[0])?.term ?? change.term };
}

export function writeChanges(instant: Instant): readonly ChangeData[] {
  const { fold, context } = instant;
  const state = fold.changeState;
  const changes: ChangeData[] = [];
  const lost: WriteEntry[] = [];
  for (const open of state.writes.values()) {
    const { outcome, ...entry } = open;
    const fate = fateByCommittedLog({ committed: fold.committed, unsafe: context.unsafe }, open);
    let change: ChangeData | 'open' | undefined = 'open';
    if (fate === 'doomed') {
      if (!state.hasCopies && !outcome?.isOk) lost.push(entry);
      change = undefined;
    } else if (outcome !== undefined && open.index <= state.applied) {
      if (fate === 'open' || !guarantees({ frame: context }, 'safety')) change = undefined;
      else change = outcome.isOk ? replicasOf(instant, open, outcome.at) : { type: 'tookEffect', ...entry };
    }
    if (change !== 'open') state.writes.delete(open.call);
    if (typeof change === 'object') changes.push(change);
  }
  return [...changes, ...lossesOf(fold, lost)];
}

/** Makes one change of the lost writes that no running member has, and one of the others. */
function lossesOf({ members }: Fold, lost: readonly WriteEntry[]): readonly ChangeData[] {
  const hasHolder = (entry: WriteEntry) => members.some((member) => member.health === 'up' && holds(member, entry));
  return [false, true].flatMap((isHeld) => {
    const writes = groupWrites(lost.filter((entry) => hasHolder(entry) === isHeld));
    return writes ? { type: 'writeLost', ...writes, isHeld } : [];
  });
}

/** Lists the members that lack an acknowledged write, once they are late. */
function replicasOf(
  { fold, isLate }: Instant,
  { call, write, term, index }: OpenWrite,
  since: number,
): ChangeData | 'open' | undefined {
  const members = fold.changeState.cluster.members.flatMap(({ presence }, i) => (presence === 'absent' ? [] : i + 1));
  const lacking = members.filter((ordinal) => {
    const member = fold.members[ordinal - 1];
    return member !== undefined && index >= member.firstIndex && !holds(member, { term, index });
  });
  if (lacking.length === 0) return undefined;
  if (
    !isLate(
      since,
      lacking.every((ordinal) => isAway(fold, ordinal)),
    )
  )
    return 'open';
  return {
    type: 'storedOn',
    call,
    write,
    count: members.length - lacking.length,
    ...(fold.config.unplacedVoters > 0 && { unplaced: fold.config.unplacedVoters }),
    members: lacking.map(memberName),
  };
}

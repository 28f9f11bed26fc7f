/**
 * Derives from the trace rows the order in which entries were first applied, and whether every member applied the same ones. That
 * order is the witness for linearizability. It also takes a new baseline when an operator has discarded history.
 */

import { chunkAt, chunkPush, chunkTruncate } from '../../../base/index.ts';
import type { ReleasedOutput } from '../../kernel/index.ts';
import { restoredClusterOf } from '../../run/initialCluster.ts';
import { AppendRow, ApplyRow, BootRow, RoleRow } from '../../run/rowFields.ts';
import { ROW_KIND, type Row } from '../../run/trace.ts';
import { executeEntry, isRevocation } from './executeEntry.ts';
import { savedRevisionOfRestore } from './historyQuery.ts';
import { type AppliedEntry, revisionOf, rollBack } from './modelStore.ts';
import { type ClientChecker, createAcknowledged, createModel, type Process, type Slot } from './state.ts';

/** Records appended entries and the keys that revocations deleted. Both are released before their rows. */
export function recordProposals({ proposals }: ClientChecker, { entries, changes }: ReleasedOutput): void {
  for (const record of entries) {
    const others = proposals.get(record.index);
    if (others === undefined) proposals.set(record.index, [{ record }]);
    else others.push({ record });
  }
  for (const { index, key, generation, isRepeated } of changes) {
    if (isRepeated) continue;
    for (const proposal of proposals.get(index) ?? []) {
      if (!isRevocation(proposal.record) || proposal.record.generation !== generation) continue;
      proposal.deleted ??= [];
      proposal.deleted.push(key);
    }
  }
}

/** Follows a row about a member. */
export function followRow(checker: ClientChecker, row: Row): void {
  const slot = checker.slots[row.a];
  if (slot === undefined) return;
  const { process } = slot;
  if (row.kind === ROW_KIND.role || row.kind === ROW_KIND.stop) {
    const isLeader = row.kind === ROW_KIND.role && RoleRow.isLeader(row);
    slot.ledUntil = isLeader ? Number.POSITIVE_INFINITY : Math.min(slot.ledUntil, row.time);
  }
  if (row.kind === ROW_KIND.boot) onBoot(checker, slot, row);
  else if (row.kind === ROW_KIND.wipe) slot.isWiped = true;
  else if (process?.baseline !== checker.baseline) return;
  else if (row.kind === ROW_KIND.apply) onApply(checker, process, row);
  else if (row.kind === ROW_KIND.append) onAppend(checker, process, row);
  else if (row.kind === ROW_KIND.role) onRole(checker, process, row);
  else if (row.kind === ROW_KIND.snapshot) process.snapshotIndex = row.index;
}

function onBoot(checker: ClientChecker, slot: Slot, row: Row): void {
  if (BootRow.isForced(row)) beginGeneration(checker, row);
  const isFollowed = BootRow.generation(row) === checker.generation;
  slot.isWiped = false;
  slot.process = {
    member: row.a,
    baseline: isFollowed ? checker.baseline : -1,
    applied: 0,
    snapshotIndex: 0,
    terms: [],
    isLeader: false,
    lastSerializableRead: undefined,
  };
}

/** The new cluster keeps the entries up to `row.index` of the generation `row.term`. */
function beginGeneration(checker: ClientChecker, row: Row): void {
  // A wiped member begins with an empty store, or with a restored one.
  const isWiped = checker.slots[row.a]?.isWiped === true;
  const restored = isWiped && row.index > 0 && checker.restore ? restoredClusterOf(checker.scenario, checker.restore) : undefined;
  const isFresh = row.index === 0 || restored !== undefined;
  const keptRevision = restored === undefined ? revisionKeptBy(checker, row) : savedRevisionOfRestore(checker);
  for (const write of checker.acknowledged.writes.values())
    if (write.revision > keptRevision) write.discardedBy = BootRow.generation(row);
  takeBaseline(checker, row.index);
  if (isFresh) checker.model = createModel(restored?.records.find((record) => record.type === 'snapshot'));
  else if (row.term !== checker.generation) checker.model.status = 'diverged';
  checker.generation = BootRow.generation(row);
  checker.elections.clear();
  if (isFresh) for (const slot of checker.slots) slot.isWiped = false;
  for (const [index, candidates] of checker.proposals) {
    const remaining = candidates.filter(({ record }) => index <= row.index || (record.generation ?? 0) >= BootRow.generation(row));
    checker.proposals.set(index, remaining);
  }
}

/** The last revision in the log that a new cluster keeps; Infinity if that is unknown. */
function revisionKeptBy({ model, generation }: ClientChecker, { term, index }: Row): number {
  if (index === 0) return 0;
  const last = term === generation && model.status !== 'diverged' ? chunkAt(model.entries, index) : undefined;
  return last?.revision ?? Number.POSITIVE_INFINITY;
}

/** Cuts the model back to the entry at `index`, and forgets what clients were told. */
function takeBaseline(checker: ClientChecker, index: number): void {
  const { model } = checker;
  checker.baseline++;
  checker.acknowledged = createAcknowledged();
  for (const lease of model.leases.values()) lease.renewal = undefined;
  if (index >= model.entries.end - 1) return;
  const last = chunkAt(model.entries, index);
  if (last === undefined || last.revision < model.store.revisions.start) {
    model.status = 'diverged';
    return;
  }
  chunkTruncate(model.entries, index + 1);
  rollBack(model.store, last.revision);
  model.isExact = false;
}

function onAppend(checker: ClientChecker, process: Process, row: Row): void {
  const { time, term, index } = row;
  const { terms } = process;
  while ((terms.at(-1)?.index ?? 0) >= index) terms.pop();
  if (terms.at(-1)?.term !== term) terms.push({ index, term });
  if (!process.isLeader || checker.model.leases.size === 0) return;
  for (let i = index; i < index + AppendRow.count(row); i++) {
    const proposal = checker.proposals
      .get(i)
      ?.findLast(({ record }) => record.term === term && (record.generation ?? 0) <= checker.generation);
    if (proposal !== undefined && isRevocation(proposal.record)) proposal.appended ??= { at: time, applied: process.applied };
  }
}

function onRole({ elections, model }: ClientChecker, process: Process, row: Row): void {
  const { time, term } = row;
  const wasLeader = process.isLeader;
  process.isLeader = RoleRow.isLeader(row);
  if (wasLeader || !process.isLeader) return;
  // With two leaders in one term, term and index no longer identify an entry.
  if (elections.has(term)) model.status = 'diverged';
  else elections.set(term, time);
}

/** The last `writes` entries up to `index` raised the revision by one each, and the others that the row covers did not. */
function onApply(checker: ClientChecker, process: Process, row: Row): void {
  const { model } = checker;
  const firstWrite = row.index - ApplyRow.writes(row) + 1;
  const from = Math.max(process.applied, process.snapshotIndex) + 1;
  for (let index = from; index <= row.index && model.status !== 'diverged'; index++) {
    const term = termAt(process, index);
    const known = chunkAt(model.entries, index);
    if (index < model.entries.start || known?.term === term) continue;
    if (known !== undefined && checker.isReplacedByWipe(index, Math.min(known.term, term))) onConflict(checker, process, index);
    const previous = index === model.entries.end ? chunkAt(model.entries, index - 1) : undefined;
    if (previous === undefined) model.status = 'diverged';
    else applyFirst(checker, { time: row.time, member: row.a, term, index, call: 0 }, previous, index >= firstWrite);
  }
  process.applied = row.index;
  const isKnown = row.index < model.entries.start || chunkAt(model.entries, row.index)?.revision === ApplyRow.revision(row);
  if (!isKnown) model.status = 'diverged';
}

function termAt({ terms }: Process, index: number): number {
  let run = terms.length - 1;
  while (run > 0 && (terms[run]?.index ?? 0) > index) run--;
  return terms[run]?.term ?? 0;
}

/** Because of a wipe, a member applies another entry at an applied index. Its log becomes the one that is followed. */
function onConflict(checker: ClientChecker, applier: Process, index: number): void {
  const unaffected = checker.slots.flatMap(({ process }) =>
    process?.baseline === checker.baseline && process.applied < index ? [process] : [],
  );
  takeBaseline(checker, index - 1);
  for (const process of [applier, ...unaffected]) process.baseline = checker.baseline;
}

function applyFirst(checker: ClientChecker, site: Omit<AppliedEntry, 'revision'>, previous: AppliedEntry, isWrite: boolean): void {
  const { model, proposals, generation } = checker;
  const { time, member, term, index } = site;
  const candidates = proposals.get(index) ?? [];
  const proposal = candidates.findLast(({ record }) => record.term === term && (record.generation ?? 0) <= generation);
  // The others stay, because they may have been appended after this instant.
  const others = candidates.filter((candidate) => candidate !== proposal);
  if (others.length === 0) proposals.delete(index);
  else proposals.set(index, others);
  const revision = previous.revision + (isWrite ? 1 : 0);
  const entry: AppliedEntry = { time, member, term, index, revision, call: proposal?.record.call ?? 0 };
  chunkPush(model.entries, entry);
  if (model.status !== 'current') return;
  const isFollowed = proposal !== undefined && executeEntry(checker, entry, proposal);
  // A write that the member did not execute was refused, for example for lack of permission.
  if (!isWrite) rollBack(model.store, previous.revision);
  if (!isFollowed || revisionOf(model.store) !== revision) model.status = 'stalled';
}

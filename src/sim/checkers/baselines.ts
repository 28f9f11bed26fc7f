/**
 * Tells violations from the consequences of discarding data. Raft assumes that disks keep their contents. After a wipe, a failed
 * check that the wipe explains counts as undecided, and committed entries that are lost are reported with a new baseline.
 */

import { chunkTruncate, createChunks } from '../../base/index.ts';
import { eventRefOfRow, START_REF } from '../causality/eventRef.ts';
import { ApplyRow, BootRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import type { ClusterModel, MemberModel } from './clusterModel.ts';
import type { Baseline, Fact, Loss } from './facts.ts';
import { addViolation, count } from './findings.ts';
import { type CheckedInvariant, invariantOf, makeViolation } from './violation.ts';

const MAX_BASELINES = 64;
const MAX_LISTED_WRITES = 10;

export interface Contradiction {
  readonly rule: CheckedInvariant;
  /** The row at which the check failed. */
  readonly row: Pick<Row, 'time'>;
  readonly term: number;
  readonly index: number;
  /** The lowest term that is involved; Infinity if forgotten votes or acknowledgements cannot be the direct cause. */
  readonly oldestTerm: number;
  readonly facts: () => readonly [Fact, Fact];
}

/** Reports a failed check. @returns whether it is a violation, and not the consequence of a wipe */
export function contradict(model: ClusterModel, { rule, row, term, index, oldestTerm, facts }: Contradiction): boolean {
  model.hasContradiction = true;
  const isForgotten = model.wipe !== undefined && oldestTerm <= model.wipe.term;
  if (isForgotten || model.isMixed || model.members.some(({ hasDiverged }) => hasDiverged)) {
    const invariant = invariantOf(rule);
    if (invariant !== undefined) count(model.findings.undecided[invariant], row.time);
    return false;
  }
  addViolation(model.findings, rule, () => {
    const [first, second] = facts();
    const members = [...new Set([first.member, second.member])].filter((member) => member > 0);
    const write = first.type === 'acknowledged' ? { call: first.call, key: first.entry.key } : {};
    return makeViolation(rule, row.time, { members, term, index, ...write, facts: [first, second] });
  });
  return true;
}

export function wipe(model: ClusterModel, member: MemberModel, row: Row): void {
  if (member.generation === model.generation)
    model.wipe = { member: member.ordinal, term: Math.max(model.wipe?.term ?? 0, member.highestTerm) };
  forgetDisk(member);
  member.isWiped = true;
  addBaseline(model, 'wipe', member.ordinal, row, undefined);
}

/** The member starts over with an empty disk. */
export function forgetDisk(member: MemberModel): void {
  member.log = createChunks(1);
  member.syncedLog = createChunks(1);
  member.durable = 0;
  member.commit = 0;
  member.highestTerm = 0;
  member.hasDiverged = false;
  member.votes.clear();
}

/** Follows a leader that has committed another entry at `index` because of a wipe. */
export function discardFrom(model: ClusterModel, leader: MemberModel, index: number, row: Row): void {
  addBaseline(model, 'wipe', model.wipe?.member ?? 0, row, takeLoss(model, index));
  for (const member of model.members)
    if (member !== leader && member.generation === model.generation && member.commit >= index) member.hasDiverged = true;
}

/** Handles the boot of a member that forces a new cluster, or bootstraps one after all members were wiped. */
export function beginGeneration(model: ClusterModel, member: MemberModel, row: Row): void {
  // A disk from an earlier generation, or one that has diverged, shares an unknown part of the model's history.
  const isSameGeneration = member.generation === model.generation;
  // A wiped member that boots with a log has been restored, maybe to other revisions.
  const isRestored = member.isWiped && row.index > 0;
  const isSameHistory = isSameGeneration && !isRestored && !member.hasDiverged && !model.isMixed;
  const loss = takeLoss(model, Math.min(row.index + 1, isSameGeneration ? Number.POSITIVE_INFINITY : model.generationStart));
  if (isRestored) {
    // The wipes at this instant are part of the restore.
    model.baselines = model.baselines.filter(({ cause, time }) => cause !== 'wipe' || time < row.time);
    addBaseline(model, 'restore', 0, row, loss);
  } else addBaseline(model, member.isWiped ? 'wipe' : 'forceNewCluster', member.ordinal, row, loss);
  if (!isSameHistory) {
    model.committed = createChunks(1);
    model.applied = createChunks(1);
    model.acknowledged.clear();
  }
  model.generation = BootRow.generation(row);
  model.generationStart = row.index + 1;
  model.isForced = !member.isWiped;
  // The boots of one instant are in the order of the members, so another member may have entered this generation unchecked.
  model.isMixed = model.members.some((other) => other !== member && other.generation === BootRow.generation(row));
  model.wipe = undefined;
  for (const map of [model.leaders, model.proposals, model.earlyAcknowledgements]) map.clear();
  for (const other of model.members) {
    Object.assign(other, { elected: undefined, suspect: undefined, hasDiverged: false });
    other.votes.clear();
  }
  member.syncedLog = createChunks(1);
}

/** Records that the run starts from a restored snapshot, at the first apply row. */
export function beginRestored(model: ClusterModel, row: Row): void {
  model.baselines = [
    {
      cause: 'restore',
      time: 0,
      member: 0,
      event: START_REF,
      loss: undefined,
      revision: ApplyRow.revision(row) - ApplyRow.writes(row),
    },
  ];
}

/** Completes the baseline of a `restore` action with the revision of the first apply row after it. */
export function noteRestoredRevision(model: ClusterModel, row: Row): void {
  const last = model.baselines.at(-1);
  if (last?.cause === 'restore' && last.revision === undefined)
    model.baselines = [...model.baselines.slice(0, -1), { ...last, revision: ApplyRow.revision(row) - ApplyRow.writes(row) }];
}

/** Removes the entries from `fromIndex` on from the model. */
function takeLoss(model: ClusterModel, fromIndex: number): Loss | undefined {
  const entryCount = model.committed.end - fromIndex;
  const writes = [...model.acknowledged.values()].filter(({ entry }) => entry.index >= fromIndex);
  for (const { entry } of writes) model.acknowledged.delete(entry.index);
  for (const list of ['committed', 'applied'] as const) {
    if (fromIndex < model[list].start) Object.assign(model, { [list]: createChunks(fromIndex) });
    else chunkTruncate<unknown>(model[list], Math.min(fromIndex, model[list].end));
  }
  if (entryCount <= 0) return undefined;
  writes.sort((a, b) => a.entry.index - b.entry.index);
  return { fromIndex, entryCount, writeCount: writes.length, writes: writes.slice(0, MAX_LISTED_WRITES) };
}

function addBaseline(model: ClusterModel, cause: Baseline['cause'], member: number, row: Row, loss: Loss | undefined): void {
  const event = eventRefOfRow(row) ?? model.lastAction;
  model.baselines = [...model.baselines.slice(1 - MAX_BASELINES), { cause, time: row.time, member, event, loss }];
}

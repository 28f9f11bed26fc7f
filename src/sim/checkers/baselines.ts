/**
 * Takes a new baseline when an operator has discarded data, and records the committed entries and acknowledged writes that are
 * lost.
 */

import { chunkAt, chunkTruncate, createChunks } from '../../base/index.ts';
import { eventRefOfRow, START_REF } from '../causality/eventRef.ts';
import { ApplyRow, BootRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import type { ClusterModel, MemberModel } from './clusterModel.ts';
import type { Baseline, Excuse, LostEntries } from './facts.ts';
import { addExcused, MAX_LISTED_WRITES } from './findings.ts';
import { recordWipe } from './wipes.ts';

const MAX_BASELINES = 64;

type Origin = Pick<Baseline, 'cause' | 'member'>;

export function wipe(model: ClusterModel, member: MemberModel, row: Row): void {
  if (member.generation === model.generation) recordWipe(model, member);
  forgetDisk(member);
  member.isWiped = true;
  addBaseline(model, { cause: 'wipe', member: member.ordinal }, row, undefined);
}

/** The member starts over with an empty disk. */
export function forgetDisk(member: MemberModel): void {
  member.log = createChunks(1);
  member.syncedLog = createChunks(1);
  member.stoppedLog = createChunks(1);
  member.durable = 0;
  member.commit = 0;
  member.highestTerm = 0;
  member.divergence = undefined;
  member.votes.clear();
}

/** Follows a leader that has committed another entry at `index` because of a wipe. */
export function discardFrom(model: ClusterModel, leader: MemberModel, index: number, row: Row, excuse: Excuse): void {
  addBaseline(model, { cause: 'wipe', member: excuse.member }, row, takeLoss(model, index));
  for (const member of model.members)
    if (member !== leader && member.generation === model.generation && member.commit >= index) member.divergence ??= excuse;
}

/** Handles the boot of a member that forces a new cluster, or bootstraps one after all members were wiped. */
export function beginGeneration(model: ClusterModel, member: MemberModel, row: Row): void {
  // A disk from an earlier generation, or one that has diverged, shares an unknown part of the model's history.
  const isSameGeneration = member.generation === model.generation;
  // A wiped member that boots with a log has been restored, maybe to other revisions.
  const isRestored = member.isWiped && row.index > 0;
  const isSameHistory = isSameGeneration && !isRestored && member.divergence === undefined && !model.isMixed;
  const firstDropped = Math.min(row.index + 1, isSameGeneration ? Number.POSITIVE_INFINITY : model.generationStart);
  const loss = takeLoss(model, isRestored && model.savedRevision > 0 ? firstIndexAfter(model, model.savedRevision) : firstDropped);
  const origin: Origin = isRestored
    ? { cause: 'restore', member: 0 }
    : { cause: member.isWiped ? 'wipe' : 'forceNewCluster', member: member.ordinal };
  // The wipes at this instant are part of the restore.
  if (isRestored) model.baselines = model.baselines.filter(({ cause, time }) => cause !== 'wipe' || time < row.time);
  addBaseline(model, origin, row, loss);
  if (!isSameHistory) {
    model.committed = createChunks(1);
    model.applied = createChunks(1);
    model.acknowledged.clear();
  }
  model.generation = BootRow.generation(row);
  model.generationStart = row.index + 1;
  model.origin = origin;
  // The boots of one instant are in the order of the members, so another member may have entered this generation unchecked.
  model.isMixed = model.members.some((other) => other !== member && other.generation === BootRow.generation(row));
  model.wipes = [];
  model.config = { ...model.config, index: -1 };
  model.leaders.clear();
  for (const other of model.members) {
    Object.assign(other, { elected: undefined, suspect: undefined, divergence: undefined });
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

/** The first entry that raised the store above a revision, or else the first that was never applied. */
function firstIndexAfter({ applied }: ClusterModel, revision: number): number {
  let index = applied.end;
  while ((chunkAt(applied, index - 1)?.revision ?? 0) > revision) index--;
  return index;
}

/** Removes the entries from `fromIndex` on from the model. */
function takeLoss(model: ClusterModel, fromIndex: number): LostEntries | undefined {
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

function addBaseline(model: ClusterModel, origin: Origin, row: Row, loss: LostEntries | undefined): void {
  const { cause, member } = origin;
  if (loss !== undefined) {
    const { writes, writeCount, entryCount } = loss;
    addExcused(model.findings, writeCount > 0 ? 'lostWrite' : 'lostEntry', origin, row.time, writes, writeCount || entryCount);
  }
  const event = eventRefOfRow(row) ?? model.lastAction;
  model.baselines = [...model.baselines.slice(1 - MAX_BASELINES), { cause, time: row.time, member, event, loss }];
}

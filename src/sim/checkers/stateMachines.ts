/**
 * Checks State Machine Safety (Raft Figure 3) and replica agreement. Each member's applied entry and its effects are compared with
 * those of the first member that applied the index. Stores that start equal and change equally stay equal, so none is ever scanned.
 */

import { chunkAt, chunkPush, createChunks, utf8Decode } from '../../base/index.ts';
import type { KeyValue } from '../../engine/kv/index.ts';
import { ApplyRow } from '../run/rowFields.ts';
import type { Row } from '../run/trace.ts';
import {
  type ClusterModel,
  dropOldEntries,
  type FirstApplication,
  factAt,
  isSameEntry,
  type MemberModel,
  summaryOf,
} from './clusterModel.ts';
import { takeContents } from './contents.ts';
import { reportContradiction } from './contradictions.ts';
import type { StoreSummary } from './facts.ts';
import { count } from './findings.ts';
import { excuseOfEntry } from './wipes.ts';

const MAX_LISTED_CHANGES = 3;
const MAX_VALUE_BYTES = 128;
const NO_CHANGES: readonly KeyValue[] = [];

export function apply(model: ClusterModel, member: MemberModel, row: Row): void {
  const contents = takeContents(model.contents.applied, row);
  if (row.index > member.commit) reportUncommitted(model, member, row);
  // The row's last `q` entries raised the revision by one each, and those before them changed no key.
  const unchanged = row.index - ApplyRow.writes(row);
  const from = member.maySkip ? Math.max(unchanged, member.applied + 1) : member.applied + 1;
  for (let index = from; index <= row.index; index++) {
    const isSkipped = member.maySkip && index === unchanged;
    const entry: FirstApplication = {
      slot: chunkAt(member.log, index),
      row,
      revision: ApplyRow.revision(row) - row.index + Math.max(index, unchanged),
      changes: index > unchanged ? contents?.steps[index - unchanged - 1]?.changes : isSkipped ? undefined : NO_CHANGES,
      totals: index === row.index ? contents?.totals : undefined,
    };
    const known = chunkAt(model.applied, index);
    if (known !== undefined) compare(model, member, index, known, entry);
    else if (index >= model.applied.end && member.divergence === undefined) record(model, index, entry);
  }
  const { checks } = model.findings;
  count(checks.stateMachineSafety, row.time, row.index - from + 1);
  count(checks.replicaAgreement, row.time, row.index - from + 1);
  member.applied = row.index;
  member.maySkip = false;
}

function record(model: ClusterModel, index: number, entry: FirstApplication): void {
  if (index > model.applied.end) model.applied = createChunks(index);
  chunkPush(model.applied, entry);
  dropOldEntries(model.applied, index);
}

function reportUncommitted(model: ClusterModel, { commitRow, commit, log }: MemberModel, row: Row): void {
  const { index } = row;
  const facts = () =>
    [
      factAt(commitRow, { type: 'commitIndex', index: commit }),
      factAt(row, { type: 'applied', entry: summaryOf(index, chunkAt(log, index)) }),
    ] as const;
  reportContradiction(model, { rule: 'applyCommitted', row, term: 0, index, facts });
}

function compare(model: ClusterModel, member: MemberModel, index: number, known: FirstApplication, entry: FirstApplication): void {
  const { row, slot } = entry;
  if (known.slot !== undefined && slot !== undefined && !isSameEntry(known.slot, slot)) {
    const factOf = (each: FirstApplication) =>
      factAt({ ...each.row, index }, { type: 'applied', entry: summaryOf(index, each.slot) });
    const facts = () => [factOf(known), factOf(entry)] as const;
    const direct = excuseOfEntry(model, index, Math.min(known.slot.term, slot.term));
    const excuse = reportContradiction(model, { rule: 'stateMachineSafety', row, term: slot.term, index, excuse: direct, facts });
    member.divergence ??= excuse;
  }
  const isCompactionSame = !known.totals || !entry.totals || known.totals.compactRevision === entry.totals.compactRevision;
  const areLeasesSame = !known.totals || !entry.totals || known.totals.leaseCount === entry.totals.leaseCount;
  if (known.revision === entry.revision && isCompactionSame && areLeasesSame && areSameChanges(known.changes, entry.changes))
    return;
  const factOf = ({ row: at, revision, changes = [], totals }: FirstApplication) => {
    const store: StoreSummary = {
      revision,
      changes: changes.slice(0, MAX_LISTED_CHANGES).map(({ key, version, value }) => ({
        key: utf8Decode(key),
        value: version === 0 ? undefined : utf8Decode(value.slice(0, MAX_VALUE_BYTES)),
      })),
      ...(totals && !isCompactionSame && { compactRevision: totals.compactRevision }),
      ...(totals && !areLeasesSame && { leaseCount: totals.leaseCount }),
    };
    return factAt({ ...at, index }, { type: 'store', index, store });
  };
  const facts = () => [factOf(known), factOf(entry)] as const;
  reportContradiction(model, { rule: 'replicaAgreement', row, term: slot?.term ?? 0, index, facts });
}

/** True if either is unknown. */
function areSameChanges(a: readonly KeyValue[] | undefined, b: readonly KeyValue[] | undefined): boolean {
  if (a === undefined || b === undefined) return true;
  return a.length === b.length && a.every((change, i) => isSameChange(change, b[i]));
}

function isSameChange(a: KeyValue, b: KeyValue | undefined): boolean {
  return (
    a.key === b?.key &&
    a.value === b.value &&
    a.version === b.version &&
    a.createRevision === b.createRevision &&
    a.lease === b.lease
  );
}

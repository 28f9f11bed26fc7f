/** Records a failed check of the cluster model: as excused damage if a wipe can have caused it, and otherwise as a violation. */
import type { Row } from '../run/trace.ts';
import type { ClusterModel } from './clusterModel.ts';
import type { Excuse, Fact } from './facts.ts';
import { addExcused, addViolation, count } from './findings.ts';
import { type CheckedInvariant, invariantOf, isSupportingRule, makeViolation } from './violation.ts';
import { excuseOfMembers } from './wipes.ts';

export interface Contradiction {
  readonly rule: CheckedInvariant;
  /** The row at which the check failed. */
  readonly row: Pick<Row, 'time'>;
  readonly term: number;
  readonly index: number;
  /** The wipe whose forgotten votes or entries can have caused it. */
  readonly excuse?: Excuse | undefined;
  readonly facts: () => readonly [Fact, Fact];
}

/** @returns its excuse; undefined if it is a violation, or undecided */
export function reportContradiction(
  model: ClusterModel,
  { rule, row, term, index, excuse: direct, facts }: Contradiction,
): Excuse | undefined {
  const { findings } = model;
  model.hasContradiction = true;
  if (model.isMixed) {
    const invariant = invariantOf(rule);
    if (invariant !== undefined) count(findings.undecided[invariant], row.time);
    return undefined;
  }
  // A member keeps its own vote, disk and commit index in order, whichever history it has.
  const isLocal = isSupportingRule(rule) && rule !== 'quorumCommit';
  const mayHaveDiverged = !isLocal && model.members.some(({ divergence }) => divergence !== undefined);
  const excuse = direct ?? (mayHaveDiverged ? excuseOfMembers(model, facts()) : undefined);
  if (excuse !== undefined) {
    addExcused(
      findings,
      rule,
      excuse,
      row.time,
      rule === 'lostWrite' ? facts().filter(({ type }) => type === 'acknowledged') : facts(),
    );
    return excuse;
  }
  addViolation(findings, rule, () => {
    const [first, second] = facts();
    const members = [...new Set([first.member, second.member])].filter((member) => member > 0);
    const write = first.type === 'acknowledged' ? { call: first.call, key: first.entry.key } : {};
    return makeViolation(rule, row.time, { members, term, index, ...write, facts: [first, second] });
  });
  return undefined;
}

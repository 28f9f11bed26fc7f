/**
 * Adds the verdicts of the client checkers (`clients/`) to the monitor's findings, and excuses those that a wipe or a clock can
 * have caused.
 */
import { utf8Decode } from '../../base/index.ts';
import { callRef, memberRef, START_REF } from '../causality/eventRef.ts';
import type { ClientContradiction, ClientFact, VerdictListener } from './clients/findings.ts';
import type { ClusterModel } from './clusterModel.ts';
import type { Excuse, Fact } from './facts.ts';
import { addExcused, addViolation, count } from './findings.ts';
import { makeViolation, type Violation } from './violation.ts';
import { excuseOfEntry, excuseOfMembers, excuseOfTerm } from './wipes.ts';

export function createVerdictListener(cluster: ClusterModel): VerdictListener {
  const { findings } = cluster;
  return {
    onVerdict(invariant, time, verdict, terms = []) {
      const isUndecided = verdict === 'undecided' || (verdict !== 'holds' && time >= cluster.firstMixedAt);
      count((isUndecided ? findings.undecided : findings.checks)[invariant], time);
      if (isUndecided || verdict === 'holds') return false;
      const excuse = excuseOf(cluster, verdict, terms);
      if (excuse === undefined) addViolation(findings, verdict.rule, () => violationOf(verdict));
      else addExcused(findings, verdict.rule, excuse, time, violationOf(verdict).facts ?? []);
      return excuse === undefined;
    },
    isReplacedByWipe: (index, term) => excuseOfEntry(cluster, index, term) !== undefined,
  };
}

/** A client sees a wipe only through a member with another history, or through a leader that should have been rejected. */
function excuseOf(
  cluster: ClusterModel,
  { rule, facts, fastClock }: ClientContradiction,
  terms: readonly number[],
): Excuse | undefined {
  if (fastClock !== undefined) return { cause: 'clock', member: fastClock };
  if (rule === 'monotonicReads') return undefined;
  const current = facts.map(({ member }) => cluster.members[member - 1]?.term ?? 0);
  return excuseOfMembers(cluster, facts) ?? [...terms, ...current].map((term) => excuseOfTerm(cluster, term)).find(Boolean);
}

/** The later fact becomes the second. */
function violationOf({ rule, facts }: ClientContradiction): Violation {
  const [first, second] = facts[0].time > facts[1].time ? [facts[1], facts[0]] : facts;
  const members = [...new Set([first.member, second.member])].filter((member) => member > 0);
  const key = utf8Decode(second.detail?.key ?? '');
  const call = second.call === 0 ? first.call : second.call;
  return makeViolation(rule, second.time, { members, key, call, facts: [withEvent(first), withEvent(second)] });
}

function withEvent(fact: ClientFact): Fact {
  const { member, time, call } = fact;
  if ('index' in fact) return { ...fact, event: member === 0 ? START_REF : memberRef('apply', member, time, fact.index) };
  return { ...fact, event: callRef(fact.type === 'watchMessage' ? 'delivery' : 'end', call, time) };
}

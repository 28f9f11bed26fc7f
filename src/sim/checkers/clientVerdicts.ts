/** Adds the verdicts of the client checkers (`clients/`) to the monitor's findings. */
import { utf8Decode } from '../../base/index.ts';
import { callRef, memberRef, START_REF } from '../causality/eventRef.ts';
import type { ClientFact, Contradiction, VerdictListener } from './clients/findings.ts';
import type { ClusterModel } from './clusterModel.ts';
import type { Fact } from './facts.ts';
import { addViolation, count } from './findings.ts';
import { makeViolation, type Violation } from './violation.ts';

export function recordVerdictsIn(cluster: ClusterModel): VerdictListener {
  const { findings } = cluster;
  return (invariant, time, given) => {
    const verdict = typeof given !== 'string' && time >= cluster.firstMixedAt ? 'undecided' : given;
    count((verdict === 'undecided' ? findings.undecided : findings.checks)[invariant], time);
    if (typeof verdict !== 'string') addViolation(findings, verdict.rule, () => violationOf(verdict));
  };
}

/** The later fact becomes the second. */
function violationOf({ rule, facts }: Contradiction): Violation {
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

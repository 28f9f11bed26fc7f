/** Finds the decisions in which Figure 2 would have decided otherwise, from the values that the member compared. */
import type { EventLog, SimTime } from '../../sim/index.ts';
import type { Decision, RuleUse } from './decision.ts';
import { decisionOf } from './decisionOf.ts';

/** Undefined if the decision is right for the member's state, even if an earlier mistake has led to that state. */
export function brokenUse({ uses }: Decision): RuleUse | undefined {
  return uses.find(isBroken);
}

export function firstBrokenDecision(log: EventLog, until: SimTime): Decision | undefined {
  for (const event of log.between(0, until)) {
    const decision = decisionOf(event, log);
    if (decision !== undefined && brokenUse(decision) !== undefined) return decision;
  }
  return undefined;
}

function isBroken(use: RuleUse): boolean {
  switch (use.rule) {
    case 'voteUpToDate': {
      const difference = use.candidateLast.term - use.ownLast.term || use.candidateLast.index - use.ownLast.index;
      return use.isGranted ? difference < 0 : difference >= 0;
    }
    case 'appendTerm':
      return use.outcome === 'passed' && use.term < use.currentTerm;
    case 'appendPrev':
      return use.isAccepted && use.ownTerm !== use.prev.term;
    case 'appendConflict':
      return use.removed !== undefined && use.conflict === undefined;
    case 'higherTerm':
      return use.staysLeader === true || use.keptVote !== undefined;
    case 'winElection':
      return use.olderTerm !== undefined;
    case 'appendSucceeded':
      return use.matchIndex > Math.max(use.before, use.acknowledged);
    case 'leaderCommit': {
      const mayCommit = use.quorumAt.index > use.before && use.quorumAt.term === use.currentTerm;
      return use.after !== (mayCommit ? use.quorumAt.index : use.before);
    }
    default:
      return false;
  }
}

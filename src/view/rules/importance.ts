/** Ranks the uses of rules, to choose a decision's main rule and a step's main decision. */
import type { Decision, RuleUse } from './decision.ts';

/** From the least important to the most. */
export const IMPORTANCE = {
  detail: 0,
  routine: 1,
  accompanying: 2,
  plain: 3,
  acceptance: 4,
  rejection: 5,
  commit: 6,
  leaderChange: 7,
  deletion: 8,
} as const;

export function importanceOfUse(use: RuleUse): number {
  switch (use.rule) {
    case 'appendConflict':
      return IMPORTANCE.deletion;
    case 'winElection':
      return use.isWon ? IMPORTANCE.leaderChange : IMPORTANCE.plain;
    case 'higherTerm':
      return use.role === 'StateLeader' ? IMPORTANCE.leaderChange : IMPORTANCE.accompanying;
    case 'checkQuorum':
      if (use.step === 'voteIgnored') return IMPORTANCE.plain;
      return use.hasQuorum ? IMPORTANCE.routine : IMPORTANCE.leaderChange;
    case 'leaderCommit':
      return IMPORTANCE.commit;
    case 'voteTerm':
    case 'voteOnce':
    case 'leaderKnown':
    case 'appendTerm':
    case 'snapshotTerm':
      return IMPORTANCE.rejection;
    case 'voteUpToDate':
      return use.isGranted ? IMPORTANCE.acceptance : IMPORTANCE.rejection;
    case 'appendPrev':
      return use.isAccepted ? IMPORTANCE.plain : IMPORTANCE.rejection;
    case 'appendNew':
    case 'leaderFound':
      return IMPORTANCE.acceptance;
    case 'apply':
    case 'preVote':
    case 'replicate':
      return IMPORTANCE.accompanying;
    case 'heartbeat':
    case 'readIndex':
    case 'staleMessage':
      return IMPORTANCE.routine;
    case 'persist':
    case 'noOp':
    case 'rejectionHints':
    case 'sendBeforeFsync':
    case 'separateHeartbeats':
      return IMPORTANCE.detail;
    default:
      return IMPORTANCE.plain;
  }
}

export function importanceOf({ uses }: Decision): number {
  return Math.max(...uses.filter(({ outcome }) => outcome === 'decided').map(importanceOfUse));
}

/** The use that explains a decision: the one that sent the selected message, or else the last of the most important. */
export function mainUse(decision: Decision | undefined): RuleUse | undefined {
  if (decision === undefined) return undefined;
  const uses = decision.uses.filter(({ outcome }) => outcome === 'decided');
  const highest = importanceOf(decision);
  return uses.find(({ rule }) => rule === decision.sent?.rule) ?? uses.findLast((use) => importanceOfUse(use) === highest);
}

/** The rules that decided, the main one first. */
export function decidingRules(decision: Decision | undefined): readonly RuleUse['rule'][] {
  const main = mainUse(decision);
  const uses = decision?.uses.filter(({ outcome }) => outcome === 'decided') ?? [];
  return uses.toSorted((a, b) => Number(b === main) - Number(a === main)).map(({ rule }) => rule);
}

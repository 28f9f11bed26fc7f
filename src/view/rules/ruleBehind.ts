/** Finds the use of a rule that an event of a member is the result of, such as a vote, a change of role or a commit. */
import type { CausalEvent, EventLog, EventOf } from '../../sim/index.ts';
import type { RuleUse } from './decision.ts';
import { usesAt } from './decisionOf.ts';
import type { AnyRule } from './ruleTable.ts';

type Matcher = (use: RuleUse) => boolean;

/** Undefined if no rule made the event happen, as for the entries that a member has at its boot. */
export function ruleBehind(log: EventLog, event: CausalEvent): RuleUse | undefined {
  const matches = matcherOf(event);
  if (matches === undefined) return undefined;
  for (let at: CausalEvent | undefined = event; at !== undefined; at = at.cause?.at === event.at ? log.get(at.cause) : undefined) {
    const use = usesAt(at, log).uses.find((each) => each.outcome === 'decided' && matches(each));
    if (use !== undefined) return use;
  }
  return undefined;
}

function anyOf(...rules: AnyRule[]): Matcher {
  return ({ rule }) => rules.includes(rule);
}

function matcherOf(event: CausalEvent): Matcher | undefined {
  switch (event.kind) {
    case 'timer':
      if (event.timer === 'election') return anyOf('followerTimeout', 'candidateTimeout');
      return event.timer === 'checkQuorum' ? anyOf('checkQuorum') : undefined;
    case 'role':
      return ROLE_MATCHERS[event.reason];
    case 'vote':
      return anyOf('voteTerm', 'voteOnce', 'leaderKnown', 'voteUpToDate', 'checkQuorum');
    case 'append':
      if (!event.isLeader) return anyOf('appendNew');
      return (use) =>
        use.rule === 'noOp'
          ? use.entry.index === event.index
          : use.rule === 'clientCommand' && use.entries.first <= event.index && event.index <= use.entries.last;
    case 'truncate':
      return anyOf('appendConflict', 'snapshotReplace');
    case 'snapshot':
      return event.isFromLeader ? anyOf('snapshotReplace') : undefined;
    case 'fsync':
      return anyOf('persist');
    case 'commit':
      return (use) => (use.rule === 'leaderCommit' || use.rule === 'appendCommit') && use.after === event.index;
    case 'apply':
      return (use) => use.rule === 'apply' && use.index === event.index;
    case 'config':
      return (use) => use.rule === 'configAtApply' && use.step === 'applied';
    default:
      return undefined;
  }
}

const ROLE_MATCHERS: Readonly<Partial<Record<EventOf<'role'>['reason'], Matcher>>> = {
  timeout: anyOf('preVote', 'startElection'),
  preVoteWon: (use) => use.rule === 'preVote' && use.step === 'counted' && use.isWon,
  transfer: anyOf('transfer'),
  elected: (use) => use.rule === 'winElection' && use.isWon,
  campaignLost: anyOf('campaignLost'),
  higherTerm: anyOf('higherTerm'),
  leaderHeard: anyOf('leaderFound'),
  quorumLost: anyOf('checkQuorum'),
};

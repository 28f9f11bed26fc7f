/**
 * For *Find the bug*: the facts of each rule that `brokenUse` judges, in the same words whether or not the member has followed it.
 */
import { formatMatchIndexes, formatRange, type RuleUseTexts } from './ruleUseParts.ts';
import { count, entries, its, own, rejected, ruleUses } from './ruleUses.ts';
import { position, voteNoun } from './whyWording.ts';

const texts = {
  voteOnce: ({ isKept: _, ...use }, names) => ruleUses.voteOnce(use, names),
  voteUpToDate: ({ candidate, candidateLast, ownLast, isGranted, isPreVote }, names) => [
    isGranted ? 'yes' : 'no: compared logs',
    `${isGranted ? `${names.self} granted ${names.name(candidate)} ${own(names, voteNoun(isPreVote))}` : rejected(candidate, names)}: ${names.name(candidate)}’s log ends at ${position(candidateLast)} and ${its(names)} own at ${position(ownLast)}.`,
  ],
  appendTerm: ({ from, term, currentTerm, outcome }, names) => [
    outcome === 'passed' ? 'handled' : 'not handled',
    `${names.self} ${outcome === 'passed' ? 'handled' : 'did not handle'} ${names.name(from)}’s request of term ${term}; ${its(names)} currentTerm is ${currentTerm}.`,
  ],
  appendPrev: (use, names) =>
    use.ownTerm === undefined || use.prev.index === 0
      ? [use.isAccepted ? 'accepted' : 'rejected', ruleUses.appendPrev(use, names)[1]]
      : [
          use.isAccepted ? 'accepted' : 'rejected',
          `${names.self} ${use.isAccepted ? 'accepted' : 'rejected'} the AppendEntries: ${its(names)} entry ${use.prev.index} has term ${use.ownTerm}, and prevLogTerm is ${use.prev.term}.`,
        ],
  appendConflict: ({ removed }, { self }) =>
    removed
      ? [`deleted ${formatRange(removed)}`, `${self} deleted ${entries(removed)}.`]
      : ['nothing deleted', `${self} deleted nothing.`],
  higherTerm: ({ from, term, currentTerm, staysLeader, keptVote }, { self, name }) => [
    `moved to term ${term}`,
    `On ${name(from)}’s message, ${self} moved from term ${currentTerm} to term ${term}, as ${staysLeader ? 'leader' : 'follower'} with votedFor ${keptVote ? name(keptVote) : 'none'}.`,
  ],
  winElection: (use, { self, name }) => [
    use.isWon ? 'elected' : 'no majority',
    `After counting a vote${use.tally.rejected.length > 0 ? ' or rejection' : ''} of term ${use.olderTerm ?? use.term}, ${self} ${use.isWon ? 'won' : 'had not won'} the election for term ${use.term}: ${count(use, false, name)}.`,
  ],
  appendSucceeded: ({ follower, acknowledged, matchIndex }, { self, name }) => [
    `matchIndex ${matchIndex}`,
    `${name(follower)} acknowledged index ${acknowledged}, and ${self} set its matchIndex to ${matchIndex}.`,
  ],
  leaderCommit: (use, names) => {
    const { quorumAt, before, after } = use;
    if (quorumAt.index <= before) return ruleUses.leaderCommit(use, names);
    return [
      after > before ? `committed ${after}` : `commit stays ${before}`,
      `${names.self} ${after > before ? 'committed up to entry' : 'kept its commitIndex at'} ${after}: matchIndex is ${formatMatchIndexes(use, names.name)}, entry ${quorumAt.index} is of term ${quorumAt.term}, and currentTerm is ${use.currentTerm}.`,
    ];
  },
} satisfies Partial<RuleUseTexts>;

export const neutralUses: Pick<RuleUseTexts, keyof typeof texts> = texts;

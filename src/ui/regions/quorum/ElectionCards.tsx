/** The quorum cards for elections: the votes or pre-votes that a candidate still needs, and a split vote. */
import { formatReason } from '../../../i18n/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { MajorityBars, type VoterAppearance } from './MajorityBars.tsx';
import { CardText, QuorumCard } from './QuorumCard.tsx';
import { OFFLINE_STYLES, VotersBar } from './VotersBar.tsx';

export function ElectionCard({ fact, messages }: FactProps<'votes'>) {
  const { candidate, term, isPreVote, completes, obstacle, otherCandidates } = fact;
  const { needed, have, side } = fact.tally.limiting;
  const all = useMessages();
  const quorumSize = side === undefined ? needed : undefined;
  function conclusion(): string {
    if (completes === 'no') return isPreVote ? messages.tooFewPreVotes(candidate) : messages.cannotWin(candidate, term);
    if (side !== undefined) return messages.jointBold;
    return (completes === 'yes' && have < needed ? messages.moreVotes : messages.missingVotes)(needed - have, candidate, isPreVote);
  }
  function rule(): string {
    if (completes === 'no' && fact.newer.length > 0) return messages.newerLogs(fact.newer, candidate);
    if (completes === 'no') return isPreVote ? '' : messages.cannotWinWhy;
    if (isPreVote) return messages.preVoteWhy(term);
    const isSaving = fact.voterLists.flat().some(({ name, state }) => name === candidate && state === 'writing');
    return isSaving ? messages.savingVoteWhy : messages.votesWhy;
  }
  const sentences = [
    obstacle ? formatReason(all, obstacle) : rule(),
    completes === 'no' && isPreVote && messages.asksAgain,
    otherCandidates.length > 0 && (isPreVote ? messages.otherPreCandidates : messages.otherCandidates)(otherCandidates),
  ];
  return (
    <QuorumCard
      title={isPreVote ? messages.preVote(candidate, quorumSize) : messages.election(candidate, quorumSize, term)}
      count={{ have, needed, term }}
    >
      <MajorityBars count={fact} term={term} messages={messages} hollow={isPreVote} isElection appearanceOf={ballotAppearance} />
      <CardText bold={conclusion()} sentences={sentences} />
    </QuorumCard>
  );
}

/** Several candidates in one term: shows whom each member has voted for. */
export function SplitVoteCard({ fact, messages }: FactProps<'splitVote'>) {
  const { tally } = fact;
  const { term, isOver, needed } = tally;
  const best = Math.max(...tally.candidates.map(({ votes }) => votes));
  return (
    <QuorumCard title={messages.splitVote(term, isOver)} count={{ have: best, needed, term }}>
      <VotersBar
        term={term}
        isElection
        voters={fact.voters.map(({ vote, ...voter }) => ({
          ...voter,
          label: voter.state === 'other' ? messages.votedFor.other(vote) : messages.votedFor[voter.state],
          appearance: SPLIT_VOTE_STYLES[voter.state],
        }))}
      />
      <CardText bold={isOver ? messages.splitVoteOver(term) : messages.splitVoteBold} sentences={[messages.splitVoteWhy(tally)]} />
    </QuorumCard>
  );
}

const SPLIT_VOTE_STYLES = { itself: 'full', other: 'tint', none: 'open', ...OFFLINE_STYLES } as const;

const BALLOT_STYLES = {
  itself: 'full',
  granted: 'full',
  grantSent: 'tint',
  writing: 'dashed',
  refusalSent: 'open',
  grantLost: 'off',
  requestLost: 'off',
  asked: 'open',
  unasked: 'open',
  waiting: 'open',
  refused: 'crossed',
  ignored: 'crossed',
  ...OFFLINE_STYLES,
} as const;

function ballotAppearance(state: keyof typeof BALLOT_STYLES, messages: QuorumMessages): VoterAppearance {
  return { label: messages.ballot[state], appearance: BALLOT_STYLES[state] };
}

/** The quorum cards for elections: the votes or pre-votes that a candidate still needs, and a split vote. */
import { useMessages } from '../../core/appContext.tsx';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { MajorityBars, type VoterAppearance } from './MajorityBars.tsx';
import { CardText, QuorumCard } from './QuorumCard.tsx';
import { OFFLINE_STYLES, VotersBar } from './VotersBar.tsx';

export function ElectionCard({ fact, messages }: FactProps<'votes'>) {
  const { candidate, term, isPreVote, needed, have, completes, otherCandidates } = fact;
  const quorumSize = fact.joint.length > 0 ? undefined : needed;
  const missing = needed - have;
  const { headline, diagnoses } = useMessages();
  let bold = (completes === 'yes' && missing > 0 ? messages.moreVotes : messages.missingVotes)(missing, candidate, isPreVote);
  const losses = fact.losses && headline.why({ type: 'votesLost', losses: fact.losses });
  const isSaving = fact.voters.some(({ name, state }) => name === candidate && state === 'writing');
  const voteWhy = isSaving ? messages.savingVoteWhy : messages.votesWhy;
  let why = losses ?? (isPreVote ? messages.preVoteWhy(term) : voteWhy);
  if (completes === 'no') {
    bold = isPreVote ? messages.tooFewPreVotes(candidate) : messages.cannotWin(candidate, term);
    const cause =
      (fact.refused !== undefined && headline.refused(fact.refused)) ||
      messages.faults(fact.faults, true) ||
      (fact.newer.length > 0 && messages.newerLogs(fact.newer, candidate));
    why =
      [cause || losses, isPreVote && messages.asksAgain].filter(Boolean).join(diagnoses.sentenceSeparator) || messages.cannotWinWhy;
  } else if (quorumSize === undefined) bold = messages.jointBold;
  return (
    <QuorumCard
      title={isPreVote ? messages.preVote(candidate, quorumSize) : messages.election(candidate, quorumSize, term)}
      count={fact}
    >
      <MajorityBars count={fact} term={term} messages={messages} hollow={isPreVote} isElection appearanceOf={ballotAppearance} />
      <CardText bold={bold}>
        {why}
        {otherCandidates.length > 0 &&
          ` ${isPreVote ? messages.otherPreCandidates(otherCandidates) : messages.otherCandidates(otherCandidates)}`}
      </CardText>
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
      <CardText bold={isOver ? messages.splitVoteOver(term) : messages.splitVoteBold}>{messages.splitVoteWhy(tally)}</CardText>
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

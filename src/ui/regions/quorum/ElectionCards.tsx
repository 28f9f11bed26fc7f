/** The quorum cards for elections: the votes or pre-votes that a candidate still needs, and a split vote. */
import { useWords } from '../../core/appContext.tsx';
import { Dots } from '../log/icons.tsx';
import { Card, Say } from './QuorumCard.tsx';
import type { FactProps, Said } from './cardProps.ts';
import { JointBars, type Look } from './JointBars.tsx';
import { VotersBar } from './VotersBar.tsx';

export function VotesView({ fact, words }: FactProps<'votes'>) {
  const { candidate, term, rehearsal, needed, have, possible, rivals } = fact;
  const more = needed - have;
  const bold = !possible
    ? rehearsal
      ? words.tooFewYeses(candidate)
      : words.cannotWin(candidate, term)
    : rehearsal
      ? words.moreYes(more, candidate)
      : words.moreVotes(more, candidate);
  const { explain: all, hints } = useWords();
  const { gap } = hints;
  const why =
    fact.refused !== undefined
      ? [all.refused(fact.refused), ...(rehearsal ? [words.asksAgain] : [])].join(gap)
      : !possible
        ? rehearsal
          ? words.asksAgain
          : words.cannotWinWhy
        : rehearsal
          ? words.yesWhy(term)
          : words.votesWhy;
  return (
    <Card
      title={rehearsal ? words.rehearsal(candidate) : words.term(term, candidate)}
      dots={<Dots have={have} needed={needed} term={term} label={words.dots(have, needed)} />}
      note={words.votes(needed)}
    >
      {fact.joint.length > 0 ? (
        <JointBars halves={fact.joint} term={term} words={words} hollow={rehearsal} appearanceOf={ballotAppearance} />
      ) : (
        <VotersBar
          term={term}
          needed={needed}
          mark={words.mark(needed)}
          hollow={rehearsal}
          voters={fact.voters.map((voter) => ({ ...voter, ...ballotAppearance(voter.state, words) }))}
        />
      )}
      <Say bold={bold}>
        {why}
        {rivals.length > 0 && ` ${rehearsal ? words.alsoAsk(rivals) : words.rivals(rivals)}`}
      </Say>
    </Card>
  );
}

/** Several candidates in one term: shows whom each member has voted for. */
export function TieView({ fact, words }: FactProps<'tie'>) {
  const { term, isOver, needed, best, next } = fact;
  return (
    <Card
      title={words.tie(term)}
      dots={<Dots have={best} needed={needed} term={term} label={words.dots(best, needed)} />}
      note={words.votes(needed)}
    >
      <VotersBar
        term={term}
        voters={fact.voters.map(({ vote, ...voter }) => ({
          ...voter,
          words: voter.state === 'other' ? words.votedFor.other(vote) : words.votedFor[voter.state],
          look: SPLIT_VOTE_STYLES[voter.state],
        }))}
      />
      <Say bold={isOver ? words.tieOver(term) : words.tieBold}>
        {words.tieWhy(needed, best)}
        {isOver && next !== '' && ` ${words.tieNext(next)}`}
      </Say>
    </Card>
  );
}

const SPLIT_VOTE_STYLES = { itself: 'full', other: 'tint', none: 'open', stopped: 'off', joining: 'off' } as const;

const BALLOT_STYLES = {
  itself: 'full',
  granted: 'full',
  grantSent: 'tint',
  writing: 'dashed',
  refusalSent: 'open',
  asked: 'open',
  unasked: 'open',
  waiting: 'open',
  refused: 'crossed',
  ignored: 'crossed',
  unreachable: 'off',
  stopped: 'off',
  joining: 'off',
} as const;

function ballotAppearance(state: keyof typeof BALLOT_STYLES, words: Said): Look {
  return { words: words.ballot[state], look: BALLOT_STYLES[state] };
}

/** Records why a member did not grant a vote, with the deciding values, so that the UI can explain it. Raft never reads this. */
import { ZERO_ID } from '../../base/index.ts';
import { lastIndex, lastTerm } from './log.ts';
import type { Raft } from './state.ts';
import type { Message, VoteRefusal } from './types.ts';

/** Records the reason for not granting a vote request. */
export function recordVoteRefusal(
  raft: Raft,
  { from: candidate, term, logTerm, index }: Message,
  type: VoteRefusal['type'],
  isAnswered = true,
): void {
  const common = { candidate, isAnswered };
  switch (type) {
    case 'newerLog':
      raft.refusals.push({
        ...common,
        type,
        lastTerm: lastTerm(raft.log),
        lastIndex: lastIndex(raft.log),
        candidateTerm: logTerm,
        candidateIndex: index,
      });
      return;
    case 'voted':
      raft.refusals.push({ ...common, type, term: raft.term, vote: raft.vote });
      return;
    case 'hearsLeader':
      raft.refusals.push({ ...common, type, term: raft.term, lead: raft.lead });
      return;
    case 'laterTerm':
      raft.refusals.push({ ...common, type, term: raft.term, requestTerm: term });
  }
}

/** The reason why the vote is unavailable: it was already cast in this term, or a leader is known. */
export function voteUnavailableReason(raft: Raft): 'voted' | 'hearsLeader' {
  return raft.vote === ZERO_ID ? 'hearsLeader' : 'voted';
}

/** Returns the refusals recorded since the last call. The caller owns the array. */
export function takeVoteRefusals(raft: Raft): readonly VoteRefusal[] {
  if (raft.refusals.length === 0) return NONE;
  const { refusals } = raft;
  raft.refusals = [];
  return refusals;
}

const NONE: readonly VoteRefusal[] = [];

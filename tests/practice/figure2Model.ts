/** Figure 2 of the Raft paper, rule by rule. It shares no code with the engine or the generator, and sees only the question. */
import type { PaperRole, RaftQuestion } from '../../src/practice/index.ts';

export interface ModelResult {
  readonly currentTerm: number;
  readonly role: PaperRole;
  readonly log: readonly number[];
  readonly commitIndex: number;
  /** voteGranted or success; undefined if the message is a reply. */
  readonly reply: boolean | undefined;
}

export function stepFigure2({ state, message }: RaftQuestion): ModelResult {
  let { currentTerm, votedFor, role, commitIndex } = state;
  /** Indexed from 1. */
  const log = [0, ...state.log];
  const result = (reply?: boolean): ModelResult => ({ currentTerm, role, log: log.slice(1), commitIndex, reply });
  const isMajority = (count: number) => count * 2 > state.memberCount;

  // All servers
  if (message.term > currentTerm) {
    currentTerm = message.term;
    votedFor = 0;
    role = 'follower';
  }

  switch (message.type) {
    case 'requestVote': {
      if (message.term < currentTerm) return result(false);
      const ownLastTerm = log.at(-1) ?? 0;
      const isUpToDate =
        message.lastLogTerm === ownLastTerm ? message.lastLogIndex >= log.length - 1 : message.lastLogTerm > ownLastTerm;
      return result((votedFor === 0 || votedFor === message.from) && isUpToDate);
    }
    case 'requestVoteReply': {
      const counts = role === 'candidate' && message.term === currentTerm && message.voteGranted;
      if (counts && isMajority(new Set([...(state.votes ?? []), message.from]).size)) role = 'leader';
      return result();
    }
    case 'appendEntries': {
      if (message.term < currentTerm) return result(false);
      if (role === 'candidate') role = 'follower';
      if (log[message.prevLogIndex] !== message.prevLogTerm) return result(false);
      for (const [i, term] of message.entries.entries()) {
        const index = message.prevLogIndex + 1 + i;
        if (index < log.length && log[index] !== term) log.length = index;
        if (index === log.length) log.push(term);
      }
      if (message.leaderCommit > commitIndex)
        commitIndex = Math.min(message.leaderCommit, message.prevLogIndex + message.entries.length);
      return result(true);
    }
    case 'appendEntriesReply': {
      if (role !== 'leader' || message.term !== currentTerm || !message.success) return result();
      const matchIndex = [...(state.matchIndex ?? [])];
      matchIndex[message.from - 1] = message.matchIndex;
      for (let n = commitIndex + 1; n < log.length; n++) {
        const others = matchIndex.filter((match, i) => i + 1 !== state.member && match >= n);
        if (isMajority(others.length + 1) && log[n] === currentTerm) commitIndex = n;
      }
      return result();
    }
  }
}

/** Messages of the log's nextIndex and matchIndex markers. */

import type { LogRepair, PeerProgress } from '../../view/index.ts';
import { plural } from './lists.ts';

interface Names {
  readonly leader: string;
  readonly follower: string;
}

export const progress = {
  owner: (leader: string, term: number) => `at ${leader}, term ${term}`,
  showOther: (leader: string, term: number) => `Show those of ${leader}, leader of term ${term}`,
  markers: (leader: string, { next, match, state }: PeerProgress) =>
    `At leader ${leader}: nextIndex ${next}, matchIndex ${match}, state ${state}`,
  simultaneous: 'At the same instant:',
  noLeader:
    'Only a leader keeps these. In Figure 2, a new leader starts with nextIndex just after its last entry, and matchIndex 0.',
  definitions: 'nextIndex is the next entry to send to a follower. matchIndex is the last entry known to be replicated there.',
  rejected: ({ leader, follower }: Names, { rejected, followerTerm, hint, hintTerm }: LogRepair, leaderTerm: number) => {
    const reason = followerTerm === 0 ? 'it has no such entry' : `it has term ${followerTerm} there, ${leader} has ${leaderTerm}`;
    return `${follower} rejected prevLogIndex ${rejected}: ${reason}. Its hint is its last entry that could match: index ${hint}, term ${hintTerm}.`;
  },
  jumped: ({ leader, follower }: Names, { from, to, hint, hintTerm }: LogRepair, usesHint: boolean) => {
    const step = `${leader} lowers ${follower}’s nextIndex from ${from} to ${to}`;
    if (!usesHint) return `${step} and retries.`;
    if (to === from - 1) return `${step} and retries. Here the hint saves nothing: Figure 2 also decrements it by one.`;
    const jump =
      to <= hint ? `over all entries newer than the hint’s term, ${hintTerm}` : `to just after the hint’s index, ${hint}`;
    return `${step}: etcd jumps ${jump}. Figure 2 would decrement it to ${from - 1}.`;
  },
  fellBack: ({ leader, follower }: Names, { from, to }: LogRepair) =>
    `${leader} was sending to ${follower} without waiting for acks. It resets nextIndex from ${from} to matchIndex + 1 = ${to} and retries.`,
  /** @param paperRetries the retries that decrementing would have taken, if they can be compared */
  matched: ({ follower }: Names, match: number, retries: number, paperRetries: number | undefined) => {
    const result = `${follower} accepted after ${plural(retries, 'retry', 'retries')}: its matchIndex is now ${match}.`;
    return paperRetries === undefined || paperRetries === retries
      ? result
      : `${result} Decrementing by one would have taken ${paperRetries}.`;
  },
};

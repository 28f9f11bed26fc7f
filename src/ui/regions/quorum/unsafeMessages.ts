/** In an unsafe run, replaces the quorum card's sentences that cite a rule which is off. */
import type { Messages } from '../../../i18n/index.ts';
import type { UnsafeSwitch } from '../../../view/index.ts';
import type { QuorumMessages } from './cardProps.ts';

const READS = ['readConfirmsWhy', 'readAnswersWhy'] as const;

const INVALID_SENTENCES: Partial<Record<UnsafeSwitch, readonly (keyof QuorumMessages)[]>> = {
  'count-only-own-vote': ['votesWhy', 'preVoteWhy', 'cannotWinWhy', 'splitVoteWhy', 'fateLost', 'fateSafe'],
  'skip-up-to-date-check': ['votesWhy', 'fateLost', 'fateSafe'],
  'forget-vote': ['votesWhy', 'splitVoteWhy'],
  'commit-old-term-entries': ['commitsOlderEntries'],
  'no-fsync': ['sentWhy', 'writingWhy', 'acksInFlightWhy', 'fateSafe'],
  'skip-prev-log-check': ['catchUpWhy', 'probingWhy'],
  'answer-before-commit': ['nextAckWhy', 'overwrittenWhy', 'readAnswersWhy'],
  'applied-index-without-data': ['readAnswersWhy'],
  'local-read': READS,
  'lease-read': READS,
  'read-before-first-commit': READS,
};

export function quorumMessagesFor({ quorum, headline, hidesSwitches }: Messages, unsafe: readonly UnsafeSwitch[]): QuorumMessages {
  const replaced = unsafe.flatMap((name) => {
    const text = hidesSwitches ? '' : headline.why({ type: 'unsafe', name });
    return (INVALID_SENTENCES[name] ?? []).map((key) => [key, typeof quorum[key] === 'string' ? text : () => text]);
  });
  return replaced.length === 0 ? quorum : { ...quorum, ...Object.fromEntries(replaced) };
}

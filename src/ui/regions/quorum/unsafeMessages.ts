/** In an unsafe run, replaces or omits the quorum card's sentences that cite a rule which is off. */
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

/** The Figure 2 switches are not named, because a student may be asked to find them. */
const OMITTED_SENTENCES: typeof INVALID_SENTENCES = {
  'longest-log-wins': ['votesWhy'],
  'last-term-only': ['votesWhy'],
  'append-clears-vote': ['votesWhy', 'splitVoteWhy'],
  'keep-vote': ['votesWhy'],
  'commit-scan-stops': ['commitsOlderEntries', 'tooFewWhy'],
};

export function quorumMessagesFor({ quorum, headline, hidesSwitches }: Messages, unsafe: readonly UnsafeSwitch[]): QuorumMessages {
  const replace = (text: string, keys: readonly (keyof QuorumMessages)[] = []) =>
    keys.map((key) => [key, typeof quorum[key] === 'string' ? text : () => text]);
  const replaced = unsafe.flatMap((name) => [
    ...replace(hidesSwitches ? '' : headline.why({ type: 'unsafe', name }), INVALID_SENTENCES[name]),
    ...replace('', OMITTED_SENTENCES[name]),
  ]);
  return replaced.length === 0 ? quorum : { ...quorum, ...Object.fromEntries(replaced) };
}

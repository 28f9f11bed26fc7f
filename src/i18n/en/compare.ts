/** Messages of the side-by-side comparison of two runs. */
import { lazyGroup } from './lazyGroup.ts';

export const compare = {
  title: 'Side by side',
  preVote: (has: boolean): string => (has ? 'With PreVote' : 'Without PreVote'),
  present: 'Current run',
  close: 'Close',
  opening: 'Replaying both runs to the same time',
  failed: 'One of the runs cannot be replayed.',
  /** Added to both timelines as a caption, which holds both languages. */
  firstMark: { en: 'First difference', zh: '首个差异' },
  first: 'First difference',
  same: 'No difference',
  sameNow: 'Identical at this point',
  /** @param parts member names, and the messages `links` and `calls` */
  differing: (parts: readonly string[]) => `Differences at this point: ${parts.join(', ')}`,
  links: 'links',
  calls: 'requests',
};

export const compareMessages = lazyGroup('compare', compare);

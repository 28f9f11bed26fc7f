/** Messages of the side-by-side comparison of two runs. */
import { lazyGroup } from './lazyGroup.ts';

export const compare = {
  title: 'Side by side',
  preVote: (has: boolean): string => (has ? 'With PreVote' : 'Without PreVote'),
  present: 'The run on the page',
  close: 'Close',
  opening: 'Playing both up to the same moment',
  failed: 'One of them cannot be played.',
  /** Added to both timelines as a caption, which holds both languages. */
  firstMark: { en: 'First difference', zh: '首个不同' },
  first: 'First difference',
  same: 'No difference',
  sameNow: 'Both are the same now',
  /** @param parts member names, and the messages `links` and `calls` */
  differing: (parts: readonly string[]) => `Different now: ${parts.join(', ')}`,
  links: 'links',
  calls: 'requests',
};

export const compareMessages = lazyGroup('compare', compare);

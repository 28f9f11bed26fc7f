/** Messages of the log's nextIndex and matchIndex markers. */

import type { PeerProgress } from '../../view/index.ts';

export const progress = {
  owner: (leader: string, term: number) => `at ${leader}, term ${term}`,
  showOther: (leader: string, term: number) => `Show those of ${leader}, leader of term ${term}`,
  markers: (leader: string, { next, match, state }: PeerProgress) =>
    `At leader ${leader}: nextIndex ${next}, matchIndex ${match}, state ${state}`,
  noLeader: 'Only a leader keeps these.',
};

/** The logs of the Raft paper's figures. */
import type { Figure } from './types.ts';

/** L, the leader of term 8, and six followers. */
export const FIGURE_7: Figure = {
  names: ['L', 'a', 'b', 'c', 'd', 'e', 'f'],
  term: 8,
  logs: [
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  ],
};

/** Panel (c): the entry of term 2 is on a majority, and can still be lost. */
export const FIGURE_8: Figure = {
  names: ['S1', 'S2', 'S3', 'S4', 'S5'],
  term: 4,
  logs: [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]],
};

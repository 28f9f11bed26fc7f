/** Parses and evaluates the counts of a show of hands. */

/** Votes per answer, in the order of the answers. */
export type VoteCounts = readonly number[];

/** 'words': the text contains something other than numbers. 'many': more numbers than answers. */
export type VoteCountsError = 'words' | 'many';

const MAX_VOTES = 9_999;

/** Accepts common separators: `12 5 20 3`, `12, 5`, `12、5`. Trailing zeros may be omitted. */
export function parseVoteCounts(text: string, answers: number): VoteCounts | VoteCountsError {
  // NFKC converts the full-width characters of a Chinese input method: １２，５
  const tokens = text
    .normalize('NFKC')
    .split(/[\s,;/、。]+/)
    .filter((token) => token !== '');
  const numbers = tokens.map((token) => (/^\d{1,4}$/.test(token) ? Number(token) : Number.NaN));
  if (numbers.some((number) => !(number <= MAX_VOTES))) return 'words';
  if (numbers.length > answers) return 'many';
  return Array.from({ length: answers }, (_, i) => numbers[i] ?? 0);
}

/** An answer's share of the votes, 0 … 1, so that rounds with different totals can be compared. */
export function shareOf(counts: VoteCounts, answer: number): number {
  const all = counts.reduce((sum, count) => sum + count, 0);
  return all === 0 ? 0 : (counts[answer] ?? 0) / all;
}

/** The answer with most votes in the last round that has any; the first on a tie. Undefined: there are no votes. */
export function mostVotedAnswer(rounds: readonly VoteCounts[]): number | undefined {
  const last = rounds.findLast((counts) => counts.some((count) => count > 0));
  return last?.indexOf(Math.max(...last));
}

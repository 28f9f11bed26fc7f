/** The verdicts against a brute-force model. Every history and every future is replayed by a separate checker. */
import { describe, expect, it } from 'vitest';
import { below, createPrng, pick } from '../../src/base/index.ts';
import {
  analyzeFigure,
  FIGURE_7,
  FIGURE_8,
  type Figure,
  type FigureVerdict,
  parseFigure,
  type Terms,
} from '../../src/figures/index.ts';
import { PROPERTY_SEED, scaled } from '../scale.ts';
import { checkVerdict, electableIn, explore, keyOf, safeIndexOf } from './paperModel.ts';

function analyze(input: Figure | string): FigureVerdict {
  const parsed = typeof input === 'string' ? parseFigure(input) : ({ ok: true, value: input } as const);
  if (!parsed.ok) throw new Error(parsed.error.code);
  const verdict = analyzeFigure(parsed.value);
  checkVerdict(parsed.value, verdict);
  return verdict;
}

/** Every log of up to three entries, with terms from 1 to 3 in any order. */
function shortLogs(prefix: Terms = []): Terms[] {
  return [prefix, ...(prefix.length < 3 ? [1, 2, 3].flatMap((term) => shortLogs([...prefix, term])) : [])];
}

it('agrees with the model on all sets of 3 logs with up to 3 entries and 3 terms', { tags: 'long' }, () => {
  const firstTerms = explore(3, 4, 5);
  const all = shortLogs();
  const sets = all.flatMap((a, i) => all.slice(i).flatMap((b, j) => all.slice(i + j).map((c) => [b, c, a])));
  expect(sets).toHaveLength(11_480);
  for (const logs of sets) {
    const key = keyOf(logs);
    const firstTerm = firstTerms.get(key) ?? Number.POSITIVE_INFINITY;
    for (const term of [3, 4]) expect(analyze({ logs, term }).possible, `${key} by term ${term}`).toBe(firstTerm <= term);
    const verdict = analyze({ logs });
    expect(verdict.possible, key).toBe(firstTerms.has(key));
    if (!verdict.possible) continue;
    expect(verdict.needsLaterTerm, key).toBe(firstTerm > Math.max(0, ...logs.flat()));
    expect(verdict.safety?.prefix.length, key).toBe(safeIndexOf(logs, 2));
  }
});

it.each([
  [3, 2, 4],
  [3, 1, 4],
  [4, 3, 3],
])('agrees with the model on %i members of which %i are known, by term %i', { tags: 'long' }, (members, known, maxTerm) => {
  /** @param step 0 allows repetition */
  const choose = <T>(items: readonly T[], count: number, step: number): T[][] =>
    count === 0 ? [[]] : items.flatMap((item, i) => choose(items.slice(i + step), count - 1, step).map((rest) => [item, ...rest]));
  const firstTerms = new Map<string, number>();
  for (const [key, term] of explore(members, 3, maxTerm)) {
    for (const logs of choose(key.split('/'), known, 1)) if (!firstTerms.has(logs.join('/'))) firstTerms.set(logs.join('/'), term);
  }
  const ascending = shortLogs().filter((log) => log.every((term, i) => term >= (log[i - 1] ?? 0)));
  for (const [i, logs] of choose(ascending, known, 0).entries()) {
    const rows = logs.map((log) => log.join(' ') || '-').toSpliced(i % (known + 1), 0, ...'?'.repeat(members - known));
    for (let term = 3; term <= maxTerm; term++) {
      const text = [...rows, `term=${term}`].join('/');
      expect(analyze(text).possible, text).toBe((firstTerms.get(keyOf(logs)) ?? Number.POSITIVE_INFINITY) <= term);
    }
  }
});

it('lets an unknown log be any log', () => {
  expect(['1 1 2 / 1 3', '1 1 2 / 1 3 / ?', '? / ?'].map((text) => analyze(text).possible)).toEqual([false, true, true]);
  // In small figures, an empty log in its place gives the same verdict.
  expect(['-', '?'].map((row) => analyze(`3 / 7 / 7 / 1 2 / 1 / ${row} / term=8`).possible)).toEqual([false, true]);
});

it('never rules out the result of a random history, for 1 to 9 members', { tags: 'long' }, () => {
  const prng = createPrng(PROPERTY_SEED, 'histories');
  for (let i = 0; i < scaled(90); i++) {
    let logs: Terms[] = Array.from({ length: 1 + (i % 9) }, () => []);
    for (let term = 1; term <= 5; term++) {
      const leader = pick(prng, electableIn(logs)) - 1;
      const leaderLog = [...(logs[leader] ?? []), ...new Array<number>(below(prng, 3)).fill(term)];
      logs = logs.map((log, member) => {
        const sent = leaderLog.slice(0, below(prng, 2) * below(prng, leaderLog.length + 1));
        return member === leader ? leaderLog : sent.every((each, index) => each === log[index]) ? log : sent;
      });
    }
    expect(analyze({ logs, term: 5 }).possible, keyOf(logs)).toBe(true);
    const unknown = logs.map((_, member) => (i + member) % 4 === 0);
    expect(analyze({ logs: logs.map((log, member) => (unknown[member] ? [] : log)), unknown, term: 5 }).possible, keyOf(logs)).toBe(
      true,
    );
  }
});

describe('the figures of the paper', () => {
  it('Figure 7', () => {
    expect(analyze(FIGURE_7)).toMatchObject({ possible: true, safety: { prefix: { length: 9 } } });
    expect(electableIn(FIGURE_7.logs)).toEqual([1, 2, 4, 5]);
  });

  it('Figure 8: the entry of term 2 is safe only once the entry of term 4 is on a majority', () => {
    expect(analyze(FIGURE_8)).toMatchObject({ possible: true, safety: { prefix: [1] } });
    expect(analyze('1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3')).toMatchObject({ safety: { prefix: [1, 2, 4] } });
  });
});

it('an entry that all electable members have is lost if they can truncate each other', () => {
  const logs = [[1, 2, 5], [1, 4], [1, 4], [3], []];
  expect(electableIn(logs)).toEqual([1, 2, 3]);
  expect(safeIndexOf(logs, 1)).toBe(0);
  expect(analyze({ logs })).toMatchObject({ possible: true, safety: { prefix: [] } });
});

it('says when the logs need a later term', () => {
  expect(analyze('1 / 1 / 3')).toMatchObject({ possible: true, needsLaterTerm: true });
  expect(analyze('1 / 1 / 999999 / term=999999')).toMatchObject({ possible: false });
});

it('is undecided when the search runs out of steps', { tags: 'long' }, () => {
  expect(analyze('7 7 / - / 2 9 13 13 / 3 / 11 11 / 11 11 / - / 12 12 / 11 14 14 / term=14')).toEqual({ possible: undefined });
});

it.each([
  ['1 2 1', { type: 'termsDecrease' }, '1:2 1:3'],
  ['1 3 / 1 / term=2', { type: 'aboveCurrentTerm' }, '1:2'],
  ['1 3 / 2 3', { type: 'logMatching', index: 2, term: 3 }, '1:2 2:2 1:1 2:1'],
  ['1(x) / 1 / 1(y)', { type: 'logMatching', index: 1, term: 1 }, '1:1 3:1'],
  ['1 2 / 2', { type: 'termBeginsTwice', term: 2 }, '1:2 2:1'],
  ['1 / 1 / 3 / term=3', { type: 'noMajority', term: 3 }, '3:1 1:1 2:1'],
  ['1 2 / 1 3 / 5', { type: 'noMajority', term: 5 }, '3:1 1:2 2:2'],
  ['10 / 20 / 30 / 40 / 50', { type: 'noMajority', term: 40 }, '4:1 1:1 2:1 3:1'],
])('%s breaks a rule', (text, rule, marked) => {
  const cells = marked.split(' ').map((cell) => ({ member: Number(cell[0]), index: Number(cell[2]) }));
  expect(analyze(text)).toEqual({ possible: false, rule: { ...rule, cells } });
});

/** Random figures in random notations: they read back the same, and extra rows never change what is read. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseFigure, type Terms } from '../../src/figures/index.ts';
import { scaled } from '../scale.ts';

const NAMES: readonly ((member: number) => string)[] = [
  (member) => `S${member}: `,
  (member) => `n${member} `,
  (member) => `(${'abcdefghi'[member - 1]}) `,
  (member) => `Server ${member} (follower): `,
  (member) => `节点${member}：`,
  (member) => `- S${member}: `,
  (member) => `**S${member}:** `,
  (member) => `Node ${member} at restart: `,
];

const ENTRIES: readonly ((log: Terms) => string)[] = [
  (log) => log.join(' ') || '-',
  (log) => log.join(', ') || '(empty)',
  (log) => log.join('、') || '—',
  (log) => log.join('\t') || '-',
  (log) => log.join(' | ') || '-',
  (log) => `[${log.join(', ')}]`,
  (log) => `[${log.join('][')}]`,
  (log) => log.map((term) => `${term}(x←${term})`).join(' ') || '-',
  (log) => `${log.join(' ') || '-'} (follower)`,
];

const EXTRA_ROWS = [
  ...['Case 2:', 'Figure 7', 'Logs:', '(c)', 'Q3:', '# Exam', '例 1：', 'Raft logs,,,', 'Exam 2019: question 4'],
  ...['---', '----------', '=====', '+---+---+', '|---|---|', '```', ''],
  ...['index: 1 2 3', 'log_index 1 2 3', 'Slot,1,2,3', 'Entry #: 1 2', '索引：7 8 9', 'commitIndex: 2', 'Total,5,5,7'],
];

const log = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 5 }).map((terms) => terms.sort((a, b) => a - b));
const rows = fc.array(fc.record({ log, name: fc.constantFrom(...NAMES), entries: fc.constantFrom(...ENTRIES) }), {
  minLength: 1,
  maxLength: 9,
});
const figures = fc.tuple(rows, fc.boolean()).map(([rows, hasNames]) => ({
  logs: rows.map(({ log }) => log),
  lines: rows.map(({ log, name, entries }, i) => `${hasNames ? name(i + 1) : ''}${entries(log)}`),
}));

it('reads a figure in any mix of notations', async () => {
  await fc.assert(
    fc.property(figures, fc.constantFrom('\n', '\r\n', '/', ' / '), ({ logs, lines }, separator) => {
      expect(parseFigure(lines.join(separator))).toMatchObject({ ok: true, value: { logs } });
    }),
    { numRuns: scaled(200) },
  );
});

it('reads the same logs, or refuses, if a title, rule or labelled heading is added', async () => {
  const outcomes = new Set<boolean>();
  await fc.assert(
    fc.property(figures, fc.constantFrom(...EXTRA_ROWS), fc.nat(), ({ logs, lines }, extra, position) => {
      // Among members with letters, `(c)` is an empty log.
      fc.pre(extra !== '(c)' || !lines.some((line) => /^\([a-i]\)/.test(line)));
      const read = parseFigure(lines.toSpliced(position % (lines.length + 1), 0, extra).join('\n'));
      outcomes.add(read.ok);
      if (read.ok) expect(read.value.logs).toEqual(logs);
    }),
    { numRuns: scaled(300) },
  );
  expect(outcomes.size).toBe(2);
});

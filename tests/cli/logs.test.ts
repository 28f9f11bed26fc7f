/** The `logs` command, as a process. */
import { expect, it } from 'vitest';
import { jsonReport, textReport } from '../../src/cli/logs/report.ts';
import { analyzeFigure } from '../../src/figures/index.ts';
import { runCli } from './support.ts';

it('prints the verdicts as JSON', { tags: 'long' }, () => {
  const possible = runCli('logs', ['1 1 2', '1 1', '-', '--json']);
  expect(possible.code).toBe(0);
  expect(JSON.parse(possible.stdout)).toMatchObject({
    possible: true,
    electable: [1, 2],
    safe: 2,
    history: [{ term: 1 }, { term: 2 }],
  });
  const impossible = runCli('logs', ['1', '1', '3', '--term', '3', '--json']);
  expect(impossible.code).toBe(0);
  expect(JSON.parse(impossible.stdout)).toMatchObject({ possible: false, reason: expect.stringContaining('leader of term 3') });
});

it('prints them as text, with the names of the rows', { tags: 'long' }, () => {
  const { stdout } = runCli('logs', ['A: 1 1 2', 'B: 1 1', '']);
  for (const line of [
    'A: 1 1 2 (3 entries)',
    'Term 2: A is elected',
    'n3 cannot win.',
    'Safe up to index 2',
    'term 2 at index 3 can be lost',
  ]) {
    expect(stdout).toContain(line);
  }
});

it('answers only whether the logs can occur if one is unknown, and says how many members it assumed', { tags: 'long' }, () => {
  const report = JSON.parse(runCli('logs', ['1 1 2', '1 3', '?', '--json']).stdout);
  expect(report).toMatchObject({ possible: true, members: 3, logs: [[1, 1, 2], [1, 3], null] });
  expect(Object.keys(report)).toEqual(['possible', 'reason', 'members', 'logs', 'needsLaterTerm', 'history']);
  expect(runCli('logs', ['1 1 2', '1 3']).stdout).toMatch(/cannot occur.* a cluster of 2 members\.\n.*add a row \?/s);
});

it('reads a figure that begins with an empty log', { tags: 'long' }, () => {
  expect(JSON.parse(runCli('logs', ['-\r\n111 4\r\n', '1', '--json']).stdout)).toMatchObject({ logs: [[], [111, 4], [1]] });
});

it('names the row and the cause of bad input', { tags: 'long' }, () => {
  expect(runCli('logs', ['1', '1 x'])).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('Row 2: “x” is not a term'),
  });
});

it('prints the commands, in which logs of equal terms may differ', () => {
  const commands = [['', 'a'], ['', 'b'], ['x=1']];
  const figure = { logs: [[1, 2], [1, 2], [1]], commands };
  const verdict = analyzeFigure(figure);
  expect(textReport(figure, verdict)).toContain('n1: 1 2(a) (2 entries)\nn2: 1 2(b) (2 entries)\nn3: 1(x=1) (1 entry)\n');
  expect(jsonReport(figure, verdict)).toMatchObject({ possible: false, commands });
});

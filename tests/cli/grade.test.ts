import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { GRADE_OPTIONS, gradeCommand } from '../../src/cli/grade/gradeCommand.ts';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { linkOf } from '../assignments/containers.ts';
import { bytesOf, pathOf, submissionFile } from '../assignments/support.ts';

const folder = mkdtempSync(join(tmpdir(), 'grade-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

mkdirSync(join(folder, 'late'));
for (const [name, file] of Object.entries({
  'a.txt': `Hello,\n${bytesOf('submission-1.txt')}`,
  'late/b.json': submissionFile({ name: '=Bo\x1b[2J', items: [{}, {}, {}] }),
  'c.json': '{"format": "etcdscope run 1"}',
  '.DS_Store': '\0',
}))
  writeFileSync(join(folder, name), file, 'latin1');

const ASSIGNMENT = pathOf('assignment-1.json');
const grade = (...args: string[]) => gradeCommand(parseCommandLine(args, GRADE_OPTIONS));

it('grades a folder, aligns the table, writes the CSV and names the rest', async () => {
  const csv = join(folder, 'results.csv');
  await grade(ASSIGNMENT, folder, '--csv', csv);
  const { lines, problems, exitCode } = await grade(ASSIGNMENT, folder, '--csv', csv);
  expect(lines.slice(5, 8).map((line) => line.replace(/ {2,}(File or link|\/\S+) +/, ' | '))).toEqual([
    'Name     Challenges  Questions*  1*   2              3* | Total',
    '=Bo\ufffd[2J  0/1         0/3         0/2  not attempted  0/1 | 0/4',
    '张三     1/1         2/3         1/2  passed         1/1 | 3/4',
  ]);
  expect(problems).toEqual([`${join(folder, 'c.json')}: This is a saved run, not a submission or an assignment.`]);
  expect(exitCode).toBe(1);
  expect(readFileSync(csv, 'utf8')).toContain(`\r\n"张三",1,2,1,"A ?",1,"passed",4.023,1,"B","${join(folder, 'a.txt')}","",3\r\n`);
});

it('takes links as operands, and prints JSON', async () => {
  const { lines, exitCode } = await grade(bytesOf('assignment-1.txt'), bytesOf('submission-1.txt'), '--json');
  expect(JSON.parse(lines.join('')).graded).toMatchObject([
    { name: '张三', source: 'link 1', items: [{ selfReported: true, answers: [0, null] }, { passed: true }, { right: 1 }] },
  ]);
  expect(exitCode).toBe(0);
});

it('flags identical work in the table, the CSV and JSON, and names what it skips without failing', async () => {
  const csv = join(folder, 'results.csv');
  const operands = [ASSIGNMENT, ASSIGNMENT, pathOf('assignment-1.txt'), linkOf('Ann'), linkOf('Bo')];
  const { lines, problems, exitCode } = await grade(...operands, '--csv', csv);
  expect(lines[6]).toMatch(/^Ann .* link 1 \(identical to the work of Bo\) +3\/4$/);
  expect(readFileSync(csv, 'utf8')).toContain('"link 2","identical to the work of Ann"');
  expect(problems).toEqual([`skipped ${pathOf('assignment-1.txt')}: This has the assignment itself, and no submission.`]);
  expect(exitCode).toBe(0);
  expect(JSON.parse((await grade(...operands, '--json')).lines.join(''))).toMatchObject({
    graded: [{ identicalTo: ['Bo'] }, { identicalTo: ['Ann'] }],
    skipped: [{ cause: 'onlyAssignment' }],
  });
});

it.each([
  ['at least one submission', [ASSIGNMENT]],
  ['exactly one assignment', [pathOf('submission-1.json'), folder]],
  ['no such file', [join(folder, 'missing.json'), folder]],
  ['would overwrite', [ASSIGNMENT, '--csv', join(folder, 'a.txt'), folder]],
])('refuses with "%s"', async (message, args) => {
  await expect(grade(...args)).rejects.toThrow(message);
});

/** The `show` key of a step, from YAML to the run file. */
import { expect, it } from 'vitest';
import { compile } from '../../src/compiler/compile.ts';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { readRun, writeRun } from '../../src/runs/index.ts';

/** The first `show` is on line 7. */
function compileShows(...shows: readonly string[]) {
  const steps = shows.map((show) => `  - say: Look.\n    show: ${show}\n`).join('');
  const start = '  - until: leader() == n1 && commit(n1) == 1\n  - do: [n1$ get x, w = n1$ put x 1, wait 5ms]\n';
  return compile(
    readSource(`title: t\nscenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}\nsteps:\n${start}${steps}`, 'FILE'),
  );
}

it('finds what a step shows, and keeps it in a run file of version 2', async () => {
  const { scenes, report } = await compileShows(
    'sequence',
    '{view: keys, member: n2}',
    '{view: memberLog, line: n1 became leader}',
    '{view: inspector, entry: 2}',
    '{view: inspector, command: w}',
    '{view: inspector, message: MsgApp}',
  );
  expect(report.filter(({ isFailure }) => isFailure)).toEqual([]);
  const [json = null] = scenes.map((run) => writeRun(run));
  expect(json).toMatchObject({ format: 'etcdscope run 2' });
  const read = readRun(json);
  expect(read.ok && read.value.run.marks.map(({ show }) => show)).toEqual([
    { view: 'sequence' },
    { view: 'keys', member: 2 },
    { view: 'memberLog', member: 1, line: 'n1 became leader' },
    { view: 'inspector', entry: { term: 1, index: 2 } },
    { view: 'inspector', call: 2 },
    { view: 'inspector', message: { id: expect.any(Number), sentAt: expect.any(Number) } },
  ]);
});

it('fails a step whose subject does not exist at that moment', async () => {
  const { report } = await compileShows(
    '{view: memberLog, member: n2, line: became leader}',
    '{view: inspector, entry: 9}',
    '{view: inspector, message: MsgVote}',
  );
  expect(report.filter(({ isFailure }) => isFailure).map(({ text }) => text)).toEqual([
    'show: n2 has not logged “became leader”',
    'show: n1 has no entry 9',
    'show: no MsgVote is in flight',
  ]);
});

it.each([
  ['diagram', 'unknown view diagram'],
  ['{member: n1}', 'view is missing'],
  ['{view: keys, member: n4}', 'unknown member n4'],
  ['{view: keys, line: x}', 'belongs to memberLog'],
  ['{view: inspector, command: v}', 'unknown command v'],
  ['{view: inspector, entry: last}', 'expected a log index'],
  ['{view: inspector, entry: 1, command: w}', 'only one of'],
])('rejects show: %s', (show, message) => {
  expect(() => compileShows(show)).toThrow(new RegExp(`^FILE:7.*${message}`));
});

it('draws a command on the store of the named member', async () => {
  const { scenes } = await compileShows('{view: store, member: n2, command: w}');
  const read = readRun(scenes.map((run) => writeRun(run))[0] ?? null);
  expect(read.ok && read.value.run.marks[0]?.show).toEqual({ view: 'store', member: 2, call: 2 });
});

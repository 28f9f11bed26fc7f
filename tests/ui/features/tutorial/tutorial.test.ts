/**
 * The tutorial's 56 rows: each target exists, each prepared run opens, and each typed command prints what its row says.
 */
import { describe, expect, it, test } from 'vitest';
import { utf8Decode } from '../../../../src/base/index.ts';
import { type CommandResult, Terminal } from '../../../../src/cli/shell/terminal.ts';
import { loadLesson, SCENES } from '../../../../src/lessons/index.ts';
import { readRun } from '../../../../src/runs/index.ts';
import { stepsOf } from '../../../../src/ui/features/lessons/steps.ts';
import { matchesSearch, numberOf } from '../../../../src/ui/features/tutorial/filterRowsByQuery.ts';
import { preparedRun } from '../../../../src/ui/features/tutorial/preparedRun.ts';
import type { PageTarget } from '../../../../src/ui/features/tutorial/rowTarget.ts';
import { readProgress, saveVisit } from '../../../../src/ui/features/tutorial/storedProgress.ts';
import { ROWS, type Row, SECTIONS } from '../../../../src/ui/features/tutorial/tutorialRows.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

const pages = ROWS.flatMap(({ opens }, i): readonly (readonly [number, PageTarget])[] =>
  opens.type === 'page' ? [[i + 1, opens]] : [],
);

it('has 56 rows, and each text in both languages', () => {
  expect(ROWS).toHaveLength(56);
  const sayings = [
    ...SECTIONS.map(({ title }) => title),
    ...ROWS.flatMap(({ claim, task, correction }) => [claim, task, correction ?? claim]),
  ];
  for (const saying of sayings) expect(saying).toEqual({ en: expect.stringMatching(/\S/), zh: expect.stringMatching(/\S/) });
});

it('refers only to lesson steps and scenes that exist', async () => {
  for (const { opens } of ROWS) {
    if (opens.type === 'lesson') expect(stepsOf(await loadLesson(opens.id))[opens.step]?.type).toMatch(/say|ask|explain/);
    if (opens.type === 'scene') expect(SCENES.map(({ id }) => id)).toContain(opens.id);
  }
});

test.each(pages)('line %i has a cluster that can be opened', (_, goal) => {
  const read = readRun(preparedRun(goal, 'title'));
  expect(read).toMatchObject({ ok: true, value: { ignored: [] } });
});

describe('a prepared command', { tags: 'long' }, () => {
  /** The command's output in the prepared cluster. */
  async function run({
    members = 3,
    puts = [],
    command = '',
  }: PageTarget): Promise<{ readonly text: string; readonly exit: number }> {
    const done: CommandResult[] = [];
    const terminal = new Terminal({ members, onDone: (each) => done.push(each) });
    for (const [key, value] of puts) await terminal.enter(`put ${key} '${value}'`, 1_000_000);
    await terminal.enter(command, 1_000_000);
    const last = done.at(-1);
    if (last === undefined) throw new Error('a command ends');
    return { text: utf8Decode(last.stdout), exit: last.exit };
  }

  const typed = pages.filter(([, { command }]) => command !== undefined);

  test.each(typed)('works at line %i', async (_, goal) => {
    // A watch is interrupted.
    expect((await run(goal)).exit).toBe(goal.command?.startsWith('watch') ? 130 : 0);
  });

  const at = (number: number) => ROWS[number - 1]?.opens as PageTarget; // the rows below are page targets

  test.each([
    [35, 'job10\n\njob2\n\n'],
    [37, 'SUCCESS\n\nOK\n'],
    [39, 'name\ntwo\n'],
    [40, 'PUT\nname\none\nPUT\nname\ntwo\nPUT\nname\nthree\n'],
    [51, ''],
    [52, '/cron/jobs/job1\n{...job1}\n/cron/jobs/job2\n{...job2}\n/cron/jobs2/x\n?\n'],
  ])('prints at line %i what was promised', async (line, text) => expect((await run(at(line))).text).toBe(text));
});

test('a search finds rows by words of both languages, by commands and by numbers', () => {
  const found = (search: string) => ROWS.filter((row: Row) => matchesSearch(row, search)).map(numberOf);
  expect(found('')).toHaveLength(56);
  expect(found('Kubernetes')).toEqual([5]);
  expect(found('抽屉')).toEqual([8]);
  expect(found('watch --prefix 终端')).toEqual([53]);
  expect(found('#56')).toEqual([56]);
  expect(found('zebra')).toEqual([]);
});

test('visits are persisted, and invalid stored data is ignored', () => {
  const items = stubWebStorage('localStorage');
  expect(readProgress(56)).toEqual({ visited: [], last: 0 });
  for (const row of [3, 1, 3]) saveVisit(56, row);
  expect(readProgress(56)).toEqual({ visited: [1, 3], last: 3 });
  expect(readProgress(2)).toEqual({ visited: [1], last: 0 });
  for (const other of ['{', '7', '{"visited":["1",0,99],"last":"x"}']) {
    items.set('etcdscope.tutorial', other);
    expect(readProgress(56)).toEqual({ visited: [], last: 0 });
  }
});

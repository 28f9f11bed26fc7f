/**
 * No console runs the commands of a lesson, so Ctrl-C cannot end them.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { assert } from '../../../../src/base/index.ts';
import { loadLesson } from '../../../../src/lessons/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

/** Returns a function that types a line, and returns that console's latest hint. */
async function takeOver(id: string, stop: number) {
  const [scene] = (await loadLesson(id)).scenes;
  const at = scene?.marks[stop]?.at;
  assert(scene !== undefined && at !== undefined, 'the lesson has this stop');
  const run = openInlineRun(
    scene.scenario,
    scene.journal.filter((entry) => entry.at < at),
    at,
  );
  const consoles = consolesOf(run, 2);
  return async (client: number, line: string) => {
    consoles.getState().submit(client, line);
    for (let i = 0; i < 5; i++) await run.advanceTo(run.live() + SECOND / 20);
    return consoles.getState().tabs[client - 1]?.session.lines.findLast((each) => each.kind === 'hint')?.hint;
  };
}

test('unlock proposes to delete the key, until that is gone or a console runs lock', async () => {
  const type = await takeOver('L24', 1);
  const hint = await type(1, 'unlock job');
  expect(hint).toEqual({ code: 'noConsole', command: 'lock', line: expect.stringMatching(/^del "job\/\w+"$/) });
  await type(1, hint?.code === 'noConsole' ? String(hint.line) : '');
  expect(await type(1, 'unlock job')).toMatchObject({ code: 'endsByInterrupt' });
  await type(2, 'lock job');
  expect(await type(1, 'unlock job')).toMatchObject({ code: 'endsByInterrupt' });
});

test('unwatch says that no console runs the watch', async () => {
  expect(await (await takeOver('L18', 4))(1, 'unwatch')).toMatchObject({ code: 'noConsole', command: 'watch' });
});

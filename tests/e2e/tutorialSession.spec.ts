/**
 * The tutorial's etcdctl session, typed into the console, gives etcdctl's exact output. Its keys and values are drawn from a seed;
 * shell.spec.ts pastes the tutorial's own.
 *
 * @covers src/ui/learn/tutorial
 */
import { expect, type Page } from '@playwright/test';
import { below, createPrng } from '../../src/base/index.ts';
import { test } from './fixtures.ts';
import { advanceBy, advanceUntil, advanceUntilAnswered, consoleLines, openPage, runLine, sessionTab, typeLine } from './helpers.ts';
import { openSecondConsole } from './navigation.ts';

interface Session {
  readonly name: string;
  readonly value: string;
  /** A key prefix that ends with a slash. */
  readonly folder: string;
  readonly jobs: readonly [string, string];
  readonly values: readonly [string, string];
  readonly changed: string;
}

test('the tutorial’s session with keys and values drawn from a seed', async ({ page }) => {
  const session = drawSession(20_260_917);
  test.info().annotations.push({ type: 'session', description: JSON.stringify(session) });
  await openPage(page, { seed: 7 });
  await playSession(page, session);
});

async function playSession(page: Page, { name, value, folder, jobs, values, changed }: Session): Promise<void> {
  const first = `${folder}${jobs[0]}`;
  const second = `${folder}${jobs[1]}`;
  const parent = folder.slice(0, -1);
  expect(await runLine(page, `put ${name} ${value}`)).toEqual(['OK']);
  expect(await runLine(page, `get ${name}`)).toEqual([name, value]);
  expect(await runLine(page, `del ${name}`)).toEqual(['1']);
  expect(await runLine(page, `get ${name}`)).toEqual([]);
  expect(await runLine(page, `put "${first}" "${values[0]}"`)).toEqual(['OK']);
  expect(await runLine(page, `put "${second}" "${values[1]}"`)).toEqual(['OK']);
  expect(await runLine(page, `get "${first}"`)).toEqual([first, values[0]]);
  expect(await runLine(page, `get "${parent}"`)).toEqual([]);
  expect(await runLine(page, `get "${parent}" --prefix`)).toEqual([first, values[0], second, values[1]]);

  await openSecondConsole(page);
  const watch = `watch "${folder}" --prefix`;
  await typeLine(page, watch);
  // The watch must reach its member before the writes.
  await advanceUntil(page, (run) => run.frame().calls.some((call) => call.kind === 'watch' && call.arrivesAt < run.live()));
  await advanceBy(page, 50_000);
  await sessionTab(page, 1).click();
  expect(await runLine(page, `put "${second}" "${changed}"`)).toEqual(['OK']);
  expect(await runLine(page, `del "${second}"`)).toEqual(['1']);
  // The watcher's member learns of the second commit with the leader's next message.
  await advanceUntil(page, (run) => {
    const [leader] = run.frame().members.filter((member) => member.role === 'leader');
    return run.frame().members[1]?.appliedIndex === leader?.appliedIndex;
  });
  await advanceUntilAnswered(page);
  await advanceBy(page, 10_000);
  await sessionTab(page, 2).click();
  const [echo, ...seen] = await consoleLines(page);
  expect(echo?.text).toBe(`n2 $ ${watch}`);
  expect(seen).toEqual(['PUT', second, changed, 'DELETE', second, ''].map((text) => ({ kind: 'stdout', text })));
}

/** Random names without shell syntax, and job names in byte order. */
function drawSession(seed: number): Session {
  const prng = createPrng(seed, 'tutorial');
  const pick = (alphabet: string) => alphabet[below(prng, alphabet.length)] ?? '';
  const word = (alphabet: string, longest: number) =>
    Array.from({ length: 1 + below(prng, longest) }, () => pick(alphabet)).join('');
  const small = 'abcdefghijklmnopqrstuvwxyz0123456789_';
  const special = `${small}ABCDEFGHIJKLMNOPQRSTUVWXYZ{}[]:;,.+=()<>|&*?~ %#@^-`;
  const jobs = [`a${word(small, 12)}`, `b${word(small, 12)}`] as const;
  return {
    name: `k${word(small, 14)}`,
    value: `v${word(small, 14)}`,
    folder: `/${word(small, 8)}/${word(small, 8)}/`,
    jobs: [jobs[0], jobs[1]],
    values: [`x${word(special, 20)}x`, `y${word(special, 20)}y`],
    changed: `z${word(special, 20)}z`,
  };
}

/**
 * Types sessions recorded from etcd and etcdctl 3.6.14 (typed/, in the format of tests/recorded/etcdctl) into the page's console,
 * and expects the same normalized output. tests/cli/sessions.test.ts plays all of them without a browser; the two here also cover
 * the console's tabs, interactive input, Ctrl-C, Ctrl-D and curl. Exit codes are read with `echo $?`.
 *
 * @covers src/ui/regions/console
 * @covers src/console
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { advanceBy, consoleLines, openPage, prompt, SECOND, typeLine } from './helpers.ts';
import { openCluster, type TypedRecord, type TypedSession, typeSession } from './typedSession.ts';

const folder = new URL('typed/', import.meta.url);

/** tests/recorded/etcdctl/normalize.mjs. */
interface Normalizer {
  readonly normalize: (session: TypedSession, options: { readonly dropClientLog: boolean }) => TypedSession;
}

test('recorded sessions, and a progress bar', async ({ page }) => {
  const { normalize }: Normalizer = await import(new URL('../recorded/etcdctl/normalize.mjs', import.meta.url).href);
  await openPage(page);
  for (const file of ['gateway.json', 'watch.3.json']) {
    const session = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as TypedSession & { readonly note: string }; // our own recording
    await test.step(`${file.replace(/\.json$/, '')}: ${session.note}`, async () => {
      await openCluster(page, session);
      const typed = await typeSession(page, session);
      const options = { dropClientLog: true };
      expect(normalize(typed, options).records.map(shown)).toEqual(normalize(session, options).records.map(shown));
    });
  }

  await test.step('check perf shows a progress bar until Ctrl-C', async () => {
    await openCluster(page, { members: 1 });
    const printed = async () => (await consoleLines(page)).filter(({ kind }) => kind !== 'hint').map(({ text }) => text);
    await typeLine(page, 'check perf --load=huge');
    await expect.poll(printed).toEqual(['n1 $ check perf --load=huge', 'Error: unknown load option huge']);
    await prompt(page).press('Control+l');
    await typeLine(page, 'check perf');
    await advanceBy(page, 1.2 * SECOND);
    await expect.poll(printed).toEqual(['n1 $ check perf', expect.stringMatching(/^1 \/ 60 \[-*>_+\] 1\.67% 1 p\/s$/)]);
    await prompt(page).press('Control+c');
    await advanceBy(page, SECOND);
    const [, , throughput, ...rest] = await printed();
    expect(throughput).toMatch(/^(?:PASS|FAIL): Throughput (?:is|too low:) \d+ writes\/s$/);
    expect(rest.map((text) => text.replace(/\d+\.\d+s/, 'TIME'))).toEqual([
      'PASS: Slowest request took TIME',
      'PASS: Stddev is TIME',
      expect.stringMatching(/^(?:PASS|FAIL)$/),
    ]);
  });
});

/** The visible parts of a record, without the final newline, and with the page's member names mapped to the recording's. */
function shown({ args, http, stdout, stderr, response, exit, signal }: TypedRecord) {
  const asRecorded = (text: string) => text.replace(/http:\/\/n\d:2380/g, 'http://<PEER>').replace(/\bn(\d)\b(?!:)/g, 'm$1');
  const [out, err, body] = [stdout, stderr, response].map((text) => text && asRecorded(text).replace(/\n$/, ''));
  return http === undefined ? { args, out, err, exit, signal } : { path: http.path, body };
}

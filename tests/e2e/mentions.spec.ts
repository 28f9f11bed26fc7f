/**
 * A stop marks what its text names, in the text and in the picture. The lesson is written as a teacher would write it.
 *
 * @covers src/ui/regions/annotations
 * @covers src/ui/core/selection/useMention.ts
 * @covers src/ui/core/stores/mentions.ts
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { boxOf, inPage, logCell, openPage, stageMember } from './helpers.ts';
import { serveLesson } from './lessonFixtures.ts';
import { slowDownPlayback } from './realTime.ts';

const SOURCE = `
title: Marks
clients: {app: App}
scenario: {electionTimeouts: {1: [10], 2: [15], 3: [19]}}
steps:
  - until: leader() == n1
  - do: [wait 1s]
  - {say: "The store of <b>n2</b> lacks entry 1.", show: store, draw: [links, roles, clients]}
  - do: [app@n1$ put /jobs/job1 a, wait 1s]
  - {say: "The app wrote *job1* at revision 2.", show: store}
  - do: [${'n1$ put pet cat, wait 50ms, '.repeat(60)}wait 1s]
  - {say: "n3 has entries 2 and 3.", of: log, draw: [+log]}
  - do: [wait 20s]
  - ask: Who has revisions 3 to 4, and revision 5?
    show: store
    answers:
      - {text: n2, why: Not only n2.}
      - {text: n3, why: n1 sent it., isRight: true}
  - reveal:
`;

test('a lesson points at what it says', async ({ page }) => {
  const file = test.info().outputPath('marks.yaml');
  writeFileSync(file, SOURCE);
  execFileSync('npm', ['run', '-s', 'lesson', '--', file]);
  const scene = JSON.parse(readFileSync(file.replace(/yaml$/, 'etcdscope.json'), 'utf8'));
  const host = JSON.parse(readFileSync('src/lessons/compiled/lessons/L01.json', 'utf8'));
  await serveLesson(page, { ...host, scenes: [scene] });
  await page.setViewportSize({ width: 1366, height: 657 });
  await slowDownPlayback(page);
  await page.goto('./?lesson=L01');
  const words = page.locator('mark[data-mention]');
  const store = page.locator('[data-region="store"]');
  const frame = page.locator('[data-outlined]');
  const next = () => page.locator('[data-action="nextInLesson"]').click();
  const skip = () => page.getByRole('button', { name: 'Skip', exact: true }).click();

  await expect(page.locator('[data-earlier]')).toHaveText(host.title.en);
  await skip();

  await test.step('what is not drawn stays plain, and the frame stays around a region without marks', async () => {
    await expect(words).toHaveText(['n2']);
    await expect(page.locator('[data-marked] h2')).toContainText('<b>n2</b>');
    await expect(stageMember(page, 2)).toHaveAttribute('data-mentioned');
    await expect(frame).toContainText('The store is empty.');
    const stage = await boxOf(page.locator('[data-region="stage"]'));
    expect((await boxOf(store)).y).toBeGreaterThanOrEqual(stage.y + stage.height);
  });

  await test.step('the marks replace the frame', async () => {
    await next();
    await skip();
    await expect(words).toHaveText(['app', 'job1', 'revision 2']);
    await expect(page.locator('[data-mentioned]')).toHaveText([/App/, /^2/, /job1/, /App/]);
    await expect(store.locator('[data-request]')).toContainText('put /jobs/job1');
    await expect(frame).toHaveCount(0);
  });

  await test.step('the log scrolls to entries, which share a mark, only in the row of their member', async () => {
    await next();
    await expect(page.locator('[data-earlier]')).toHaveText('The app wrote job1 at revision 2.');
    await expect(page.locator('[data-mention], [data-mentioned]')).toHaveCount(0);
    await skip();
    await expect(logCell(page, 3, 2)).toHaveAttribute('data-mentioned', 'continues');
    await expect(logCell(page, 3, 3)).toHaveAttribute('data-mentioned', 'ends');
    await expect(page.locator('td[data-mentioned]')).toHaveCount(2);
  });

  await test.step('the Store scrolls to a revision without the earlier request, and only the right answer marks', async () => {
    await next();
    await skip();
    await expect(words).toHaveText(['revisions 3 to 4', 'revision 5']);
    await expect(page.locator('[data-mentioned]')).toHaveText(['3', '4', '5']);
    await expect(store.locator('[data-column]:has([data-range])')).toHaveText(['3']);
    await expect(store.locator('[data-request]')).toHaveCount(0);
    await page.locator('[data-answer]', { hasText: 'n2' }).click();
    await expect(words).toHaveText(['n1']);
  });
});

test('a note marks what it names, and stays as it was typed', async ({ page }) => {
  await openPage(page);
  const text = '*n2* has entry 3, after `put n1 x`.';
  await inPage(
    page,
    (run, own) => run.setAnnotations({ ...run.state().annotations, marks: [{ type: 'caption', at: run.playhead(), text: own }] }),
    text,
  );
  await expect(page.locator('[data-marked] h2')).toHaveText(text);
  await expect(page.locator('mark[data-mention]')).toHaveText(['n2', 'entry 3']);
  await expect(logCell(page, 2, 3)).toHaveAttribute('data-mentioned');
});

/**
 * Seeded situations in five windows: no label of the stage overlaps or is clipped, and every value and client can be read.
 *
 * @covers src/ui/regions/stage
 */
import { expect } from '@playwright/test';
import { between, createPrng, type Prng, pick, utf8Encode, ZERO_ID } from '../../src/base/index.ts';
import type { Action } from '../../src/workers/index.ts';
import { IS_EXHAUSTIVE } from '../scale.ts';
import { test } from './fixtures.ts';
import { advanceBy, inPage, openPage, ready, SECOND } from './helpers.ts';
import { chooseMenuItem, memberMenuItem } from './navigation.ts';
import { inspectRing } from './ringChecks.ts';

const WINDOWS = [
  {
    presentation: false,
    sizes: [
      [1280, 600],
      [1366, 657],
      [390, 664],
    ],
  },
  {
    presentation: true,
    sizes: [
      [1280, 720],
      [1920, 1080],
    ],
  },
] as const;

const key = utf8Encode('abcdef');

function call(client: number, id: number, member: number, value?: string): Action {
  const put = {
    type: 'put',
    key,
    value: utf8Encode(value ?? ''),
    lease: ZERO_ID,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as const;
  const filters = { limit: 0, revision: 0, minModRevision: 0, maxModRevision: 0, minCreateRevision: 0, maxCreateRevision: 0 };
  const form = { sortOrder: 'none', sortTarget: 'key', keysOnly: false, countOnly: false } as const;
  const get = { type: 'range', key, rangeEnd: utf8Encode(''), serializable: true, ...filters, ...form } as const;
  const request = value === undefined ? get : put;
  return { type: 'call', client, call: id, endpoints: [member], request, timeout: 5 * SECOND, requireLeader: false, text: '' };
}

const linksBetween = (one: readonly number[], other: readonly number[]) =>
  one.flatMap((a) => other.flatMap((b) => [[a, b] as const, [b, a] as const]));

/** One fault of each kind, on a member or on some of its links. */
function faultsOf(member: number, others: readonly number[]): readonly Action[] {
  const links = linksBetween([member], others);
  return [
    { type: 'crash', member },
    { type: 'slow', links, latency: 200_000 },
    { type: 'pause', member },
    { type: 'hold', links, message: 'MsgApp' },
    { type: 'disk', member, syncTime: 'stall' },
    { type: 'loss', links, percent: 30 },
    { type: 'clock', member, rate: 1.5 },
    { type: 'drop', links, message: 'MsgAppResp' },
    { type: 'shutdown', member },
    { type: 'duplicate', links, percent: 50 },
    { type: 'pauseClient', client: 4 },
    { type: 'reorder', links, delay: 50_000 },
    { type: 'wipe', member },
    { type: 'cut', cause: 'hand', links: links.slice(0, 1) },
    { type: 'isolateClient', client: 5 },
    { type: 'dropNext', links, message: 'MsgVote' },
    { type: 'disk', member, syncTime: 200_000 },
    { type: 'clock', member, jump: 5 * SECOND },
  ];
}

/** A committed put, then a partition with faults, a put on each side and a get. Successive turns go through all kinds of fault. */
function drawSituation(prng: Prng, members: number, turn: number) {
  const first = between(prng, 0, members - 1);
  const ring = Array.from({ length: members }, (_, i) => ((first + i) % members) + 1);
  const size = between(prng, 1, Math.ceil(members / 2) - 1);
  const one = ring[0] ?? 0;
  const other = ring.at(-1) ?? 0;
  const reader = ring.at(-2) ?? 0;
  const wall = { x1: between(prng, 0, 10) / 10, y1: 0, x2: between(prng, 0, 10) / 10, y2: 1 };
  // The reader keeps running, so that its result is known.
  const faults = [0, 1, 2, 3].flatMap((i) => {
    const member = pick(
      prng,
      ring.filter((each) => each !== reader),
    );
    const all = faultsOf(member, ring.filter((each) => each !== member).slice(0, between(prng, 1, 3)));
    return all[(4 * turn + i) % all.length] ?? [];
  });
  const steps: readonly (readonly [number, Action])[] = [
    [3, call(1, 1, 1, 'uvwxyz')],
    [3.5, { type: 'cut', cause: 'wall:1', links: linksBetween(ring.slice(0, size), ring.slice(size)), wall }],
    [3.6, call(1, 2, one, 'yellow')],
    [3.6, call(2, 3, other, 'purple')],
    ...faults.map((fault) => [4, fault] as const),
    [4, call(3, 4, reader)],
  ];
  const journal = steps.map(([at, action], order) => ({ at: Math.round(at * SECOND), order, action }));
  // On a phone, the labels of the wall and the faults can leave no room for the whole request.
  const clients = {
    [one]: /(put abcdef |abcdef=)yel(low|l?o?…)\s?\S/,
    [other]: /(put abcdef |abcdef=)pur(ple|p?l?…)\s?\S/,
    [reader]: /get abcdef.*(uvwxyz|yellow|purple)/,
  };
  return {
    plan: { scenario: { members, seed: 7 }, journal, nextCall: 5, openAt: between(prng, 42, 60) * 100_000 },
    clients,
    other,
  };
}

for (const [index, { presentation, sizes }] of WINDOWS.entries())
  for (const language of ['en', 'zh'] as const)
    test(`labels are readable in ${language}${presentation ? ', in presentation mode' : ''}`, async ({ page }) => {
      await openPage(page, { language, presentation });
      const prng = createPrng(index, language);
      const withMessages = new Set<number>();
      for (const [turn, members] of (language === 'en' ? [3, 5, 7, 9] : [4, 6, 7, 8]).entries()) {
        const { plan, clients, other } = drawSituation(prng, members, turn + (language === 'en' ? 0 : 4));
        // The two modes take turns, so that together they show every number of members and every kind of fault.
        if (!IS_EXHAUSTIVE && turn % 2 === index) continue;
        await page.evaluate((each) => window.etcdscope?.open(each).pause(), plan);
        await ready(page);
        await inPage(page, async (run) => {
          const isMoving = () => run.frame().flights.some(({ arrivesAt, lostAt }) => (lostAt ?? arrivesAt) > run.live());
          for (const end = run.live() + 2e6; !isMoving() && run.live() < end;) await run.advanceTo(run.live() + 4_000);
        });
        const running = await inPage(page, (run) => run.frame().members.filter(({ health }) => health === 'up').length);
        for (const [width, height] of sizes) {
          await page.setViewportSize({ width, height });
          const report = await inspectRing(page);
          const state = `${members} members at ${width}×${height}`;
          if (report.messages.length > 0) withMessages.add(width);
          expect.soft(report.problems, state).toEqual([]);
          expect.soft(report.smallestFont, state).toBeGreaterThanOrEqual(presentation ? 16 : 12);
          // A phone has no room for the values of many members beside a wall and a list of clients.
          const isCrowded = width < 400 && members > 6;
          const values = Array(isCrowded && report.values.length === 0 ? 0 : running);
          expect
            .soft(report.values, state)
            .toEqual(values.fill(expect.stringMatching(/^(abcdef=)?(uvw…→)?(uvwx(yz|…)|yellow|purple)/)));
          if (isCrowded) continue;
          // Where there is little room, the card of a finished request gives way. The other side's put may have ended before the
          // faults, and then its card has left.
          const isRequired = (member: string) => width > 1300 && members < 8 && Number(member) !== other;
          const shown = Object.entries(clients).filter(([member]) => isRequired(member) || member in report.clients);
          const expected = shown.map(([member, text]) => [member, expect.stringMatching(text)]);
          expect.soft(report.clients, state).toEqual(Object.fromEntries(expected));
          for (const card of report.idleClients)
            expect.soft(card, state).toMatch(/^(client 4paused|client 5cut off|客户端 4已挂起)(\d more clients? not shown)?$/);
        }
      }
      expect(withMessages.size, 'every window has shown labels of messages').toBe(sizes.length);
    });

test('where a wall and the labels of faults leave little room, no card hides a link', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openPage(page, { presentation: true });
  const { plan } = drawSituation(createPrng(1, 'en'), 3, 0);
  // A put at the paused leader keeps its card.
  const put = { at: 4 * SECOND, order: plan.journal.length, action: call(2, 5, 3, 'purple') };
  const crowded = { ...plan, journal: [...plan.journal, put], nextCall: 6, openAt: 4.8 * SECOND };
  await page.evaluate((each) => window.etcdscope?.open(each).pause(), crowded);
  await ready(page);
  const { problems, clients } = await inspectRing(page);
  expect(problems).toEqual([]);
  expect(Object.keys(clients)).toHaveLength(3);
});

test('messages are listed for screen readers, until View turns their labels off for good', async ({ page }) => {
  await openPage(page);
  const plan = {
    scenario: { members: 3, seed: 7 },
    journal: [{ at: 3 * SECOND, order: 0, action: call(1, 1, 1, 'x') }],
    nextCall: 2,
  };
  await page.evaluate((each) => window.etcdscope?.open(each).pause(), { ...plan, openAt: 3 * SECOND });
  await ready(page);
  await inPage(page, async (run) => {
    while (!run.frame().flights.some(({ kind }) => kind === 'append')) await run.advanceTo(run.live() + 2_000);
  });
  const list = page.getByRole('list', { name: 'Messages in flight' });
  await expect(list).toContainText(/n\d to n\d, n\d: AppendEntries \d+ abcdef=x/);
  await chooseMenuItem(page, 'view', 'messageLabels');
  await expect(list).toHaveCount(0);
  expect(await page.evaluate(() => localStorage.getItem('etcdscope.settings'))).toContain('"messageLabels":false');
});

test('a link among nine members on a phone is cut and healed from the menu of a member', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPage(page);
  await page.evaluate(() => window.etcdscope?.open({ scenario: { members: 9, seed: 7 } }).pause());
  await ready(page);
  for (const [name, cut] of [
    ['Cut n7–n3', 'both'],
    ['Heal n7–n3', 'none'],
  ] as const) {
    await page.locator('[data-stage-member="7"]').click();
    await (await memberMenuItem(page, 'Links')).click();
    const item = page.getByRole('menuitem', { name });
    await expect(item).toBeInViewport({ ratio: 1 });
    expect((await item.boundingBox())?.height).toBeGreaterThanOrEqual(24);
    await item.click();
    await advanceBy(page, 1_000);
    await expect(page.locator('[data-link="3-7"]')).toHaveAttribute('data-cut', cut);
  }
  await test.step('the menu and More stay inside a window that has no room beside the member', async () => {
    await page.setViewportSize({ width: 820, height: 664 });
    await page.locator('[data-stage-member="1"]').click();
    await memberMenuItem(page, 'Links');
    await expect(page.getByRole('menu')).toHaveCount(2);
    for (const menu of await page.getByRole('menu').all()) await expect(menu).toBeInViewport({ ratio: 1 });
  });
});

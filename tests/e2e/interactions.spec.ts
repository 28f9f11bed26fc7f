/**
 * Keys, clicks and taps have their usual effect and no other: the space bar, double clicks, menus, stepping, links and the
 * timeline.
 *
 * @covers src/ui/regions/stage
 * @covers src/ui/regions/topbar
 * @covers src/ui/core/pointer/useClickGuard.ts
 * @covers src/ui/components/popups
 */
import { expect, type Locator, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import {
  advanceBy,
  advanceUntil,
  advanceUntilAnswered,
  closeToast,
  inPage,
  openPage,
  pause,
  prompt,
  ready,
  SECOND,
  stageMember,
} from './helpers.ts';
import {
  actionButton,
  endpointButton,
  helpButton,
  memberMenu,
  menuButton,
  panel,
  phoneTab,
  timeline,
  toasts,
} from './navigation.ts';
import { SLOWEST } from './realTime.ts';

/** Opens the page paused, with a leader and no open requests. */
async function openQuiet(page: Page): Promise<void> {
  await openPage(page);
  await advanceUntilAnswered(page);
  await advanceBy(page, SECOND / 2);
}

const isPlaying = (page: Page) => inPage(page, (run) => run.state().playing);
/** The types of the actions that are pending while the run is paused, in order. */
const pendingActions = (page: Page) => inPage(page, (run) => run.state().waiting.map(({ type }) => type));

test('the space bar toggles playback after any click, and presses a button that was focused by keyboard', async ({ page }) => {
  await openQuiet(page);
  const stage = page.locator('[data-region="stage"]');
  const clicked = [
    stageMember(page, 3), // opens its menu
    page.locator('td[data-member="2"]').last(),
    menuButton(page, 'view'), // its menu opens
    page.getByRole('button', { name: 'Collapse the console' }).or(page.getByRole('button', { name: 'Open the console' })),
    timeline(page),
    stage,
  ];
  for (const target of clicked) {
    await inPage(page, (run) => run.backToLive());
    await target.click(target === stage ? { position: { x: 8, y: 8 } } : {}); // a link may cross the stage's centre
    await page.keyboard.press('Space');
    expect(await isPlaying(page), `after a click on ${target}`).toBe(true);
    await page.keyboard.press('Space');
    expect(await isPlaying(page), `again, after ${target}`).toBe(false);
    await ready(page); // the cell opens the inspector, which takes the focus once it has loaded
    await page.keyboard.press('Escape');
  }
  const help = helpButton(page);
  await help.click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Space');
  expect(await isPlaying(page), 'after the help').toBe(true);
  await page.keyboard.press('Space');
  expect(await isPlaying(page), 'after the help, again').toBe(false);
  expect(await pendingActions(page)).toEqual([]);

  await inPage(page, (run) => run.backToLive());
  await menuButton(page, 'view').click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect(page.getByRole('menu', { name: 'View' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await page.keyboard.type('put a b');
  await expect(prompt(page)).toHaveValue('put a b');
  expect(await isPlaying(page)).toBe(false);
});

test('the second click of a double click is ignored if the button has changed', async ({ page }) => {
  await openPage(page);
  const box = await actionButton(page, 'split').boundingBox();
  if (box === null) throw new Error('the button has no box');
  const x = box.x + box.width / 2;
  const y = box.y + box.height / 2;
  const countWalls = async () => {
    await advanceBy(page, 1_000);
    return inPage(page, (run) => run.frame().walls.length);
  };
  await page.mouse.click(x, y);
  expect(await countWalls()).toBe(1);
  await expect(actionButton(page, 'heal')).toBeVisible();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  expect(await countWalls()).toBe(1);
  await page.mouse.click(x, y);
  expect(await countWalls()).toBe(0);
});

/** Advances until a message is in the middle of its link, where a click would otherwise cut the link. */
async function messageHalfWay(page: Page): Promise<{ readonly link: Locator; readonly label: string }> {
  await advanceUntil(page, (run) => run.frame().flights.some(({ sentAt, arrivesAt }) => (sentAt + arrivesAt) / 2 > run.live()), {
    stride: 3_000,
  });
  const { from, to } = await inPage(page, async (run) => {
    const [first] = run
      .frame()
      .flights.map(({ from, to, sentAt, arrivesAt }) => ({ from, to, halfWay: Math.round((sentAt + arrivesAt) / 2) }))
      .filter(({ halfWay }) => halfWay >= run.live())
      .sort((a, b) => a.halfWay - b.halfWay);
    if (first === undefined) throw new Error('no message is in flight');
    await run.advanceTo(first.halfWay);
    return first;
  });
  const link = page.locator(`[data-link="${Math.min(from, to)}-${Math.max(from, to)}"]`);
  return { link, label: `n${from} → n${to}` };
}

test('clicking a message inspects it and does not cut its link', async ({ page }) => {
  await openQuiet(page);
  const { link, label } = await messageHalfWay(page);
  await link.click();
  const inspector = panel(page, 'inspector');
  await expect(inspector).toContainText('Heartbeat');
  expect(await pendingActions(page)).toEqual([]);
  // It stays selected after it has arrived.
  await advanceBy(page, 50_000);
  await expect(inspector.locator('[data-fate="received"]')).toBeVisible();
  await expect(inspector).toContainText(label);
  await page.keyboard.press('Escape');
  await expect(inspector).toHaveCount(0);
  await link.click();
  expect(await pendingActions(page)).toEqual(['cut']);
  await page.keyboard.press('Control+z');
  expect(await pendingActions(page)).toEqual([]);
  // During playback a user cannot avoid the messages, so the click cuts the link.
  const next = await messageHalfWay(page);
  await next.link.hover();
  await page.keyboard.press('Space');
  await next.link.click();
  await expect(next.link).toHaveAttribute('data-cut', 'both');
});

test('menus and links', async ({ page }) => {
  await openQuiet(page);

  await test.step('a link is cut in one direction, then in the other; Undo says that lost messages stay lost', async () => {
    const cut = () =>
      inPage(
        page,
        (run) =>
          run
            .frame()
            .cut.map((isCut, at) => (isCut ? at : -1))
            .filter((at) => at >= 0).length,
      );
    const link = page.locator('[data-link="1-3"]');
    await link.hover();
    await page.locator('[data-more="1-3"]').click();
    await page.getByRole('menuitem', { name: 'Cut only n1 → n3' }).click();
    await advanceBy(page, 1_000);
    await expect(link).toHaveAttribute('data-cut', 'forward');
    await link.hover();
    await page.locator('[data-more="1-3"]').click();
    await page.getByRole('menuitem', { name: 'Cut only n3 → n1' }).click();
    await advanceBy(page, 1_000);
    await expect(link).toHaveAttribute('data-cut', 'backward');
    expect(await cut()).toBe(1);

    const toast = toasts(page).filter({ hasText: 'Undone' });
    await closeToast(page);
    await page.keyboard.press('Control+z');
    await expect(toast).toContainText('Cut n3 → n1. Dropped messages are not recovered.');
    await advanceBy(page, 1_000);
    await expect(link).toHaveAttribute('data-cut', 'forward');
    await page.keyboard.press('Control+z');
    await advanceBy(page, 1_000);
    await expect(link).toHaveAttribute('data-cut', 'none');

    // Undoing a pending action leaves nothing in the journal.
    const done = await inPage(page, (run) => run.journal().length);
    await actionButton(page, 'stopLeader').click();
    expect(await pendingActions(page)).toEqual(['crash']);
    await page.keyboard.press('Control+z');
    expect(await pendingActions(page)).toEqual([]);
    await advanceBy(page, SECOND);
    expect(await inPage(page, (run) => run.journal().length)).toBe(done);
    await page.keyboard.press('Control+z');
    await expect(toasts(page).getByText('Nothing to undo')).toBeVisible();
  });

  await test.step('a click outside an open menu only closes it, and so does Esc', async () => {
    const menus = page.getByRole('menu');
    const openings: readonly (() => Promise<void>)[] = [
      () => menuButton(page, 'view').click(),
      () => endpointButton(page).click(),
      () => stageMember(page, 3).click(),
      () => page.locator('[data-link="1-2"]').click({ button: 'right' }),
    ];
    const outside = [actionButton(page, 'stopLeader'), page.locator('[data-link="2-5"]'), stageMember(page, 1), prompt(page)];
    for (const [i, open] of openings.entries()) {
      await open();
      await expect(menus).toHaveCount(1);
      const { x, y, width, height } = (await outside[i]?.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
      await page.mouse.click(x + width / 2, y + height / 2);
      await expect(menus).toHaveCount(0);
      expect(await pendingActions(page)).toEqual([]);
      await expect(prompt(page)).not.toBeFocused();
      await open();
      await expect(menus).toHaveCount(1);
      await page.keyboard.press('/');
      await page.keyboard.press('Escape');
      await expect(menus).toHaveCount(0);
      await expect(prompt(page), 'a menu suppresses the shortcuts').not.toBeFocused();
    }
    // The next click works as usual.
    await actionButton(page, 'stopLeader').click();
    expect(await pendingActions(page)).toEqual(['crash']);
  });
});

test('moving through time', async ({ page }) => {
  await openQuiet(page);

  await test.step('clicking a timeline marker or its label seeks to just before the event, and Replay shows it again', async () => {
    const put = await inPage(page, (run) => run.timeline().events.findLast(({ kind }) => kind === 'call')?.time ?? 0);
    const slider = timeline(page);
    const box = await slider.boundingBox();
    if (box === null) throw new Error('there is no timeline');
    const playhead = () => inPage(page, (run) => run.playhead());
    // The latest marker: first its line across the strip of terms, then its label.
    for (const y of [box.height - 3, 10]) {
      await page.keyboard.press('l');
      let x = box.x + box.width;
      while ((await slider.getAttribute('data-over')) !== 'mark' || x > box.x + box.width - 30) {
        x -= 3;
        if (x < box.x) throw new Error('there is no mark');
        await page.mouse.move(x, box.y + y);
      }
      await page.mouse.click(x, box.y + y);
      expect(await playhead()).toBe(put - 1);
      await page.mouse.move(0, 0);
      await page.mouse.move(box.x + box.width - 5, box.y + y);
    }
    expect(await inPage(page, (run) => run.frame().calls.some(({ state }) => state === 'open'))).toBe(false);
    await inPage(page, (run, speed) => run.setSpeed(speed), SLOWEST); // the replay must not reach the live edge
    await page.getByRole('button', { name: 'Replay' }).click();
    await expect.poll(playhead).toBeGreaterThan(put);
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    expect(await inPage(page, (run) => run.state().atLive)).toBe(false);
    await page.keyboard.press('Escape');
    expect(await inPage(page, (run) => run.state().atLive)).toBe(true);
  });

  await test.step('steps stop at writes and, in an idle cluster, at heartbeats; a paused run is not shown as running', async () => {
    await pause(page);
    const live = page.locator('[data-live] [data-runs]');
    await expect(live).toHaveAttribute('data-runs', 'false');
    const quiet = await inPage(page, (run) => run.live());
    for (let beats = 1; beats <= 3; beats++) {
      await page.keyboard.press('ArrowRight');
      await inPage(page, (run) => run.whenIdle());
      const { at, sent } = await inPage(page, (run) => ({
        at: run.live(),
        sent: run.frame().flights.filter(({ kind, sentAt }) => kind === 'heartbeat' && sentAt === run.live() - 1).length,
      }));
      expect(sent).toBeGreaterThan(0);
      expect(at - quiet).toBeLessThanOrEqual(beats * 100_000);
      // The next step shows the heartbeats received.
      await page.keyboard.press('ArrowRight');
      await inPage(page, (run) => run.whenIdle());
      expect(await inPage(page, (run) => run.frame().flights.filter(({ kind }) => kind === 'heartbeat').length)).toBe(0);
      expect((await inPage(page, (run) => run.live())) - at).toBeLessThan(20_000);
    }

    // Step back to the start of the last example put.
    const callTime = await inPage(page, (run) => run.timeline().events.findLast(({ kind }) => kind === 'call')?.time ?? 0);
    const playhead = () => inPage(page, (run) => run.playhead());
    while ((await playhead()) > callTime) {
      await page.keyboard.press('ArrowLeft');
      await inPage(page, (run) => run.whenIdle());
    }
    expect(await playhead()).toBe(callTime);
    expect(await inPage(page, (run) => run.frame().calls.at(-1)?.state)).toBe('open');
    await page.keyboard.press('l');
    await page.keyboard.press('Space');
    await expect(live).toHaveAttribute('data-runs', 'true');
  });
});

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a tap inspects a message, a tap outside a menu only closes it, and a link is cut one way', async ({ page }) => {
    await openQuiet(page);
    const middleOf = (link: Locator) =>
      link.evaluate((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return { x: x + width / 2, y: y + height / 2 };
      });
    const tap = async (link: Locator) => {
      const { x, y } = await middleOf(link);
      await page.touchscreen.tap(x, y);
    };
    const { link, label } = await messageHalfWay(page);
    await tap(link);
    await expect(panel(page, 'inspector')).toContainText(label);
    expect(await pendingActions(page)).toEqual([]);
    await phoneTab(page, 'Cluster').tap();

    await advanceBy(page, 50_000);
    await stageMember(page, 1).getByText('n1', { exact: true }).tap();
    const menu = memberMenu(page, 1);
    await expect(menu).toBeVisible();
    await tap(actionButton(page, 'stopLeader'));
    await expect(menu).toHaveCount(0);
    expect(await pendingActions(page)).toEqual([]);

    // The lowest link is horizontal. A tap beside it only shows its scissors.
    const lowest = await middleOf(page.locator('[data-link="3-4"]'));
    await page.touchscreen.tap(lowest.x, lowest.y + 18);
    await expect(page.locator('[data-offer="3-4"]')).toBeVisible();
    expect(await pendingActions(page)).toEqual([]);

    await tap(link);
    expect(await pendingActions(page)).toEqual(['cut']);
    await page.locator('[data-more]').tap();
    await page.getByRole('menuitem', { name: 'Cut only' }).first().tap();
    await advanceBy(page, 1_000);
    await expect(link).toHaveAttribute('data-cut', 'forward');
  });
});

test('Put a key goes to a member that can answer, and the console shows which', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (run) => void run.act({ type: 'crash', member: 1 }));
  await advanceUntil(page, (run) => {
    const [first, ...others] = run.frame().members;
    return first?.health === 'stopped' && others.some((member) => member.role === 'leader');
  });
  const leader = await inPage(page, (run) => run.frame().members.find((member) => member.role === 'leader')?.name);
  await actionButton(page, 'put').click();
  await advanceUntilAnswered(page, SECOND);
  await prompt(page).focus();
  const log = page.getByRole('log');
  await expect(log).toContainText(`n1 $ --endpoints=${leader}:2379 put color `);
  await expect(log).toContainText('OK');
});

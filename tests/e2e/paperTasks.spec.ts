/**
 * Six tasks that Raft courses set, on the paper's cluster. Each kind of fault, and every put, is made by pointer. Repeated
 * crashes, starts and timeouts are made by script.
 *
 * @covers src/ui/regions/stage/menus
 * @covers src/ui/features/clusterKind
 */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { guideText, labelsAndCommands } from './guideText.ts';
import { changeList, headline, largeLine } from './headline.ts';
import {
  advanceBy,
  advanceUntil,
  allAgree,
  inPage,
  leaderOf,
  logCell,
  openUnseeded,
  prompt,
  ready,
  SECOND,
  whileFastForwarding,
} from './helpers.ts';
import { actionButton, chooseInMemberMenu, chooseMenuItem, playButton } from './navigation.ts';

const MEMBERS = [1, 2, 3, 4, 5];
/** Enough for an election or a heartbeat, and far less than an election timeout. */
const MOMENT = 0.15 * SECOND;

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(({ page }) => openUnseeded(page, './?preset=paper&seed=1'));

/** As {@link chooseInMemberMenu}, and lets the action take effect. */
async function perform(page: Page, member: number, ...items: readonly [string, ...string[]]): Promise<void> {
  await chooseInMemberMenu(page, member, ...items);
  await advanceBy(page, MOMENT);
}

/** Does what an item of a member's menu does. Other steps of this file click these items. */
async function act(page: Page, type: 'crash' | 'restart' | 'electionTimeout', member: number): Promise<void> {
  await inPage(page, (run, action) => run.act(action), type === 'electionTimeout' ? { type, members: [member] } : { type, member });
}

/** @returns the members in the order of the ring, beginning with the leader */
async function electFirstLeader(page: Page): Promise<readonly [number, number, number, number, number]> {
  await advanceUntil(page, (run) => run.frame().members.every(({ commitIndex }) => commitIndex === 1));
  const { leader } = await leaderOf(page);
  const after = (places: number) => ((leader - 1 + places) % 5) + 1;
  return [leader, after(1), after(2), after(3), after(4)];
}

const leaders = (page: Page) =>
  inPage(page, (run) =>
    run.frame().members.flatMap(({ health, role, ordinal }) => (health === 'up' && role === 'leader' ? [ordinal] : [])),
  );
const highestTerm = (page: Page) => inPage(page, (run) => Math.max(...run.frame().members.map(({ term }) => term)));
const commitIndex = (page: Page) => inPage(page, (run) => run.frame().highestCommitIndex);
const untilCommitted = (page: Page, arg: number) =>
  advanceUntil(page, (run, index) => run.frame().highestCommitIndex >= index, { arg });

/** @param logs the terms that the log shows for each of these members, such as `1 2 / 1` */
async function expectLogs(page: Page, members: readonly number[], logs: string): Promise<void> {
  const termsOf = (member: number) =>
    page
      .locator(`td[data-member="${member}"][data-index][data-term]`)
      .evaluateAll((cells) => cells.map((cell) => cell.getAttribute('data-term')).join(' '));
  await expect.poll(async () => (await Promise.all(members.map(termsOf))).join(' / ')).toBe(logs);
}

test('the first election starts from empty logs, and is won in term 1; the guide’s examples work', async ({ page }) => {
  expect(await inPage(page, (run) => run.frame().members.every(({ term, log }) => term === 0 && log.end === 1))).toBe(true);
  await playButton(page).click();
  await electFirstLeader(page);
  await expectLogs(page, MEMBERS, '1 / 1 / 1 / 1 / 1');

  await test.step('the guide’s settings and command line make n2 catch up by a snapshot', async () => {
    const next = labelsAndCommands(guideText('paper', 'InstallSnapshot'));
    await chooseMenuItem(page, 'cluster', 'clusterSettings');
    await expect(page.getByRole('dialog')).toContainText(next().replace(/.* → |…/g, ''));
    for (const label of [next(), next()]) await page.getByLabel(label).fill('1');
    await page.getByRole('button', { name: next() }).click();
    await ready(page);
    await prompt(page).fill(next());
    await prompt(page).press('Enter');
    await playButton(page).click();
    await whileFastForwarding(page, () => expect(changeList(page)).toContainText('n2 caught up, by a snapshot.'));
  });

  await test.step('the lecture’s example at the blackboard goes as the guide says', () => playBlackboardExample(page));
});

async function playBlackboardExample(page: Page): Promise<void> {
  const next = labelsAndCommands(guideText('lectures', 'An example at the blackboard\n'));
  const editor = page.getByRole('dialog', { name: next().replace('Teach → ', '') });
  await chooseMenuItem(page, 'teach', 'logEditor');
  await editor.getByRole('checkbox', { name: next() }).check();
  await editor.getByRole('textbox', { name: next() }).fill(next());
  const reveal = next();
  for (const verdict of ['n1 can win', 'n2 can win', 'n3 cannot win']) {
    await editor.getByRole('button', { name: `${verdict.slice(0, 2)}: can it win? ${reveal}` }).click();
    await expect(editor).toContainText(verdict);
  }
  await editor.getByRole('button', { name: next() }).click();
  await ready(page);
  for (const [member, decisions] of [
    [3, ['n1 and n2 refuse n3', 'n3 gives up']],
    [1, ['n1 wins term 5', 'n3 replaces its conflicting entries 3 to 5', 'n1 commits entry 5']],
  ] as const) {
    await chooseInMemberMenu(page, member, next());
    expect([next(), next()]).toEqual(['Next step', '→']);
    for (const decision of decisions) await stepUntil(page, decision);
  }
  await expectLogs(page, [1, 2, 3], Array(3).fill(next()).join(' / '));
}

test('an entry whose AppendEntries were dropped is overwritten after its leader restarts', async ({ page }) => {
  const ring = await electFirstLeader(page);
  const [leader] = ring;
  await chooseInMemberMenu(page, leader, 'Links', 'Drop its AppendEntries');
  await perform(page, leader, 'Put a key here');
  await chooseInMemberMenu(page, leader, 'Crash');
  await untilCommitted(page, 2);
  await expectLogs(page, ring, '1 1 / 1 2 / 1 2 / 1 2 / 1 2');
  await perform(page, leader, 'Start');
  await advanceUntil(page, allAgree);
  await expectLogs(page, [leader], '1 2');
});

test('terms rise without a leader while three of five are down, and one is elected when a third runs', async ({ page }) => {
  const [leader, second, third] = await electFirstLeader(page);
  for (const member of [leader, second, third]) await act(page, 'crash', member);
  await advanceBy(page, 7 * SECOND);
  expect(await highestTerm(page)).toBeGreaterThan(3);
  expect(await leaders(page)).toEqual([]);
  await chooseInMemberMenu(page, third, 'Start');
  await untilCommitted(page, 2);
  expect(await leaders(page)).toHaveLength(1);
});

test('a partition has two leaders while it stands, and each takes a put of its own value', async ({ page }) => {
  const [stale, follower] = await electFirstLeader(page);
  await actionButton(page, 'split').click();
  await untilCommitted(page, 2);
  const { leader } = await leaderOf(page);
  // Both puts are made at the same paused moment.
  await chooseInMemberMenu(page, stale, 'Put a key here');
  await perform(page, leader, 'Put a key here');
  await expect(logCell(page, follower, 2)).toContainText('green');
  await expect(logCell(page, leader, 3)).toContainText('blue');
  await advanceBy(page, 6 * SECOND);
  expect(await leaders(page)).toEqual([stale, leader].sort());
  await actionButton(page, 'heal').click();
  await advanceUntil(page, allAgree);
  expect(await leaders(page)).toEqual([leader]);
  await expectLogs(page, [stale, follower], '1 2 2 / 1 2 2');
});

test('a leader that sends but receives nothing prevents elections, and commits nothing', async ({ page }) => {
  const [leader] = await electFirstLeader(page);
  await chooseInMemberMenu(page, leader, 'Links', 'Cut all incoming');
  await chooseInMemberMenu(page, leader, 'Put a key here');
  await advanceBy(page, 6 * SECOND);
  await expectLogs(page, MEMBERS, '1 1 / 1 1 / 1 1 / 1 1 / 1 1');
  expect([await leaders(page), await highestTerm(page), await commitIndex(page)]).toEqual([[leader], 1, 1]);
  await chooseInMemberMenu(page, leader, 'Links', 'Heal all incoming');
  await untilCommitted(page, 2);
});

/** Plays Figure 8 up to (c), with the leaders' no-ops as its entries. @returns the paper's S1 to S5 */
async function playFigure8(page: Page): ReturnType<typeof electFirstLeader> {
  await chooseMenuItem(page, 'cluster', 'clusterSettings');
  await page.getByLabel('One entry per AppendEntries').check();
  await page.getByRole('button', { name: 'Start new cluster' }).click();
  await ready(page);
  const [s5, s1, s2, s3, s4] = await electFirstLeader(page);
  const servers = [s1, s2, s3, s4, s5] as const;

  await test.step('(a) S1 leads term 2, and replicates its entry to S2', async () => {
    await chooseInMemberMenu(page, s1, 'Links', 'Drop its AppendEntries');
    await perform(page, s1, 'Trigger election timeout');
    await actionButton(page, 'split').click();
    await perform(page, s1, 'Links', 'Stop dropping');
    await expectLogs(page, servers, '1 2 / 1 2 / 1 / 1 / 1');
  });
  await test.step('(b) S5 leads term 3, and replicates nothing', async () => {
    await act(page, 'crash', s1);
    await actionButton(page, 'heal').click();
    await chooseInMemberMenu(page, s5, 'Links', 'Drop its AppendEntries');
    await perform(page, s5, 'Trigger election timeout');
    await expectLogs(page, servers, '1 2 / 1 2 / 1 / 1 / 1 3');
  });
  await test.step('(c) S1 leads term 4, and its old entry reaches a majority without being committed', async () => {
    await act(page, 'crash', s5);
    await chooseInMemberMenu(page, s1, 'Links', `Cut n${s1}–n${s4}`);
    await restartAndCampaign(page, s1);
    const hasEntry = () => inPage(page, (run, member) => run.frame().members[member - 1]?.log.end !== 2, s3);
    while (!(await hasEntry())) await nextStep(page);
    await expectLogs(page, servers, '1 2 4 / 1 2 4 / 1 2 / 1 / 1 3');
    expect(await commitIndex(page)).toBe(1);
  });
  return servers;
}

async function nextStep(page: Page): Promise<void> {
  const time = () => inPage(page, (run) => run.frame().time);
  const before = await time();
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect.poll(time).toBeGreaterThan(before);
  await ready(page);
}

/** Presses Next step until the large line begins with these words. */
async function stepUntil(page: Page, words: string): Promise<void> {
  const decision = headline(page).and(page.locator('[data-step]')).locator('h2');
  for (let count = 0; count < 10; count++) {
    const before = await largeLine(page).innerText();
    await nextStep(page);
    await expect(decision).not.toHaveText(before);
    if ((await decision.innerText()).startsWith(words)) return;
  }
  throw new Error(`no step says: ${words}`);
}

/** The first timeout only reaches the term in which a majority has already voted. */
async function restartAndCampaign(page: Page, member: number): Promise<void> {
  await act(page, 'restart', member);
  await advanceBy(page, MOMENT);
  await act(page, 'electionTimeout', member);
  await advanceBy(page, MOMENT);
  await act(page, 'electionTimeout', member);
}

async function crashS1AndRestartS5(page: Page, s1: number, s5: number): Promise<void> {
  await act(page, 'crash', s1);
  await chooseInMemberMenu(page, s5, 'Links', 'Stop dropping');
  await restartAndCampaign(page, s5);
  await advanceUntil(page, allAgree);
}

test('Figure 8, with both endings', async ({ page }) => {
  const [s1, s2, s3, s4, s5] = await playFigure8(page);
  const beforeEnding = await inPage(page, (run) => ({ scenario: run.scenario, journal: run.journal(), openAt: run.live() }));

  await test.step('(d) an entry on a majority is overwritten', async () => {
    await crashS1AndRestartS5(page, s1, s5);
    await expectLogs(page, [s2, s3, s4, s5], '1 3 5 / 1 3 5 / 1 3 5 / 1 3 5');
  });

  await test.step('(e) the entry is committed through a later one, and S5 cannot win', async () => {
    await page.evaluate((plan) => window.etcdscope?.open(plan).pause(), beforeEnding);
    await ready(page);
    await untilCommitted(page, 3);
    await crashS1AndRestartS5(page, s1, s5);
    const { leader, term } = await leaderOf(page);
    expect(leader).not.toBe(s5);
    await expectLogs(page, [s5], `1 2 4 ${term}`);
  });
});

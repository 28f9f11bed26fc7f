/**
 * A run is determined by scenario, seed and journal: the page with its workers and single-threaded Node reach the same trace and
 * the same member states, also with actions during playback and with a member that throws.
 *
 * @covers src/workers
 * @covers src/ui/regions/faults/chaos
 */
import { expect, type Page } from '@playwright/test';
import type { Bytes, Id64 } from '../../src/base/index.ts';
import { CHAOS_KINDS, drawChaos, type JournalEntry, type Scenario, type SchedulingMode } from '../../src/sim/index.ts';
import { expectMemberWorkers, MEMBER_WORKERS, test } from './fixtures.ts';
import { advanceBy, advanceUntil, inPage, memberState, openPage, SECOND } from './helpers.ts';
import { actionButton } from './navigation.ts';
import { randomJournal, unevenScenario } from './randomJournal.ts';
import { replayInNode } from './replayInNode.ts';

/** Long enough for two crashes, two isolations and two one-way cuts. */
const DURATION = 24 * SECOND;

interface LiveState {
  readonly at: number;
  readonly hash: string;
  readonly digests: readonly string[];
  readonly plan: { readonly scenario: Scenario; readonly journal: readonly JournalEntry[] };
  readonly replayCheck: string;
}

function readLiveState(page: Page): Promise<LiveState> {
  return inPage(page, async (run) => {
    await run.verifyReplay();
    const at = run.live();
    const hash = run.traceHash();
    const digests = await run.digests();
    return { at, hash, digests, plan: { scenario: run.scenario, journal: run.journal() }, replayCheck: run.state().replayCheck };
  });
}

async function openPlan(
  page: Page,
  plan: { scenario: Partial<Scenario>; journal: readonly JournalEntry[]; openAt: number; pacing: SchedulingMode },
) {
  await page.evaluate((plan) => window.etcdscope?.open(plan).pause(), plan);
  await page.waitForFunction(() => window.etcdscope?.run().state().phase !== 'starting', undefined, { timeout: 60_000 });
  await inPage(page, (run) => run.whenIdle());
}

test('cuts, crashes, uneven links and requests give the same result with every driver', MEMBER_WORKERS, async ({ page }) => {
  const scenario = unevenScenario(11);
  const journal = randomJournal(11, DURATION);
  const kinds = new Map<string, number>();
  for (const { action } of journal) kinds.set(action.type, (kinds.get(action.type) ?? 0) + 1);
  expect(kinds.get('call')).toBeGreaterThan(200);
  expect(kinds.get('crash')).toBe(2);
  expect(kinds.get('cut')).toBe(4);

  await openPage(page);
  // Between workers, pacing one by one costs a round trip for each event, so the page does it for the first faults only.
  for (const [pacing, inNode, until] of [
    ['oneByOne', 'horizons', 8 * SECOND],
    ['horizons', 'oneByOne', DURATION],
  ] as const) {
    const played = journal.filter(({ at }) => at < until);
    // Up to `openAt` the members run inline, so the run opens before its first action.
    await openPlan(page, { scenario, journal: played, openAt: SECOND, pacing });
    await expectMemberWorkers(page, 5);
    await inPage(page, (run, end) => run.advanceTo(end), until);
    const { at, plan, replayCheck, hash, digests } = await readLiveState(page);
    expect({ at, journal: plan.journal, replayCheck }).toEqual({ at: until, journal: played, replayCheck: 'same' });
    expect(replayInNode(plan, until, inNode)).toEqual({ hash, digests });
  }
  const terms = await inPage(page, (run) => run.frame().members.map((member) => member.term));
  expect(Math.max(...terms)).toBeGreaterThan(2);
});

test('chaos injects the faults of its seed, and the workers agree with Node on every kind', MEMBER_WORKERS, async ({ page }) => {
  const seed = 4330;
  const duration = 18;
  await openPage(page);
  await advanceBy(page, 1_000);
  await expectMemberWorkers(page, 5);
  const start = await inPage(page, (run) => run.live());
  const popup = page.locator('[data-popup="faults"]');
  await actionButton(page, 'faults').click();
  await popup.getByLabel('Seed').fill(`${seed}`);
  await popup.getByLabel('Duration').fill(`${duration}`);
  await popup.getByRole('button', { name: 'Start chaos' }).click();
  const end = start + duration * SECOND;
  const { actions, kinds } = drawChaos({ seed, members: [1, 2, 3, 4, 5], clients: [1], kinds: CHAOS_KINDS, start, end });
  expect(new Set(kinds).size).toBe(CHAOS_KINDS.length);
  const last = actions.findLast(({ action }) => action.type === 'cut') ?? { at: 0 };
  await page.evaluate((until) => window.etcdscope?.run().advanceTo(until), last.at + 1);

  await actionButton(page, 'faults').click();
  await popup.getByRole('button', { name: 'Stop chaos' }).click();
  await popup.getByRole('button', { name: 'Heal all faults' }).click();
  await advanceBy(page, 2 * SECOND);
  await expect(actionButton(page, 'faults')).toHaveText('Faults');
  const { at, plan, replayCheck, hash, digests } = await readLiveState(page);
  const injected = plan.journal.filter((entry) => entry.at <= last.at && entry.action.type !== 'call');
  expect(injected.length).toBeGreaterThan(2 * CHAOS_KINDS.length);
  expect(actions).toEqual(expect.arrayContaining(injected.map((entry) => ({ at: entry.at, action: entry.action }))));
  expect(replayCheck).toBe('same');
  expect(replayInNode(plan, at)).toEqual({ hash, digests });
});

test('actions during playback replay identically from the journal', MEMBER_WORKERS, async ({ page }) => {
  await openPage(page);
  await advanceBy(page, 1_000);
  await expectMemberWorkers(page, 5);
  // The actions do not wait for the run, so each arrives in the middle of other work.
  await inPage(page, async (run) => {
    run.play();
    run.setSpeed(1);
    const acting = (async () => {
      let shown = run.live();
      for (let act = 0; act < 60; act++) {
        await new Promise((resolve) => setTimeout(resolve, 5));
        const member = 1 + (act % 5);
        if (act % 12 === 3) run.act({ type: 'crash', member });
        else if (act % 12 === 9) for (const stopped of [1, 2, 3, 4, 5]) run.act({ type: 'restart', member: stopped });
        else if (act % 12 === 4) run.act({ type: 'timeoutFirst', member });
        else if (act % 7 === 2) run.act({ type: 'cut', cause: 'hand', links: [[member, 1 + (member % 5)]] });
        else if (act % 7 === 5)
          run.act({
            type: 'heal',
            cause: 'all',
            links: [
              [1, 2],
              [2, 3],
              [3, 4],
              [4, 5],
              [5, 1],
            ],
          });
        else
          run.act({
            type: 'call',
            client: 7,
            call: 5_000 + act,
            endpoints: [member],
            request: {
              type: 'put',
              key: 'color' as Bytes,
              value: `${act}` as Bytes,
              lease: '0000000000000000' as Id64,
              prevKv: false,
              ignoreValue: false,
              ignoreLease: false,
            },
            timeout: 5_000_000,
            requireLeader: false,
            text: '',
          });
        if (run.live() < shown) throw new Error('time went back');
        shown = run.live();
      }
    })();
    await acting;
    run.pause();
    await run.whenIdle();
    await run.advanceTo(run.live() + 3_000_000);
  });
  const live = await readLiveState(page);
  expect(live.plan.journal.length).toBeGreaterThan(60);
  expect(live.digests.filter((digest) => digest !== '').length).toBeGreaterThan(2);
  expect(replayInNode(live.plan, live.at)).toEqual({ hash: live.hash, digests: live.digests });
  expect(live.replayCheck).toBe('same');
});

test('a member that throws stops alone, and the page reports it and continues', MEMBER_WORKERS, async ({ page }) => {
  await openPage(page);
  await advanceBy(page, 200_000);
  await expectMemberWorkers(page, 5);
  // No console sends a null lease; it stands in for a bug in the engine.
  await inPage(page, (run) =>
    run.act({
      type: 'call',
      client: 9,
      call: 1_000,
      endpoints: [3],
      request: {
        type: 'put',
        key: 'color',
        value: 'none',
        lease: null,
        prevKv: false,
        ignoreValue: false,
        ignoreLease: false,
      } as never,
      timeout: 5_000_000,
      requireLeader: false,
      text: 'a broken put',
    }),
  );
  await advanceUntil(page, (run) => run.state().thrown.length > 0);
  await expect(memberState(page, 3)).toHaveAttribute('data-health', 'threw');
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('n3 stopped with an internal error');
  await alert.locator('summary').click();
  await expect(alert.locator('pre')).toContainText('at ');
  await expectMemberWorkers(page, 4);
  expect(await inPage(page, (run) => run.state().phase)).toBe('ready');

  // The others keep committing, and the member restarts from its disk.
  await actionButton(page, 'put').click();
  await advanceUntil(page, (run) => {
    const up = run.frame().members.filter((member) => member.health === 'up');
    return up.length === 4 && run.frame().calls.some((call) => call.state === 'ok' && call.key === 'color' && call.id !== 3);
  });
  await actionButton(page, 'start').click();
  await advanceUntil(page, (run) => {
    const { members, highestCommitIndex } = run.frame();
    return members.every((member) => member.health === 'up' && member.appliedIndex === highestCommitIndex);
  });
  await expectMemberWorkers(page, 5);

  const live = await readLiveState(page);
  expect(replayInNode(live.plan, live.at)).toEqual({ hash: live.hash, digests: live.digests });
  expect(replayInNode(live.plan, live.at, 'oneByOne')).toEqual({ hash: live.hash, digests: live.digests });
  expect(live.replayCheck).toBe('same');
});

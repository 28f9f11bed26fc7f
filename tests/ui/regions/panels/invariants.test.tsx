// @vitest-environment happy-dom
/**
 * Violations on the page, over the lab's prepared runs: the stop, the panel, the restored run, and the headline.
 *
 * @module-tag long
 */
import { act } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ENGLISH, formatHeadline, formatViolation, loadMessages } from '../../../../src/i18n/index.ts';
import { loadLabRun } from '../../../../src/lessons/index.ts';
import { SECOND, UNSAFE_SWITCHES, type UnsafeSwitch, withSwitches } from '../../../../src/sim/index.ts';
import { ViolationAlert } from '../../../../src/ui/app/ViolationAlert.tsx';
import { AppProvider, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { restoredOutcome } from '../../../../src/ui/features/compare/restoredOutcome.ts';
import { InvariantIndicator } from '../../../../src/ui/regions/panels/InvariantIndicator.tsx';
import { InvariantsPanel } from '../../../../src/ui/regions/panels/invariants/InvariantsPanel.tsx';
import { explain, firstViolations, nowOf, violationTimes } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { crash, isolate, journalOf, restart, type Script, scenarioWith, send, write } from '../../../sim/checkers/monitoredRun.ts';
import { get } from '../../../sim/support.ts';
import { listenToAnnouncer } from '../../announcements.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { createTestRoot } from '../../testRoot.ts';

/** Opens a prepared run, by default at its end, and waits for the monitor. */
async function open(name: UnsafeSwitch, { openAt = 0, isRestored = false } = {}): Promise<Run> {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const run = openInlineRun(isRestored ? withSwitches(scenario, []) : scenario, journal, openAt || end);
  onTestFinished(run.dispose);
  await run.verifyReplay();
  return run;
}

async function render(run: Run) {
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  const shown = (selector: string) =>
    vi.waitUntil(() => act(async () => page.querySelector<HTMLElement>(selector)), WAIT_TIMEOUT_MS);
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <InvariantIndicator />
        <ViolationAlert />
        <InvariantsPanel />
      </AppProvider>,
    ),
  );
  return { app, page, shown };
}

/** Plays at the highest speed until playback stops, or reaches live. */
function playUntilStopped(run: Run): void {
  run.setSpeed(10);
  run.play();
  for (let nowMs = 0; run.state().playing && !run.state().atLive; nowMs += 100) run.passTime(nowMs);
}

it('stops once at each violation in the past, and not at those before the run opened', async () => {
  const run = await open('count-only-own-vote');
  const times = [...new Set(violationTimes(run.state().violations))];
  expect([run.state().stoppedAt, run.state().atLive]).toEqual([undefined, true]);
  expect(times.length).toBeGreaterThan(1);
  run.seek(0);
  for (const time of times) {
    playUntilStopped(run);
    expect(run.state()).toMatchObject({ playing: false, stoppedAt: time });
    expect(run.playhead()).toBe(time);
  }
  run.seek(0);
  playUntilStopped(run);
  expect(run.state()).toMatchObject({ playing: true, atLive: true });
});

it('returns to a violation that is reported late, shows its facts, and links them to the inspector', async () => {
  const announcements = listenToAnnouncer();
  const run = await open('count-only-own-vote', { openAt: 1 });
  const { app, page, shown } = await render(run);
  await shown('[data-invariant]');
  expect(page.querySelectorAll('[data-holds="true"]')).toHaveLength(10);
  expect(page.querySelector('[data-invariants="hold"]')?.textContent).toBe('Invariants');

  await act(async () => {
    await run.advanceTo((await loadLabRun('count-only-own-vote')).run.end);
    await run.verifyReplay();
  });
  const [violation] = run.state().violations;
  expect(run.playhead()).toBe(violation?.time);
  expect(app.arrangement.getState().panels).toEqual(['invariants']);
  await expect.poll(() => announcements).toEqual(['Paused at a violation of Election Safety.']);
  const view = await shown('[data-violation="electionSafety"]');
  expect(view.textContent).toMatch(/n\d became leader of term (\d).*but.*n\d became leader of term \1.*votes of a majority/);
  await shown('[data-invariant="electionSafety"][data-holds="false"]');
  await act(async () => view.querySelector<HTMLElement>('[data-fact] button')?.click());
  expect(app.selection.getState().selected).toEqual({ type: 'event', ref: violation?.facts?.[0].event });
});

it.each([
  [2.9, 'hold', 'All invariants hold.', 10],
  [3.9, 'undecided', 'except:1 check of Linearizability undecided', 9],
  [5, 'excused', '1 acknowledged write lost to --force-new-cluster on n3', 8],
])('at %f s beside a forced cluster, the shield says %s', async (seconds, state, text, ticks) => {
  const script: Script = [
    [2, crash(3), restart(3)],
    [2.5, isolate(3), crash(3), { type: 'forceNewCluster', member: 3 }],
    [3, send(1, get('x'))],
    [4, write(1, 'x', '1')],
  ];
  const run = openInlineRun(scenarioWith(), journalOf(script), 5 * SECOND);
  onTestFinished(run.dispose);
  await run.verifyReplay();
  run.seek(seconds * SECOND);
  const { page, shown } = await render(run);
  await shown('[data-invariant]');
  expect(page.querySelector('[data-invariants]')?.getAttribute('data-invariants')).toBe(state);
  expect(page.textContent).toContain(text);
  expect(page.querySelectorAll('[data-holds="true"]')).toHaveLength(ticks);
});

it('says what a stale read returns with the rule restored', async () => {
  const [first] = firstViolations((await open('local-read')).state().violations);
  const outcome = first && (await restoredOutcome(await open('local-read', { isRestored: true }), first.violation));
  expect(outcome).toMatchObject([
    { type: 'call', status: 'ok' },
    { type: 'call', status: expect.not.stringMatching('ok') },
  ]);
});

it.each(UNSAFE_SWITCHES)('%s: the sentences are complete, and the headline does not call a lost commit final', async (name) => {
  const run = await open(name);
  for (const { violation, invariant } of firstViolations(run.state().violations)) {
    run.seek(violation.time);
    const explanation = explain(run.frame());
    for (const messages of [ENGLISH, await loadMessages('zh')]) {
      const { title, fact, consequence } = formatViolation(messages, String);
      const sentences = [title(violation), ...(violation.facts ?? []).map(fact), consequence(violation, invariant)];
      expect(new Set(sentences).size).toBe(4);
      expect([...sentences, formatHeadline(messages, explanation).statement].join()).not.toMatch(/undefined|NaN|n0/);
    }
    if (violation.rule === 'electionSafety' || violation.rule === 'leaderCompleteness')
      for (const shown of [explanation, nowOf(run.frame())]) expect(shown).toMatchObject({ leaderStatus: { type: 'breach' } });
  }
});

it('quotes no invented command of a given log', async () => {
  const { page, shown } = await render(await open('commit-old-term-entries'));
  expect((await shown('[data-fact="committed"]')).textContent).toContain('entry of term 2');
  expect(page.textContent).not.toContain('put i');
});

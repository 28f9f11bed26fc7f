// @vitest-environment happy-dom
/** The headline's lines at a client's result, and at a step that changes only the time. */
import { act } from 'react';
import { expect, it } from 'vitest';
import { ENGLISH, formatHeadline } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { type HeadlineStatus, useStatus } from '../../../../src/ui/regions/headline/useStatus.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { openInlineRun } from '../../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

/** Returns the headline at the end of each call. */
async function statusesAtResults(...lines: readonly string[]): Promise<HeadlineStatus[]> {
  const { run, statusNow } = await openAtStart(lines);
  const statuses: HeadlineStatus[] = [];
  while (!run.state().atLive) {
    await act(() => run.goToStep('next'));
    const subject = run.state().step?.subject;
    const status = statusNow();
    if (status && subject?.type === 'event' && subject.reason.type === 'callEnded') statuses.push(status);
  }
  return statuses;
}

/** Runs the command lines, and rewinds to before them. */
async function openAtStart(lines: readonly string[]) {
  const app = createInlineApp(false);
  const run = openInlineRun({ ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [19], 3: [19] } }, [], 2 * SECOND);
  replaceRun(app, { run, activity: { type: 'free' } });
  const consoles = consolesOf(app).getState();
  for (const line of lines) {
    consoles.submit(consoles.activateIdle(), line);
    await pass(app, 0.3);
  }
  run.seek(2 * SECOND);
  let status: HeadlineStatus | undefined;
  function Probe() {
    status = useStatus();
    return null;
  }
  const root = createTestRoot(document.createElement('div'));
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <Probe />
      </AppProvider>,
    ),
  );
  return { run, statusNow: () => status };
}

it.each([
  ['a put', ['put a 1']],
  ['a get', ['get a']],
  ['a timeout', ['fault isolate 3', 'put a 1 --endpoints=n3:2379 --command-timeout=100ms']],
  ['a put whose large line names its client', ['watch a', 'put a 1']],
  ['a lock, whose calls have the same result', ['lock m']],
])('the last step of %s has the story’s lines, which state that result', async (_name, lines) => {
  const { explanation, statement, reason } = (await statusesAtResults(...lines)).at(-1) ?? {};
  expect({ statement, reason }).toEqual(explanation && formatHeadline(ENGLISH, explanation));
});

it('a result that the story does not state has its own large line', async () => {
  const [leaseGrant] = await statusesAtResults('lock m');
  expect(leaseGrant).toMatchObject({ step: { subject: { type: 'event' } }, explanation: { activity: { type: 'command' } } });
  expect(leaseGrant?.statement).toMatch(/lease/i);
});

it('each heartbeat of an idle cluster has its lines', async () => {
  const { run, statusNow } = await openAtStart([]);
  for (let count = 0; count < 6; count++) {
    await act(() => run.goToStep('next'));
    expect(statusNow()?.statement).toMatch(/sends heartbeats|reset their timers/);
  }
});

it('the leader’s step names the entry that it appends, and says when that is a lease’s expiry', async () => {
  const { run, statusNow } = await openAtStart(['put a 1', 'lease grant 2']);
  await run.advanceTo(run.live() + 4 * SECOND);
  await act(async () => run.backToLive());
  const lines: string[] = [];
  while (run.playhead() > 2 * SECOND) {
    await act(() => run.goToStep('previous'));
    lines.push(statusNow()?.statement ?? '');
  }
  expect(lines).toEqual(
    expect.arrayContaining(['Leader n1 appends entry 2: put a 1.', 'A lease has expired, so n1 revokes it in entry 4.']),
  );
});

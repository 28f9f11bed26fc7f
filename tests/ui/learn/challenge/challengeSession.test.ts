// @vitest-environment happy-dom
/** A challenge on the page: forbidden actions are refused, and the pass of a built-in one is stored. */

import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Challenge, loadDrill, loadLesson, runWithChallenge } from '../../../../src/lessons/index.ts';
import { paletteEntries } from '../../../../src/ui/app/commands/paletteEntries.ts';
import type { AppServices } from '../../../../src/ui/core/appContext.tsx';
import { disclosureOf, revealChallenge } from '../../../../src/ui/core/disclosureContext.tsx';
import { SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { challengeSessionOf } from '../../../../src/ui/learn/challenge/challengeSession.ts';
import { openChallenge } from '../../../../src/ui/learn/challenge/openChallenge.ts';
import { readProgress } from '../../../../src/ui/persistence/courseProgress.ts';
import { startChaos } from '../../../../src/ui/regions/faults/chaos/startChaos.ts';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { withChallenge } from '../../../lessons/withChallenge.ts';
import { releasedLesson } from '../../../released/course.ts';
import { consolesOf, createInlineApp, pass, printed } from '../tutorial/inlineApp.ts';

const runOf = (app: AppServices) => app.runs.getState().run;
const isOperatorView = (app: AppServices) => !disclosureOf(app).internals;
const toastOf = (app: AppServices) => app.toasts.getState().current?.text(ENGLISH);
/** Only the test's own timeout applies. */
const until = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 2 ** 30 });

async function open(challenge: Challenge): Promise<AppServices> {
  const app = createInlineApp(false);
  openChallenge(app, challenge, { activity: SCENE });
  await pass(app, 0.1);
  return app;
}

/** Animation frames do not run here. Any change of the store of runs also updates the session. */
function outcomeOf(app: AppServices): string | undefined {
  app.runs.setRuns({});
  return challengeSessionOf(app).store.getState().verdict?.outcome;
}

test('a run does not hold a challenge that differs only in its scenario', async () => {
  const { challenge } = releasedLesson('L20');
  const { isOpen } = challengeSessionOf(await open(challenge));
  const scenario = { ...challenge.run.scenario, seed: challenge.run.scenario.seed + 1 };
  expect([isOpen(challenge), isOpen({ ...challenge, run: { ...challenge.run, scenario } })]).toEqual([true, false]);
});

test('an attempt at an older wording keeps its text, and counts for the lesson', async () => {
  const { challenge } = withChallenge(await loadLesson('L01'));
  const text = { en: 'Older', zh: '旧' };
  const app = await open({ ...structuredClone(challenge), text, draw: undefined });
  const session = challengeSessionOf(app);
  const onVerdict = vi.fn();
  session.attach(challenge, { onVerdict });
  expect(session.store.getState().challenge?.text).toEqual(text);
  const journal = [{ at: 1, order: 0, action: { type: 'crash', member: 3 } }] as const;
  expect(session.isOpen({ ...challenge, run: { ...challenge.run, journal } })).toBe(false);

  consolesOf(app).getState().submit(1, 'put a b --endpoints=n3:2379');
  await pass(app, 0.5);
  await until(() => expect(outcomeOf(app)).toBe('solved'));
  expect(onVerdict).toHaveBeenCalledOnce();
  await until(() => expect(readProgress().L01?.isMet).toBe(true));
});

test('a retry draws the same parts, and hides the same quick actions', async () => {
  const app = await open({ ...releasedLesson('L02').challenge, draw: ['log'], hiddenActions: ['put'] });
  challengeSessionOf(app).tryAgain();
  await pass(app, 0.1);
  expect(Object.keys(app.arrangement.getState().drawn)).toEqual(['log', 'prompt', 'quickActions', 'play']);
  const keys = paletteEntries({ app, language: 'en', messages: ENGLISH }, []).map(({ key }) => key);
  expect(keys.filter((key) => key.startsWith('quickActions/'))).toEqual(['quickActions/stop']);
});

test.each<[string, (app: AppServices) => unknown]>([
  ['an action', (app) => app.actions.stop(2)],
  ['a command that only waits', (app) => consolesOf(app).getState().submit(1, 'sleep 5')],
  ['Play', (app) => runOf(app).play()],
])('a challenge and its retry stay at the start until %s', async (_, start) => {
  const { challenge } = releasedLesson('L20');
  const app = createInlineApp(false);
  let nowMs = 0;
  const hasAdvanced = async () => {
    for (let frame = 0; frame < 5; frame++) {
      nowMs += 100;
      runOf(app).passTime(nowMs);
      await runOf(app).whenIdle();
    }
    return runOf(app).live() > challenge.run.end;
  };
  for (const begin of [() => openChallenge(app, challenge, { activity: SCENE }), () => challengeSessionOf(app).tryAgain()]) {
    begin();
    await until(() => expect(runOf(app).state().phase).toBe('ready'));
    expect([await hasAdvanced(), runOf(app).state().isWaitingToStart]).toEqual([false, true]);
    start(app);
    await until(async () => expect(await hasAdvanced()).toBe(true));
  }
});

test('forbidden faults, requests and schedules are refused with the reason, and leave no trace', { tags: ['long'] }, async () => {
  const { challenge } = releasedLesson('L20');
  const app = await open(challenge);
  const run = runOf(app);
  // The crash alone is allowed.
  app.actions.triggerElectionTimeout([2], [1]);
  expect(toastOf(app)).toBe('This challenge does not allow election timeouts.');
  consolesOf(app).getState().submit(1, 'put a b');
  expect(toastOf(app)).toBe('This challenge does not allow writes.');
  expect(startChaos(run, { seed: 1, duration: 30 }, [1])).toBe(false);
  consolesOf(app).getState().submit(1, 'fault isolate 1');
  await until(() => expect(printed(app)).toContain('fault: the challenge does not allow this'));

  const manager = createBranchManager(app);
  run.seek(run.live() - 10_000);
  await new Promise<void>((done) => manager.startBranch(() => done(app.actions.isolate(1))));
  expect([runOf(app) === run, app.branches.getState().tree]).toEqual([true, undefined]);
  expect(toastOf(app)).toBe('This challenge does not allow cutting links.');
  run.backToLive();
  await pass(app, 0.1);
  expect(run.journal()).toHaveLength(challenge.run.journal.length);
  expect(outcomeOf(app)).toBeUndefined();

  app.actions.replace(3);
  await pass(app, 0.2);
  expect(toastOf(app)).toBe('This challenge does not allow membership changes.');

  // After the verdict, the cluster is free to explore.
  await pass(app, 3);
  await until(() => expect(outcomeOf(app)).toBe('violated'));
  expect(run.act({ type: 'pause', member: 1 })).toBe(true);
});

test.each(['title', 'rules'])(
  'the pass of a drill is stored, even if its run differs in its %s',
  { tags: ['long'] },
  async (part) => {
    const { challenge, story } = await loadDrill('oneWayPartition');
    const difference = part === 'title' ? { run: { ...challenge.run, title: 'Mine' } } : { story, limit: challenge.limit / 2 };
    const app = await open({ ...challenge, ...difference });
    app.actions.stop(1);
    await pass(app, 3);
    runOf(app).act({ type: 'restart', member: 1 });
    await pass(app, 1);
    const { submit, activateIdle } = consolesOf(app).getState();
    submit(activateIdle(2), 'put /status ok');
    await pass(app, 0.2);
    await until(() => expect(outcomeOf(app)).toBe('solved'));
    await until(() => expect(readProgress()).toEqual({ oneWayPartition: { step: 0, isDone: true, isMet: true } }));
  },
);

test('a drill is in the operator view until it is revealed or decided, and again in the next attempt', {
  tags: ['long'],
}, async () => {
  const { challenge, story } = await loadDrill('quorumLost');
  const app = await open({ ...challenge, story, limit: 2_000_000 });
  const entries = () => paletteEntries({ app, language: 'en', messages: ENGLISH }, []);
  const commands = () => entries().map(({ key }) => key);
  const ofCluster = () =>
    commands().filter((key) =>
      /^(members|links|panels|quickActions)\/|^runs\/(image|goal|compare)|^teach\/(rules|logEditor)/.test(key),
    );
  expect([isOperatorView(app), ofCluster()]).toEqual([true, []]);
  expect(commands()).toContain('playback/play');
  consolesOf(app).getState().submit(1, 'fault start 3');
  await until(() => expect(printed(app)).toContain('fault: the machine of n3 is destroyed'));
  // This link is not cut, which the answer must not tell.
  consolesOf(app).getState().submit(1, 'fault heal 1-2');
  await until(() => expect(printed(app)).toContain('fault: the challenge does not allow this'));

  revealChallenge(app);
  expect(isOperatorView(app)).toBe(false);
  expect(ofCluster()).toContain('members/stop-n1');
  const starts = entries().filter(({ key }) => /start.*n3/.test(key));
  expect(starts.map(({ command }) => command.disabledReason)).toEqual([ENGLISH.commands.reasons.destroyed('n3')]);

  challengeSessionOf(app).tryAgain();
  expect(isOperatorView(app)).toBe(true);
  await pass(app, 2.5);
  await until(() => expect(outcomeOf(app)).toBe('timeout'));
  expect(isOperatorView(app)).toBe(false);
});

test('a saved run is not compared while that would show a hidden drill', { tags: ['long'] }, async () => {
  const { challenge, story } = await loadDrill('quorumLost');
  const app = await open({ ...challenge, story });
  const manager = createBranchManager(app);
  const isRefused = (run: Challenge['run']) => {
    const before = app.toasts.getState().current;
    manager.compareWith(run, 'Saved');
    return app.toasts.getState().current !== before;
  };
  expect(isRefused({ ...challenge.run, challenge: undefined })).toBe(true);
  expect(toastOf(app)).toContain('would show the cause of the drill');

  revealChallenge(app);
  const other = await loadDrill('noSpace');
  expect(isRefused(runWithChallenge({ ...other.challenge, story: other.story }))).toBe(true);
  await runOf(app).whenIdle();
  expect(app.overlay.getState().opened.compare).toBeUndefined();
  expect(isRefused(runWithChallenge({ ...challenge, story }))).toBe(false);
  await until(() => expect(app.overlay.getState().opened.compare).toBeDefined());
});

test.each([
  ['wipedMember', 3, 'has already been bootstrapped', 'endpoint health --cluster', /n3:2379 is unhealthy/],
  ['slowDisk', 1, 'leader is overloaded likely from slow disk', 'curl -s n1:2379/metrics | grep wal_fsync', /seconds_sum [1-9]/],
  ['oneWayPartition', 3, 'is starting a new election', 'endpoint status --endpoints=n3:2379', /no leader/],
  ['quorumLost', 2, 'is starting a new election', 'get /orders/3 --consistency=s --endpoints=n2:2379', /paid/],
])('the server log and the console show the cause of %s', { tags: ['long'] }, async (id, member, text, command, output) => {
  const app = await open((await loadDrill(id)).challenge);
  const run = runOf(app);
  expect((await run.query('logLines', run.live(), member, { level: 'info', text })).lines).not.toEqual([]);
  consolesOf(app).getState().submit(1, command);
  await until(async () => {
    await pass(app, 0.5);
    expect(printed(app)).toMatch(output);
  });
});

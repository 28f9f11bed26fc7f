// @vitest-environment happy-dom
/** A challenge's header has a title that is safe to show. Its bar has a clock only if time matters, and marks outdated feedback. */
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Challenge, deadEndOf, loadLesson } from '../../../../src/lessons/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, type AppServices, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { ChallengeBar } from '../../../../src/ui/learn/challenge/ChallengeBar.tsx';
import { ChallengeHeader } from '../../../../src/ui/learn/challenge/ChallengeHeader.tsx';
import { challengeSessionOf } from '../../../../src/ui/learn/challenge/challengeSession.ts';
import { openBuiltInChallenge, openChallenge } from '../../../../src/ui/learn/challenge/openChallenge.ts';
import { releasedLesson } from '../../../released/course.ts';
import { createTestRoot } from '../../testRoot.ts';
import { consolesOf, createInlineApp, pass } from '../tutorial/inlineApp.ts';

/** Only the test's own timeout applies. */
const until = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 2 ** 30 });

function render(app: AppServices, isBrief = false): HTMLElement {
  const bar = document.createElement('div');
  createTestRoot(bar, { usesAct: false }).render(
    <AppProvider app={app}>
      <MessagesProvider messages={ENGLISH}>
        <ChallengeHeader />
        <ChallengeBar isBrief={isBrief} />
      </MessagesProvider>
    </AppProvider>,
  );
  return bar;
}

async function open(goal: string, changes: Partial<Challenge> = {}) {
  const app = createInlineApp(false);
  openChallenge(app, { ...releasedLesson('L02').challenge, goal, limit: 31 * SECOND, ...changes }, { activity: SCENE });
  const { run } = app.runs.getState();
  await until(() => expect(run.state().phase).toBe('ready'));
  run.passTime(100);
  /** Animation frames do not run here, so each look renders a new bar. */
  async function look(isBrief = false) {
    const bar = render(app, isBrief);
    await until(() => expect(bar.textContent).not.toBe(''));
    return {
      title: bar.querySelector('[data-region="challengeHeader"] p')?.textContent.trim(),
      isWaiting: bar.textContent.includes('Waiting for you'),
      result: bar.querySelector('[data-challenge-result]')?.textContent,
      reset: bar.querySelector('[data-action="beginAgain"]')?.textContent,
      rules: bar.querySelector('summary')?.textContent,
    };
  }
  return { app, run, look };
}

const story = { en: 'Nothing works.', zh: '全部失败。' };

test.each([
  { title: '', story: undefined, shown: 'Challenge' },
  { title: 'Week 3', story: undefined, shown: 'Challenge Week 3' },
  { title: 'The leader crashes · Leader 宕机', story: undefined, shown: 'Challenge The leader crashes' },
  { title: '写入全部失败', story, shown: 'Incident drill Every write fails' },
  { title: 'n2 has a slow disk', story, shown: 'Incident drill' },
])('the header of a run named “$title” reads “$shown”', async ({ title, story, shown }) => {
  const run = { ...releasedLesson('L02').challenge.run, title };
  const { look } = await open('term(n1) == 9', { run, ...(story && { story }) });
  expect((await look()).title).toBe(shown);
});

test('a challenge about time shows its clock from the start', async () => {
  const { isWaiting, rules } = await (await open('now() > 100s')).look();
  expect([isWaiting, rules]).toEqual([true, 'Rules · 00:31 left']);
});

test('any other shows it when little is left, also while the user types on a phone', async () => {
  const { app, run, look } = await open('term(n1) == 9');
  const { isWaiting, rules } = await look();
  expect([isWaiting, rules, (await look(true)).rules]).toEqual([true, 'Rules', undefined]);
  run.play();
  run.passTime(200);
  expect(run.state().isWaitingToStart).toBe(false);
  await pass(app, 1.5);
  expect([(await look()).rules, (await look(true)).rules]).toEqual(['Rules · 00:30 left', 'Rules · 00:30 left']);
});

test('feedback is marked as earlier after the action that ends its condition', async () => {
  const { app, look } = await open('term(n1) == 9');
  async function resultAfter(act: () => void) {
    act();
    await pass(app, 0.2);
    // Stands in for the animation frame that runs the judge.
    for (let slice = 0; slice < 3; slice++) app.runs.setRuns({});
    return (await look()).result;
  }
  const feedback = await resultAfter(() => [3, 4, 5].map(app.actions.stop));
  expect(feedback).toMatch(/three/);
  expect((await look()).reset, 'the reset is no verdict').toBe('Start over');
  expect(await resultAfter(() => app.actions.start(3))).toBe(`About an earlier step: “${feedback}”`);
});

test('a failed built-in challenge offers its solution and the next challenge, except in homework', async () => {
  const app = createInlineApp(false);
  const { challenge = expect.unreachable() } = await loadLesson('L08');
  openChallenge(app, challenge, { activity: SCENE });
  await pass(app, 0);
  const bar = render(app);
  const offers = () => ['Solution', 'Next challenge'].filter((label) => bar.textContent.includes(label));
  challengeSessionOf(app).store.setState({ verdict: { outcome: 'timeout', at: challenge.run.end + challenge.limit } });
  await until(() => expect(offers()).toEqual(['Solution', 'Next challenge']));
  app.runs.setRuns({ isInAssignment: true });
  challengeSessionOf(app).store.setState({ verdict: { outcome: 'timeout', at: challenge.run.end + challenge.limit } });
  await until(() => expect([bar.textContent.includes('Time is up'), offers()]).toEqual([true, []]));
});

test.each([
  ['lesson', 'L10', 'sleep 1'],
  ['lesson', 'L12', 'fault isolate 1'],
  ['lesson', 'L17', 'for i in 1 2 3 4 5 6; do etcdctl put a $i; done'],
  ['drill', 'noSpace', 'del /report'],
  ['drill', 'oneWayPartition', 'del /config/db'],
] as const)('the %s %s says that it can no longer be solved after %s', async (kind, id, line) => {
  const app = createInlineApp(false);
  await openBuiltInChallenge(app, { kind, id });
  await pass(app, 0);
  expect(deadEndOf(id)?.(app.runs.getState().run.discreteFrame()), 'at the start').toBe(false);
  consolesOf(app).getState().submit(1, line);
  await pass(app, 3);
  const bar = render(app);
  await until(() => expect(bar.querySelector('[data-challenge-state]')?.textContent).toBe(ENGLISH.challenge.states.deadEnd));
  await until(() => expect(bar.textContent).toContain(ENGLISH.challenge.deadEnd));
});

test('the solution of a drill has the commands for this console, and then those for a real cluster', async () => {
  const app = createInlineApp(false);
  await openBuiltInChallenge(app, { kind: 'drill', id: 'oneWayPartition' });
  await pass(app, 0);
  challengeSessionOf(app).store.setState({ hint: 2 });
  const bar = render(app);
  await until(() => expect(bar.querySelector('[data-action="runbook"]')).not.toBeNull());
  bar.querySelector<HTMLElement>('[data-action="runbook"]')?.click();
  await until(() =>
    expect(document.querySelector('dialog')?.textContent).toMatch(
      /^Solution.*In this console.*put \/status ok.*On a real cluster/s,
    ),
  );
});

// @vitest-environment happy-dom
/** The page's membership buttons wait for etcd's five seconds, and typed commands do not. */
import { expect, test } from 'vitest';
import { freshScenario, SECOND } from '../../../src/sim/index.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { replaceRun } from '../../../src/ui/session/replaceRun.ts';
import { openInlineRun } from '../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../learn/tutorial/inlineApp.ts';

function openCluster(seconds: number) {
  const app = createInlineApp(false);
  const run = openInlineRun(freshScenario(3, 1), [], seconds * SECOND);
  replaceRun(app, { run, activity: { type: 'free' } });
  const submit = (line: string) => consolesOf(app).getState().submit(1, line);
  app.pageState.getState().setPrompt({ clearAll: () => undefined, activateIdle: () => 1, submit } as never); // no other method is used
  return { app, run, submit };
}

const CHANGES: readonly (readonly [string, (actions: AppServices['actions']) => void, readonly number[]])[] = [
  ['add a voter', (actions) => actions.addMember(false), [1, 2, 3, 4]],
  ['add a learner', (actions) => actions.addMember(true), [1, 2, 3, 4]],
  ['remove a member', (actions) => actions.remove(2), [1, 3]],
  ['replace a member', (actions) => actions.replace(2), [1, 3, 4]],
];

for (const seconds of [0, 0.1, 3])
  test.each(CHANGES)(`a cluster of ${seconds} s runs on until it can %s`, async (_, change, members) => {
    const { app, run } = openCluster(seconds);
    change(app.actions);
    change(app.actions); // a double click
    await new Promise((resolve) => setTimeout(resolve)); // the inline bus needs only microtasks
    expect(run.live()).toBeGreaterThan(5 * SECOND);
    await pass(app, 1);
    const { voters, learners } = run.frame().config;
    expect([...voters, ...learners]).toEqual(members);
    expect(app.toasts.getState().current?.tone).toBe('done');
  });

test('a typed command is refused', async () => {
  const { app, run, submit } = openCluster(3);
  submit('member add n4 --peer-urls=http://n4:2380');
  await pass(app, 4);
  expect(run.frame().config.voters).toEqual([1, 2, 3]);
});

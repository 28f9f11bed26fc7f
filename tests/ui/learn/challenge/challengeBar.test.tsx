// @vitest-environment happy-dom
/** The challenge's bar shows a clock only if time matters or runs out, and can always start time. */
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { AppProvider, MessagesProvider } from '../../../../src/ui/core/appContext.tsx';
import { SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { ChallengeBar } from '../../../../src/ui/learn/challenge/ChallengeBar.tsx';
import { openChallenge } from '../../../../src/ui/learn/challenge/openChallenge.ts';
import { releasedLesson } from '../../../released/course.ts';
import { createTestRoot } from '../../testRoot.ts';
import { createInlineApp, pass } from '../tutorial/inlineApp.ts';

/** Only the test's own timeout applies. */
const until = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 2 ** 30 });

async function open(goal: string) {
  const app = createInlineApp(false);
  openChallenge(app, { ...releasedLesson('L02').challenge, goal, limit: 31 * SECOND }, { activity: SCENE });
  const { run } = app.runs.getState();
  await until(() => expect(run.state().phase).toBe('ready'));
  run.passTime(100);
  /** Animation frames do not run here, so each look renders a new bar. */
  async function look(isBrief = false) {
    const bar = document.createElement('div');
    createTestRoot(bar, { usesAct: false }).render(
      <AppProvider app={app}>
        <MessagesProvider messages={ENGLISH}>
          <ChallengeBar isBrief={isBrief} />
        </MessagesProvider>
      </AppProvider>,
    );
    await until(() => expect(bar.textContent).not.toBe(''));
    return {
      start: bar.querySelector<HTMLElement>('[data-action="startClock"]'),
      rules: bar.querySelector('summary')?.textContent,
    };
  }
  return { app, run, look };
}

test('a challenge about time shows its clock from the start', async () => {
  const { start, rules } = await (await open('now() > 100s')).look();
  expect([start?.textContent, rules]).toEqual(['Start clock', 'Rules · 00:31 left']);
});

test('any other shows it when little is left, also while the user types on a phone', async () => {
  const { app, run, look } = await open('term(n1) == 9');
  const { start, rules } = await look();
  expect([start?.textContent, rules, (await look(true)).rules]).toEqual(['Let it run', 'Rules', undefined]);
  start?.click();
  run.passTime(200);
  expect(run.state().isWaitingToStart).toBe(false);
  await pass(app, 1.5);
  expect([(await look()).rules, (await look(true)).rules]).toEqual(['Rules · 00:30 left', 'Rules · 00:30 left']);
});

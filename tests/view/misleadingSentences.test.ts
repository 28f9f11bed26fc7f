/** Situations in which the usual sentence would be true but misleading. n1 leads the three members. */
import { expect, test } from 'vitest';
import { rangeRequest } from '../../src/console/program/defaultRequests.ts';
import { type Action, actInline, createInlineRun, freshScenario, SECOND } from '../../src/sim/index.ts';
import { memberOf } from '../../src/sim/kernel/state.ts';
import { answerWhy, type WhySubject } from '../../src/view/index.ts';
import { statementOf } from './headlineText.ts';
import { askAt, observe, putAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { sourceOf } from './why/answerLines.ts';
import { TEXTS } from './why/texts.ts';

function scene() {
  const run = createInlineRun({ ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [15], 3: [19] } });
  const advance = observe(run);
  let { frame } = advance(3 * SECOND);
  return {
    run,
    /** Applies the actions, then advances by `ms`. */
    play(ms: number, ...actions: Action[]) {
      for (const action of actions) actInline(run, action);
      ({ frame } = advance(run.kernel.now + ms * 1000));
    },
    leader: () => frame.lastLeader,
    page: () =>
      pageSentences(frame, ['statement', 'now', 'hint'])
        .map(([, sentence]) => sentence)
        .join(' '),
    why: (subject: WhySubject) => answerWhy(sourceOf({ run }), run.kernel.now, subject, true),
  };
}

test('the headline names a transfer to a paused member and the pause, until the leader gives up', () => {
  const { run, play, page } = scene();
  play(10, { type: 'pause', member: 2 });
  play(200, askAt(1, 1, { type: 'moveLeader', targetId: memberOf(run.kernel, 2).id }));
  expect(page()).toContain(statementOf({ type: 'transfer', to: 'n2' }));
  expect(page()).toContain('n2 is paused');
  play(1000);
  expect(page()).not.toContain(statementOf({ type: 'transfer', to: 'n2' }));
  expect(page()).toContain(statementOf({ type: 'transferFailed', from: 'n1', to: 'n2', isTimedOut: true }));
});

test('a read at a member that is blocked in fsync is not said to wait for other members', () => {
  const { play, page, why } = scene();
  play(100, { type: 'disk', member: 2, syncTime: 'stall' }, putAt(1, 1, 'a', '1'));
  play(100, askAt(2, 2, rangeRequest('a', '')));
  expect(page()).toContain('at n2, which');
  expect(page()).not.toContain('its ReadIndex request');
  expect(why({ type: 'call', call: 2 })?.statements[0]?.reason).toMatchObject({ state: { type: 'readBlocked' } });
});

test('a new leader does not know the log of a member that it has not heard from', () => {
  const { play, why, leader } = scene();
  play(200, putAt(1, 1, 'a', '1'));
  play(5000, { type: 'crash', member: 1 });
  const [statement] = why({ type: 'lag', leader: leader(), member: 1 })?.statements ?? [];
  expect(statement && TEXTS.en.explanation(statement)).toContain('has not learned how much of it n1 has');
  expect(statement && TEXTS.zh.explanation(statement)).toContain('还不知道 n1 的日志匹配到哪里');
});

test.each<readonly [string, Action]>([
  ['No majority: n2 waits for a slow disk.', { type: 'disk', member: 3, syncTime: 'stall' }],
  ['No majority: the disks of n1 and n3 are stalled.', { type: 'disk', member: 1, syncTime: 'stall' }],
])('with a slow disk on n2 and stalled ones elsewhere: %s', (sentence, fault) => {
  const { play, page } = scene();
  play(
    300,
    { type: 'disk', member: 2, syncTime: 3 * SECOND },
    { type: 'disk', member: 3, syncTime: 'stall' },
    fault,
    putAt(1, 1, 'a', '1'),
  );
  expect(page()).toContain(sentence);
});

test.each(['crash', 'pause'] as const)('the causes of an appended write that times out begin with the %s', (type) => {
  const { play, why } = scene();
  play(10, { type, member: 2 }, { type, member: 3 });
  play(6000, putAt(1, 1, 'a', '1'));
  const root = why({ type: 'call', call: 1 })?.chain.at(-1);
  expect(root && TEXTS.en.summary(root.reason)).toMatch(/^User action: n[23] .*(crashed|paused)/);
});

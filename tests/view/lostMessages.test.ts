/**
 * What the page says about lost and ignored messages, and about states that resemble others. Faults begin at 3 s.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../src/i18n/index.ts';
import { zh } from '../../src/i18n/zh/index.ts';
import {
  type Action,
  actInline,
  createInlineRun,
  eventLogOf,
  type LinkMessageType,
  MILLISECOND,
  PRESET_FIELDS,
  SECOND,
} from '../../src/sim/index.ts';
import { explainElection } from '../../src/view/explain/election.ts';
import { answerWhy, explain, modelOf, nextStep, previousStep, toleranceOf, type WhySubject } from '../../src/view/index.ts';
import { freshRunSetup } from '../../src/workers/shared/runSetup.ts';
import { headlineText } from './headlineText.ts';
import { observe, putAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { sourceOf } from './why/answerLines.ts';
import { TEXTS } from './why/texts.ts';

function scene(members: number, seed: number, preset: keyof typeof PRESET_FIELDS = 'paper') {
  const { scenario } = freshRunSetup(members, seed, 0, PRESET_FIELDS[preset]);
  const run = createInlineRun(scenario);
  const advance = observe(run);
  let { frame } = advance(3 * SECOND);
  return {
    run,
    frame: () => frame,
    /** Applies the actions, then advances by `ms`. */
    play(ms: number, ...actions: Action[]) {
      for (const action of actions) actInline(run, action);
      ({ frame } = advance(run.kernel.now + ms * MILLISECOND));
    },
    page: (messages = ENGLISH) =>
      pageSentences(frame, ['statement', 'now'], messages)
        .map(([, sentence]) => sentence)
        .join(' '),
    /** The headline while it speaks of the election. */
    election: (messages = ENGLISH) => headlineText({ ...explain(frame), ...explainElection(frame) }, messages),
    why: (subject: WhySubject, texts = TEXTS.en) =>
      answerWhy(sourceOf({ run }), run.kernel.now, subject, true)
        ?.statements.map((each) => `${texts.explanation(each)} [${each.rule?.source}]`)
        .join(' '),
  };
}

const cut = (...links: [number, number][]): Action => ({ type: 'cut', cause: 'hand', links });
const crash = (member: number): Action => ({ type: 'crash', member });
const timeout = (member: number): Action => ({ type: 'electionTimeout', members: [member] });
const dropNext = (message: LinkMessageType, from: number, to: number): Action => ({
  type: 'dropNext',
  message,
  links: [[from, to]],
});

test.each([
  [dropNext('MsgVoteResp', 2, 1), 'The vote of n2 for n1 was lost.', 'n2 投给 n1 的票在途中丢失了'],
  [dropNext('MsgVote', 1, 2), 'The vote request from n1 to n2 was lost.', 'n1 发给 n2 的投票请求丢失了'],
])('a campaign names its lost message after %j', (fault, english, chinese) => {
  const { play, election, why } = scene(3, 11);
  play(500, fault, crash(3), timeout(1));
  expect(election()).toContain(english);
  expect(election(zh)).toContain(chinese);
  expect(why({ type: 'role', member: 1 })).toMatch(/to n[12] was lost/);
  play(1, timeout(1));
  expect(election()).not.toContain('was lost');
});

test('a lost pre-vote is named until the next round', () => {
  const { play, election, frame } = scene(3, 11, 'etcd');
  const leader = frame().lastLeader;
  const [a = 0, b = 0] = [1, 2, 3].filter((member) => member !== leader);
  play(3000, crash(leader), cut([a, b], [b, a]));
  play(
    40,
    {
      type: 'heal',
      cause: 'hand',
      links: [
        [a, b],
        [b, a],
      ],
    },
    dropNext('MsgPreVoteResp', b, a),
    timeout(a),
  );
  expect(election()).toContain(`The pre-vote of n${b} for n${a} was lost.`);
  play(1, timeout(a));
  expect(election()).not.toContain('was lost');
});

test.each([
  [dropNext('MsgApp', 3, 1), 10, /n3’s .* to n1 was lost/],
  [dropNext('MsgAppResp', 1, 3), 20, /n1’s .* to n3 was lost/],
])('Why names the lost message that a write waits for after %j', (fault, ms, sentence) => {
  const { play, why } = scene(3, 11);
  play(ms, fault, crash(2), putAt(3, 1, 'a', '1'));
  expect(why({ type: 'call', call: 1 })).toMatch(sentence);
  expect(why({ type: 'call', call: 1 })).not.toContain('n2 was lost');
  expect(why({ type: 'call', call: 1 }, TEXTS.zh)).toContain('丢');
});

test.each([2, 3])('ignoring an old leader is called a departure from Figure 2, with n%i cut from it', (other) => {
  const { run, play, page, why } = scene(3, 14);
  play(6500, cut([1, other], [other, 1]));
  expect(page()).toContain(`n${5 - other} ignores n1’s older term. In Figure 2, a reply would make n1 step down.`);
  expect(page(zh)).toContain('若按图 2 响应');
  expect(why({ type: 'quorum', member: 1 })).toContain('Figure 2 replies, and n1 would step down. [etcd]');
  expect(why({ type: 'quorum', member: 1 }, TEXTS.zh)).toContain('按图 2 应当响应');
  const log = eventLogOf(sourceOf({ run }).history);
  const step = nextStep(log, 8.2 * SECOND, run.kernel.now);
  expect(step?.subject).toMatchObject({ alike: [{ use: { rule: 'appendTerm', isAnswered: false } }] });
  expect(previousStep(log, run.kernel.now, 0)).toEqual(step);
});

test.each([
  [5, 39, 'etcd', 20_000],
  [3, 14, 'paper', 3000],
] as const)('a leader that resumes steps down (%i members, seed %i, %s)', (members, seed, preset, ms) => {
  const { play, page, frame } = scene(members, seed, preset);
  play(5000);
  const member = frame().lastLeader;
  play(ms, { type: 'pause', member });
  play(30, { type: 'resume', member });
  expect(page()).toContain(`n${member} still led an older term`);
  expect(page(zh)).toContain(`旧 Leader n${member} 发现`);
  expect(pageSentences(frame(), ['refusal'])).toEqual([]);
});

test('a follower that resumes does not bring back an old election', () => {
  const { play, page, frame } = scene(5, 39, 'etcd');
  play(5000, { type: 'pause', member: 2 }, timeout(1));
  play(10, { type: 'resume', member: 2 });
  expect(frame().members[0]?.refusals.at(-1)).toMatchObject({ voter: 2, at: 8 * SECOND });
  expect(page()).not.toContain('not elected');
});

test.each<Action>([
  {
    type: 'slow',
    links: [
      [2, 3],
      [3, 2],
    ],
    latency: 400 * MILLISECOND,
  },
  { type: 'loss', links: [[2, 3]], percent: 10 },
])('a bare quorum has no fault tolerance, also with $type', (fault) => {
  const { play, frame } = scene(4, 43, 'etcd');
  play(8000, crash(1), fault);
  const tolerance = toleranceOf(modelOf(frame()));
  expect(tolerance).toMatchObject({ tolerated: 0, critical: [{ name: 'n2' }, { name: 'n3' }, { name: 'n4' }] });
});

test.each([3, 5])('a candidate among %i saves its own vote before it counts', (members) => {
  const { play, page, frame } = scene(members, 11);
  play(1, timeout((frame().lastLeader % members) + 1));
  expect(pageSentences(frame(), ['stage']).join()).toContain('saving its vote');
  expect(pageSentences(frame(), ['stage'], zh).join()).toContain('自己的票落盘中');
  expect(page()).toContain('is saving its own.');
  play(3);
  const needed = Math.floor(members / 2) + 1;
  expect(pageSentences(frame(), ['stage']).join()).toContain(`1 vote, needs ${needed}`);
  expect(pageSentences(frame(), ['stage'], zh).join()).toContain(`得 1 票，需 ${needed} 票`);
});

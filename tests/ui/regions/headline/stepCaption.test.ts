/**
 * Next step and Previous step on the page's real `Run`: where they stop, and each step's caption in both languages.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { ENGLISH, formatStep, loadMessages, type Messages } from '../../../../src/i18n/index.ts';
import { type Action, freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { formatClock } from '../../../../src/ui/core/format/formatTime.ts';
import type { PlaybackStep } from '../../../../src/view/index.ts';
import { currentStep, type Run } from '../../../../src/workers/index.ts';
import { get } from '../../../engine/server/cluster.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const CHINESE = await loadMessages('zh');
const SCENARIO = { ...freshScenario(5, 1), electionTimeouts: { 1: [10], 2: [19], 3: [19], 4: [12], 5: [19] } };
const captionsOf = (steps: readonly PlaybackStep[], messages: Messages = ENGLISH) =>
  steps.map((step) => formatStep(messages, step, formatClock));
const leadersOf = (run: Run) => run.frame().members.filter(({ role, health }) => role === 'leader' && health === 'up');
const hasEnded = (run: Run) => run.state().step?.subject.type === 'event' && run.frame().calls.at(-1)?.state === 'ok';

/** An idle cluster in which n1 leads, with `actions` due every 100 ms from the playhead on. */
function openWith(...actions: readonly Action[]): Run {
  const journal = actions.map((action, order) => ({ at: 3_050_000 + order * 100_000, order, action }));
  return openInlineRun(SCENARIO, journal, 3_050_000);
}

/** Steps at live until `isDone`, and checks what holds for any series of steps. */
async function stepUntil(run: Run, isDone: (steps: readonly PlaybackStep[]) => boolean): Promise<PlaybackStep[]> {
  const steps: PlaybackStep[] = [];
  do {
    await run.goToStep('next');
    const step = currentStep(run.state(), run.playhead());
    if (step === undefined || steps.push(step) > 60) throw new Error(`no step after:\n${captionsOf(steps).join('\n')}`);
    expect(run.state().atLive, captionsOf([step])[0]).toBe(true);
    const { subject, decisions } = step;
    if (subject.type !== 'decision') continue;
    // The caption is true of each member that it names, and the Rules panel begins with one of them.
    for (const member of subject.members)
      expect(decisions.find((each) => each.member === member)?.uses).toContainEqual(subject.use);
    expect(decisions[0]?.member).toBe(subject.members[0]);
  } while (!isDone(steps));
  for (const messages of [ENGLISH, CHINESE])
    for (const [i, caption] of captionsOf(steps, messages).entries()) {
      expect(caption).not.toBe(captionsOf(steps.slice(0, i), messages).at(-1));
      expect(caption).toMatch(messages === ENGLISH ? /^(?!.*undefined).+\.$/ : /^(?!.*undefined)[^。]+。$/);
      const { subject } = steps[i] ?? {};
      if (subject?.type === 'decision' && subject.members.length > 1) expect(caption).not.toMatch(/\bits?\b|它(?!们)/);
    }
  return steps;
}

async function expectSteps(run: Run, direction: 'next' | 'previous', steps: readonly PlaybackStep[]): Promise<void> {
  for (const step of steps) {
    await run.goToStep(direction);
    expect(currentStep(run.state(), run.playhead())).toEqual(step);
  }
}

async function expectSameStepsInThePast(run: Run, steps: readonly PlaybackStep[]): Promise<void> {
  const hash = run.traceHash();
  await expectSteps(run, 'previous', steps.toReversed().slice(1));
  await expectSteps(run, 'next', steps.slice(1));
  expect([run.state().atLive, run.traceHash()]).toEqual([true, hash]);
}

describe('the steps of', () => {
  it('a put at a follower, and the idle cluster after it', async () => {
    const run = openWith(put(1, 2, 'color', 'blue'));
    const steps = await stepUntil(run, () => run.playhead() > 3_310_000);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "A client ran “put color blue”.",
        "n2 is not the leader, so it forwarded the request to n1.",
        "On n2’s forwarded proposal, n1, the leader of term 1, appended the proposal as entry 2.",
        "n1 saved entry 2 to its disk (fsync).",
        "On n1’s AppendEntries, n2, n3, n4 and n5 appended the leader’s entry 2; their logs end at index 2.",
        "n2, n3, n4 and n5 saved entry 2 to their disks (fsync).",
        "n1 raised n3’s matchIndex from 1 to 2; nextIndex is 3.",
        "n1 committed up to entry 2: entry 2 is on a quorum (matchIndex n1:2 n2:1 n3:2 n4:2 n5:1; a quorum is 3 of 5), and is of currentTerm 1.",
        "On n1’s AppendEntries, n2, n3, n4 and n5 raised their commitIndex from 1 to 2: leaderCommit is 2, and the last new index is 2.",
        "The request succeeded.",
        "n1 sent heartbeats of term 1 to n2, n3, n4 and n5, to reset their election timers.",
        "n2, n3, n4 and n5 reset their election timers on leader n1’s heartbeat, which has commit index 2 and does not compare the logs.",
        "n1 sent heartbeats of term 1 to n2, n3, n4 and n5, to reset their election timers.",
      ]
    `);
    expect(captionsOf(steps, CHINESE)).toMatchInlineSnapshot(`
      [
        "客户端执行“put color blue”。",
        "n2 不是 Leader，所以把请求转发给 n1。",
        "收到 n2 的提案后，任期 1 的 Leader n1 把提案追加为条目 2。",
        "n1 完成 fsync，保存了条目 2。",
        "收到 n1 的 AppendEntries 请求后，n2、n3、n4、n5 追加了 Leader 的条目 2，日志现在到索引 2 为止。",
        "n2、n3、n4、n5 完成 fsync，保存了条目 2。",
        "n1 把 n3 的 matchIndex 从 1 推进到 2，nextIndex 为 3。",
        "条目 2 已复制到多数派（matchIndex n1:2 n2:1 n3:2 n4:2 n5:1；多数派需要 5 个节点中的 3 个），且属于 currentTerm 1，所以 n1 提交到了条目 2。",
        "收到 n1 的 AppendEntries 请求后，n2、n3、n4、n5 把 commitIndex 从 1 推进到 2，因为 leaderCommit 是 2，最后一个新条目的索引是 2。",
        "请求成功。",
        "n1 向 n2、n3、n4、n5 发送任期 1 的心跳，以重置对方的选举计时器。",
        "n2、n3、n4、n5 收到 Leader n1 的心跳，重置了选举计时器；心跳携带的 commit index 为 2，不做日志一致性检查。",
        "n1 向 n2、n3、n4、n5 发送任期 1 的心跳，以重置对方的选举计时器。",
      ]
    `);
    // Only Next step stops at the heartbeats, which are the last three steps.
    await expectSteps(run, 'previous', steps.slice(0, -3).toReversed());
    await expectSteps(run, 'next', steps.slice(1));
  });

  it('a get at a follower', async () => {
    const run = openWith({
      type: 'call',
      client: 1,
      call: 1,
      endpoints: [2],
      request: get('color'),
      timeout: SECOND,
      requireLeader: false,
      text: 'get color',
    });
    const steps = await stepUntil(run, () => hasEnded(run));
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "A client ran “get color”.",
        "n2 is not the leader, so it forwarded the request to n1.",
        "On n2’s ReadIndex request, n1 took its commitIndex 1 as the read index, and a quorum must confirm that it still leads.",
        "On n4’s heartbeat response, a quorum confirmed that n1 still leads, for 1 read request.",
        "On n1’s ReadIndex response, n2 may serve the read once it has applied read index 1; lastApplied is 1.",
        "The request succeeded.",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('an election', async () => {
    const run = openWith({ type: 'crash', member: 1 });
    const steps = await stepUntil(run, () => leadersOf(run).length > 0);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "n1 crashed.",
        "n4’s election timer of 1.2 s expired in term 1: it had not heard from leader n1 for 1.19 s.",
        "n2, n3 and n5 granted n4 their pre-votes: all these logs end at index 1 (term 1).",
        "On n3’s pre-vote response, n4 became a candidate in term 2 and voted for itself, with lastLogIndex 1 and lastLogTerm 1.",
        "n4 saved currentTerm 2 and votedFor n4 to its disk (fsync).",
        "n2, n3 and n5 granted n4 their votes: all these logs end at index 1 (term 1).",
        "n2, n3 and n5 saved currentTerm 2 and votedFor n4 to their disks (fsync).",
        "n4 won the election for term 2: it had received 3 votes (n2, n4 and n5), and a quorum is 3 of 5.",
      ]
    `);
    expect(captionsOf(steps, CHINESE)).toMatchInlineSnapshot(`
      [
        "n1 宕机。",
        "n4 已有 1.19 s 没收到 Leader n1 的消息，选举计时器（1.2 s）到期，当时任期为 1。",
        "n2、n3、n5 把 PreVote 票投给了 n4，因为各方的日志都止于条目 1（任期 1）。",
        "收到 n3 的 PreVote 响应后，n4 成为任期 2 的 Candidate 并投票给自己，lastLogIndex 为 1，lastLogTerm 为 1。",
        "n4 完成 fsync，保存了 currentTerm 2、votedFor（n4）。",
        "n2、n3、n5 把选票投给了 n4，因为各方的日志都止于条目 1（任期 1）。",
        "n2、n3、n5 完成 fsync，保存了 currentTerm 2、votedFor（n4）。",
        "n4 赢得了任期 2 的选举，共得到 3 张选票（n2、n4、n5），所需票数为 3。",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('the partition demo', async () => {
    const links = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const]));
    const wall = { cause: 'wall:1', links } as const;
    const script = [
      [3_050_000, { type: 'cut', ...wall }],
      [3_150_000, put(1, 1, 'color', 'red')],
      [4_400_000, put(2, 4, 'color', 'blue')],
      [4_500_000, { type: 'heal', ...wall }],
    ] as const;
    const run = openInlineRun(
      SCENARIO,
      script.map(([at, action], order) => ({ at, order, action })),
      3_050_000,
    );
    const steps = await stepUntil(run, (all) => captionsOf(all.slice(-1))[0]?.includes('deleted') === true);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "User action: Network partitioned.",
        "A client ran “put color red”.",
        "n1, the leader of term 1, appended the proposal as entry 2.",
        "n1 saved entry 2 to its disk (fsync).",
        "On n1’s AppendEntries, n2 appended the leader’s entry 2; its log ends at index 2.",
        "n2 saved entry 2 to its disk (fsync).",
        "n1 raised n2’s matchIndex from 1 to 2; nextIndex is 3.",
        "n4’s election timer of 1.2 s expired in term 1: it had not heard from leader n1 for 1.19 s.",
        "n3 and n5 granted n4 their pre-votes: all these logs end at index 1 (term 1).",
        "On n5’s pre-vote response, n4 became a candidate in term 2 and voted for itself, with lastLogIndex 1 and lastLogTerm 1.",
        "n4 saved currentTerm 2 and votedFor n4 to its disk (fsync).",
        "n3 and n5 granted n4 their votes: all these logs end at index 1 (term 1).",
        "n3 and n5 saved currentTerm 2 and votedFor n4 to their disks (fsync).",
        "n4 won the election for term 2: it had received 3 votes (n3, n4 and n5), and a quorum is 3 of 5.",
        "n4 saved entry 2 to its disk (fsync).",
        "On n4’s AppendEntries, n3 and n5 appended the leader’s entry 2; their logs end at index 2.",
        "n3 and n5 saved entry 2 to their disks (fsync).",
        "n4 raised n3’s matchIndex from 0 to 2; nextIndex is 3.",
        "n4 committed up to entry 2: entry 2 is on a quorum (matchIndex n1:0 n2:0 n3:2 n4:2 n5:2; a quorum is 3 of 5), and is of currentTerm 2.",
        "On n4’s AppendEntries, n3 and n5 raised their commitIndex from 1 to 2: leaderCommit is 2, and the last new index is 2.",
        "A client ran “put color blue”.",
        "n4, the leader of term 2, appended the proposal as entry 3.",
        "n4 saved entry 3 to its disk (fsync).",
        "On n4’s AppendEntries, n3 and n5 appended the leader’s entry 3; their logs end at index 3.",
        "n3 and n5 saved entry 3 to their disks (fsync).",
        "n4 raised n3’s matchIndex from 2 to 3; nextIndex is 4.",
        "n4 committed up to entry 3: entry 3 is on a quorum (matchIndex n1:0 n2:0 n3:3 n4:3 n5:3; a quorum is 3 of 5), and is of currentTerm 2.",
        "The request succeeded.",
        "On n4’s AppendEntries, n3 and n5 raised their commitIndex from 2 to 3: leaderCommit is 3, and the last new index is 3.",
        "User action: Partition healed.",
        "n3, n4 and n5 rejected n1’s request: term 1 is below their currentTerm 2.",
        "n1, a leader in term 1, became a follower in term 2: n4’s message carried that higher term.",
        "n1 and n2 saved currentTerm 2 and votedFor none to their disks (fsync).",
        "n4 sent its log from nextIndex on: entries 2–3 to n2.",
        "n4 sent its log from nextIndex on: entries 2–3 to n1.",
        "On n4’s AppendEntries, n2 deleted entry 2: at index 2 it had term 1, which conflicts with the leader’s term 2 there.",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('an old leader whose heartbeats are ignored', async () => {
    const action: Action = {
      type: 'cut',
      cause: 'hand',
      links: [
        [1, 4],
        [4, 1],
      ],
    };
    const run = openInlineRun(
      { ...SCENARIO, preVote: false, checkQuorum: false },
      [{ at: 3 * SECOND, order: 0, action }],
      5.9 * SECOND,
    );
    const steps = await stepUntil(run, (all) => all.length === 2);
    for (const caption of captionsOf(steps)) expect(caption).toMatch(/ignored n1’s request.*Figure 2’s reply would depose n1/);
    await expectSameStepsInThePast(run, steps);
  });

  it('a lone member, whose timeouts differ only in their time', async () => {
    const run = openWith(...[1, 2, 3, 5].map((member) => ({ type: 'crash', member }) as const));
    const steps = await stepUntil(run, (all) => all.length === 8);
    expect(captionsOf(steps).at(-1)).toMatch(
      /^At 00:0\d\.\d{3}: n4’s election timer of .* expired in term 1: it knew no leader\.$/,
    );
  });
});

describe.each([1, 10, 120])('after %i idle seconds, Previous step', (seconds) => {
  it.each<[string, Action, number]>([
    ['the end of a put', put(1, 2, 'color', 'blue'), 10],
    ['the crash of a follower', { type: 'crash', member: 2 }, 1],
  ])('returns to %s', async (_name, action, count) => {
    const run = openWith(action);
    const steps = await stepUntil(run, (all) => all.length === count);
    await run.advanceTo(run.live() + seconds * SECOND);
    await expectSteps(run, 'previous', steps.toReversed());
  });

  it('stops at a question on the way', async () => {
    const run = openWith();
    const at = run.live();
    await run.advanceTo(at + seconds * SECOND);
    run.setAnnotations({ title: '', marks: [{ type: 'question', at, text: 'Who leads?', answers: [] }] });
    await run.goToStep('previous');
    expect(run.playhead()).toBe(at);
  });
});

it('a step stops at a question before the event that answers it, without a caption', async () => {
  const run = openWith({ type: 'crash', member: 1 });
  await run.goToStep('next');
  const at = 3_500_000;
  run.setAnnotations({ title: '', marks: [{ type: 'question', at, text: 'Who times out?', answers: [] }] });
  await run.goToStep('next');
  expect([run.live(), currentStep(run.state(), run.playhead())]).toEqual([at, undefined]);
  await Promise.all([run.goToStep('next'), run.goToStep('previous')]);
  expect([run.playhead(), run.state().atLive, currentStep(run.state(), run.playhead())]).toEqual([at, false, undefined]);
});

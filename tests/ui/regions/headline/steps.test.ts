/**
 * Next step and Previous step on the page's real `Run`: where they stop, and each step's lines in both languages.
 *
 * @module-tag long
 */
import { assert, describe, expect, it } from 'vitest';
import { ENGLISH, formatStep, loadMessages, type Messages } from '../../../../src/i18n/index.ts';
import { loadLabRun, loadScene } from '../../../../src/lessons/index.ts';
import { type Action, freshScenario, type Scenario, SECOND } from '../../../../src/sim/index.ts';
import { formatClock } from '../../../../src/ui/core/format/formatTime.ts';
import { logEnd, logTerm, NO_STEP_MARKS, type PlaybackStep, phaseTargetOf, stepMarksOf } from '../../../../src/view/index.ts';
import { phasesOf } from '../../../../src/view/phases/phaseRow.ts';
import { currentStep, type Run } from '../../../../src/workers/index.ts';
import { get } from '../../../engine/server/cluster.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const CHINESE = await loadMessages('zh');
const SCENARIO = { ...freshScenario(5, 1), electionTimeouts: { 1: [10], 2: [19], 3: [19], 4: [12], 5: [19] } };
const DIVERGED = [
  [1, 1, 2],
  [1, 1, 2, 2, 2],
  [1, 1, 2, 3, 3],
];
const captionsOf = (steps: readonly PlaybackStep[], messages: Messages = ENGLISH) =>
  steps.map((step) =>
    Object.values(formatStep(messages, step, { clock: formatClock }))
      .join(' | ')
      .trim(),
  );
const leadersOf = (run: Run) => run.frame().members.filter(({ role, health }) => role === 'leader' && health === 'up');
const hasEnded = (run: Run) => run.state().step?.subject.type === 'event' && run.frame().calls.at(-1)?.state === 'ok';

/** An idle cluster in which n1 leads, with `actions` due every 100 ms from the playhead on. */
function openWith(...actions: readonly Action[]): Run {
  const journal = actions.map((action, order) => ({ at: 3_050_000 + order * 100_000, order, action }));
  return openInlineRun(SCENARIO, journal, 3_050_000);
}

/** The paper's cluster with these logs, in which `candidate` times out at once. */
function openWithLogs(candidate: number, logs: readonly number[][], changes: Partial<Scenario> = {}): Run {
  const term = Math.max(...logs.flat());
  const scenario = {
    ...freshScenario(logs.length, 1),
    boot: 'lean',
    preVote: false,
    checkQuorum: false,
    ...changes,
    logs: Object.fromEntries(logs.map((terms, i) => [i + 1, { terms, term, vote: 0, commit: 0 }])),
  } as const;
  return openInlineRun(scenario, [{ at: 1, order: 0, action: { type: 'electionTimeout', members: [candidate] } }], 1);
}

function haveEqualLogs(run: Run): boolean {
  const ends = run.frame().members.map(({ log }) => `${logEnd(log)} ${logTerm(log, logEnd(log))}`);
  return new Set(ends).size === 1;
}

function marksOf(run: Run): string[] {
  const step = currentStep(run.state(), run.playhead());
  const { cells } = step === undefined ? NO_STEP_MARKS : stepMarksOf(step, run.frame());
  return cells.map(({ member, index, term, sign }) => `n${member} ${index}:${term} ${sign?.is ?? ''}`.trim()).sort();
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
    // The Rules panel has the decision of each member that the lines name, and begins with one of them.
    for (const { member, use } of subject.alike) expect(decisions.find((each) => each.member === member)?.uses).toContainEqual(use);
    expect(new Set(decisions.map(({ member }) => member)).size).toBe(decisions.length);
    expect(decisions[0]?.member).toBe(subject.alike[0].member);
  } while (!isDone(steps));
  for (const messages of [ENGLISH, CHINESE])
    for (const [i, caption] of captionsOf(steps, messages).entries())
      expect(caption).not.toBe(captionsOf(steps.slice(0, i), messages).at(-1));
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
        "Client 1 runs “put color blue”. |",
        "n2 forwards the request to n1: only the leader decides. | A follower cannot handle it alone.",
        "Leader n1 appends entry 2. | The entry has the leader’s term, 1, and goes to n2, n3, n4 and n5.",
        "n2, n3, n4 and n5 append entry 2, as entry 1 matches. | n2, n3, n4 and n5 have term 1 at prevLogIndex 1, as n1 does.",
        "n1 commits entry 2. | It has counted a majority: n1, n3 and n4.",
        "n2, n3, n4 and n5 learn from n1 that entry 2 is committed. | n1’s message carries its commit index.",
        "The request succeeded. |",
        "Leader n1 sends heartbeats, so that no one times out. | They go to n2, n3, n4 and n5.",
        "n2, n3, n4 and n5 hear the leader and reset their timers. | n1’s heartbeat has no entries, and compares no logs.",
        "Leader n1 sends heartbeats, so that no one times out. | They go to n2, n3, n4 and n5.",
      ]
    `);
    expect(captionsOf(steps, CHINESE)).toMatchInlineSnapshot(`
      [
        "客户端 1 执行“put color blue”。 |",
        "n2 把请求转发给 n1：只有 Leader 能决定。 | Follower 不能独自处理这个请求。",
        "Leader n1 追加条目 2。 | 条目记下当前任期 1，并发往 n2、n3、n4、n5。",
        "n2、n3、n4、n5 追加条目 2：条目 1 匹配。 | 条目 1 与 n1 的一样，都属于任期 1。",
        "n1 提交条目 2。 | 已计入 n1、n3、n4，达到多数派。",
        "n2、n3、n4、n5 从 n1 得知条目 2 已提交。 | n1 的消息带来了 commit index。",
        "请求成功。 |",
        "Leader n1 发送心跳，以免其他节点超时。 | 心跳发往 n2、n3、n4、n5。",
        "n2、n3、n4、n5 收到 Leader 的心跳，重置计时器。 | n1 的心跳不带条目，也不比较日志。",
        "Leader n1 发送心跳，以免其他节点超时。 | 心跳发往 n2、n3、n4、n5。",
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
        "Client 1 runs “get color”. |",
        "n2 forwards the request to n1: only the leader decides. | A follower cannot handle it alone.",
        "n1 checks that it still leads before the read. | The read index is 1. A round of heartbeats must confirm it.",
        "n1 confirms that it still leads. | n4’s reply completes the count, so the read may go on.",
        "n2 may read once it has applied entry 1. | The read index is 1, and n2 has applied up to entry 1.",
        "The request succeeded. |",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('an election', async () => {
    const run = openWith({ type: 'crash', member: 1 });
    const steps = await stepUntil(run, () => leadersOf(run).length > 0);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "n1 crashes. | It keeps only what is on its disk.",
        "n4 times out and starts a pre-vote. | n4 has not heard from leader n1 for 1.19 s.",
        "n2, n3 and n5 would vote for n4, whose log is new enough. | n2, n3 and n5 have the same last entry as n4: entry 1, of term 1.",
        "n4 wins the pre-vote and runs for term 2. | A candidate votes for itself, and asks the others for their votes.",
        "n2, n3 and n5 vote for n4, whose log is new enough. | n2, n3 and n5 have the same last entry as n4: entry 1, of term 1.",
        "n4 wins term 2 with 3 of 5 votes. | n4 has the votes of n2, n4 and n5. It appends the empty entry 2.",
      ]
    `);
    expect(captionsOf(steps, CHINESE)).toMatchInlineSnapshot(`
      [
        "n1 宕机。 | 只有已写入磁盘的内容会保留。",
        "n4 超时，发起 PreVote。 | n4 已有 1.19 s 没收到 Leader n1 的消息。",
        "n2、n3、n5 愿意投票给 n4：对方的日志够新。 | n4 和 n2、n3、n5 的日志都止于条目 1（任期 1）。",
        "n4 通过 PreVote，竞选任期 2。 | 先投票给自己，再向其他节点请求选票。",
        "n2、n3、n5 投票给 n4：对方的日志够新。 | n4 和 n2、n3、n5 的日志都止于条目 1（任期 1）。",
        "n4 以 5 票中的 3 票赢得任期 2。 | n4 的选票来自 n2、n4、n5。随即追加空条目 2。",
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
    const steps = await stepUntil(run, (all) => captionsOf(all.slice(-1))[0]?.includes('replaces') === true);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "Network partitioned. |",
        "Client 1 runs “put color red”. |",
        "Leader n1 appends entry 2. | The entry has the leader’s term, 1, and goes to n2, n3, n4 and n5.",
        "n2 appends entry 2, as entry 1 matches. | n2 has term 1 at prevLogIndex 1, as n1 does.",
        "n4 times out and starts a pre-vote. | n4 has not heard from leader n1 for 1.19 s.",
        "n3 and n5 would vote for n4, whose log is new enough. | n3 and n5 have the same last entry as n4: entry 1, of term 1.",
        "n4 wins the pre-vote and runs for term 2. | A candidate votes for itself, and asks the others for their votes.",
        "n3 and n5 vote for n4, whose log is new enough. | n3 and n5 have the same last entry as n4: entry 1, of term 1.",
        "n4 wins term 2 with 3 of 5 votes. | n4 has the votes of n3, n4 and n5. It appends the empty entry 2.",
        "n3 and n5 append entry 2, as entry 1 matches. | n3 and n5 have term 1 at prevLogIndex 1, as n4 does.",
        "n4 commits entry 2. | It has counted a majority: n3, n4 and n5.",
        "n3 and n5 learn from n4 that entry 2 is committed. | n4’s message carries its commit index.",
        "Client 1 runs “put color blue”. |",
        "Leader n4 appends entry 3. | The entry has the leader’s term, 2, and goes to n3 and n5.",
        "n3 and n5 append entry 3, as entry 2 matches. | n3 and n5 have term 2 at prevLogIndex 2, as n4 does.",
        "n4 commits entry 3. | It has counted a majority: n3, n4 and n5.",
        "The request succeeded. |",
        "n3 and n5 learn from n4 that entry 3 is committed. | n4’s message carries its commit index.",
        "Partition healed. |",
        "n3, n4 and n5 reject n1, the leader of an old term. | n1 sends term 1, but n3, n4 and n5 are in term 2.",
        "n1 sees the higher term 2 and becomes a follower. | n4’s message has term 2, and n1 was in term 1.",
        "n4 sends entries 2 and 3, which n2 has not confirmed. | n2’s nextIndex is 2.",
        "n4 sends entries 2 and 3, which n1 has not confirmed. | n1’s nextIndex is 2.",
        "n2 replaces its conflicting entry 2. | Entry 1 matches in term 1. At entry 2, n4 has term 2, and n2 had 1.",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('the repair of two logs by the paper’s rules, which takes at most twelve', async () => {
    const run = openWithLogs(3, DIVERGED);
    const steps = await stepUntil(run, () => haveEqualLogs(run));
    expect(steps.length).toBeLessThanOrEqual(12);
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "n3 times out and runs for term 4. | The timeout of n3 was triggered on purpose.",
        "n1 and n2 vote for n3, whose log is new enough. | The last terms decide: n3 has 3, and n1 has 2.",
        "n3 wins term 4 with 2 of 3 votes. | n3 has the votes of n2 and n3. It appends the empty entry 6.",
        "n2 rejects: its entry 5 is not the leader’s. | n3 has term 3 at prevLogIndex 5, and n2 has term 2.",
        "n3 backs up to entry 4 after n2’s rejection. | n2’s nextIndex drops to 4 at once: the rejection hints at which entries cannot match.",
        "n3 backs up to entry 4 after n1’s rejection. | n1’s nextIndex drops to 4 at once: the rejection hints at which entries cannot match.",
        "n2 replaces its conflicting entries 4 and 5. | Entry 3 matches in term 2. At entry 4, n3 has term 3, and n2 had 2.",
        "n1 appends entries 4 to 6, as entry 3 matches. | n1 has term 2 at prevLogIndex 3, as n3 does.",
      ]
    `);
    expect(captionsOf(steps, CHINESE)).toMatchInlineSnapshot(`
      [
        "n3 超时，竞选任期 4。 | n3 的超时是人为触发的。",
        "n1、n2 投票给 n3：对方的日志够新。 | 先比末尾条目的任期：n3 是 3，n1 是 2。",
        "n3 以 3 票中的 2 票赢得任期 4。 | n3 的选票来自 n2、n3。随即追加空条目 6。",
        "n2 拒绝：条目 5 与 Leader 的不同。 | 在 prevLogIndex 5 处，n3 是任期 3，n2 是任期 2。",
        "n3 被 n2 拒绝，退到条目 4 重试。 | n2 的 nextIndex 退到 4：根据拒绝消息中的提示，一次跳过不可能匹配的条目。",
        "n3 被 n1 拒绝，退到条目 4 重试。 | n1 的 nextIndex 退到 4：根据拒绝消息中的提示，一次跳过不可能匹配的条目。",
        "n2 替换掉冲突的条目 4–5。 | 条目 3（任期 2）匹配。在条目 4 处，n3 是任期 3，n2 原本是 2。",
        "n1 追加条目 4–6：条目 3 匹配。 | 条目 3 与 n3 的一样，都属于任期 2。",
      ]
    `);
    await expectSameStepsInThePast(run, steps);
  });

  it('a refusal that a switch has caused, or that a student must judge, does not blame an older log', async () => {
    const voteOf = async (run: Run) => (await stepUntil(run, (all) => all.length === 2))[1];
    const wrong = await voteOf(openWithLogs(2, [[1], [1, 1], [1, 1]], { unsafe: ['strictly-newer-log'] }));
    const right = await voteOf(openWithLogs(2, DIVERGED));
    assert(wrong !== undefined && right !== undefined);
    expect(formatStep(ENGLISH, wrong, { clock: formatClock }).statement).toBe('n3 refuses n2.');
    expect(formatStep(ENGLISH, right, { clock: formatClock, isNeutral: true }).statement).toBe('n3 refuses n2.');
  });

  it('a vote for the longest log, which names Figure 2 as the source of the rule that it breaks', async () => {
    const steps = await stepUntil(
      openWithLogs(
        2,
        [
          [1, 2],
          [1, 1, 1],
          [1, 2],
        ],
        { unsafe: ['longest-log-wins'] },
      ),
      (all) => all.length === 2,
    );
    expect(captionsOf(steps).at(-1)).toContain('Figure 2 says that the later last term wins');
  });

  it('a refusal because of a kept vote, which is of an earlier term unless a student must find that', async () => {
    const { scenario, journal } = (await loadLabRun('keep-vote')).run;
    const crash = journal.find(({ action }) => action.type === 'crash') ?? expect.unreachable();
    const run = openInlineRun(scenario, journal, crash.at + 1);
    const refusal = (await stepUntil(run, (all) => captionsOf(all).some((caption) => caption.includes('refuses')))).at(-1);
    assert(refusal !== undefined);
    expect(formatStep(ENGLISH, refusal, { clock: formatClock }).statement).toBe(
      'n3 refuses n2, having voted for n1 in an earlier term.',
    );
    expect(JSON.stringify(formatStep(ENGLISH, refusal, { clock: formatClock, isNeutral: true }))).not.toContain('earlier');
  });

  it('a candidate whose log is too old', async () => {
    const run = openWithLogs(2, DIVERGED);
    const steps = await stepUntil(run, (all) => all.length === 2);
    expect(captionsOf(steps).at(-1)).toMatchInlineSnapshot(
      `"n3 refuses n2 for its older log, but n1 votes for it. | The last terms decide: n2 has 2, and n3 has 3."`,
    );
    expect(marksOf(run)).toEqual(['n1 3:2 granted', 'n2 5:2', 'n3 5:3 refused']);
  });

  it('the paper’s Figure 7', async () => {
    const { scenario } = await loadScene('figure7');
    const run = openInlineRun(scenario, [{ at: 1, order: 0, action: { type: 'electionTimeout', members: [1] } }], 1);
    const steps = await stepUntil(run, () => haveEqualLogs(run));
    expect(captionsOf(steps)).toMatchInlineSnapshot(`
      [
        "n1 times out and runs for term 8. | The timeout of n1 was triggered on purpose.",
        "n4 and n5 refuse n1 for its older log, but n2, n3, n6 and n7 vote for it. | n4 ends in term 6 like n1, so length decides: n1 has 10 entries, and n4 has 11.",
        "n1 wins term 8 with 4 of 7 votes. | n1 has the votes of n1, n2, n3 and n6. It appends the empty entry 11.",
        "n7 rejects: its entry 10 is not the leader’s. | n1 has term 6 at prevLogIndex 10, and n7 has term 3.",
        "n1 backs up to entry 10 after n2’s rejection. | n2’s nextIndex drops to 10, because the logs do not match there.",
        "n1 backs up to entry 5 after n3’s rejection. | n3’s nextIndex drops to 5 at once: the rejection hints at which entries cannot match.",
        "n1 backs up to entry 6 after n6’s rejection. | n6’s nextIndex drops to 6 at once: the rejection hints at which entries cannot match.",
        "n1 backs up to entry 4 after n7’s rejection. | n7’s nextIndex drops to 4 at once: the rejection hints at which entries cannot match.",
        "n2 appends entries 10 and 11, as entry 9 matches. | n2 has term 6 at prevLogIndex 9, as n1 does.",
        "n3 appends entries 5 to 11, as entry 4 matches. | n3 has term 4 at prevLogIndex 4, as n1 does.",
        "n6 replaces its conflicting entries 6 and 7. | Entry 5 matches in term 4. At entry 6, n1 has term 5, and n6 had 4.",
        "n7 replaces its conflicting entries 4 to 11. | Entry 3 matches in term 1. At entry 4, n1 has term 4, and n7 had 2.",
      ]
    `);
  });

  it('an entry of an earlier term, which a majority does not commit', async () => {
    const run = openWithLogs(1, [[1, 2], [1], [1]], { oneEntry: true });
    const isHeld = ({ subject }: PlaybackStep) => subject.type === 'decision' && subject.alike[0].use.rule === 'leaderCommit';
    const steps = await stepUntil(run, (all) => all.some(isHeld));
    expect(captionsOf(steps).at(-1)).toMatchInlineSnapshot(
      `"n1 cannot yet commit entry 2, of an earlier term. | n1 has counted 2 of 3, but the entry is of term 2, not of its own term 3."`,
    );
    expect(captionsOf(steps).filter((caption) => caption.includes('not confirmed'))).toEqual([]);
    expect(marksOf(run)).toMatchInlineSnapshot(`
      [
        "n1 2:2",
        "n3 2:2",
      ]
    `);
  });

  it('an election, whose ordinary fsyncs the Rules panel shows at the next step', async () => {
    const run = openWith({ type: 'crash', member: 1 });
    const steps = await stepUntil(run, () => leadersOf(run).length > 0);
    const saving = steps.flatMap(({ decisions }) => decisions.filter(({ uses }) => uses.some(({ rule }) => rule === 'persist')));
    expect(saving.map(({ member }) => member).sort()).toEqual([2, 3, 4, 5]);
  });

  it('two members that time out together', async () => {
    const run = openWith({ type: 'electionTimeout', members: [2, 3] });
    const steps = await stepUntil(run, (all) => all.length === 1);
    expect(captionsOf(steps)).toEqual([expect.stringMatching(/^n2 and n3 time out and start a pre-vote\./)]);
  });

  it('a leader that ignores the hint, which backs up by one entry', async () => {
    const run = openWithLogs(1, [[1, 1, 1], [1], [1, 1, 1]], { unsafe: ['ignore-rejection-hint'] });
    const steps = await stepUntil(run, () => haveEqualLogs(run));
    const reasons = captionsOf(steps).flatMap((caption) => /n2’s nextIndex drops (.*)/.exec(caption)?.[1] ?? []);
    expect(reasons).toEqual([3, 2].map((index) => `to ${index}, because the logs do not match there.`));
  });

  it('a slow disk, whose fsync is a step', async () => {
    const journal = [{ at: 3_050_000, order: 0, action: put(1, 1, 'color', 'blue') }];
    const run = openInlineRun({ ...SCENARIO, diskSync: 30_000 }, journal, 3_050_000);
    const steps = await stepUntil(run, () => hasEnded(run));
    expect(captionsOf(steps).filter((caption) => caption.includes('saving'))).toMatchInlineSnapshot(`
      [
        "n1 finishes saving entry 2 to disk. | A member confirms nothing until its disk has it.",
        "n2, n3, n4 and n5 finish saving entry 2 to disk. | A member confirms nothing until its disk has it.",
      ]
    `);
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
    expect(captionsOf(steps).at(-1)).toMatch(/^n4 times out again .* \| At 00:0\d\.\d{3}: n4 has not won/);
  });
});

describe('a click on a phase shows', () => {
  async function linesOfPhases(run: Run, type: string): Promise<string[]> {
    await run.advanceTo(run.live() + 2 * SECOND);
    const frame = run.frame();
    const operation = [...frame.phaseTable.values()].findLast(
      (each) => each.type === type && (!('call' in each) || each.call.id === 1),
    );
    assert(operation !== undefined);
    const lines: string[] = [];
    for (const phase of phasesOf(frame, operation).filter(({ from }) => from !== undefined)) {
      const target = phaseTargetOf(operation, phase, run.live());
      const step = await run.query('phaseStep', target.searchEnd, target);
      lines.push(`${phase.phase}: ${step && formatStep(ENGLISH, step, { clock: formatClock }).statement}`);
    }
    return lines;
  }

  it('the steps of its own put, although another runs at the same time', async () => {
    const journal = [put(2, 1, 'other', 'key'), put(1, 2, 'color', 'blue')].map((action, order) => ({
      at: 3_050_000,
      order,
      action,
    }));
    expect(await linesOfPhases(openInlineRun(SCENARIO, journal, 3_050_000), 'write')).toMatchInlineSnapshot(`
      [
        "asked: n2 forwards the request to n1: only the leader decides.",
        "replicating: n2, n3, n4 and n5 append entry 3, as entry 2 matches.",
        "committed: n1 commits entry 3.",
        "answered: The request succeeded.",
      ]
    `);
  });

  it('the steps of a repair', async () => {
    expect(await linesOfPhases(openWithLogs(3, [[1, 1, 2, 3, 3], ...DIVERGED.slice(1)]), 'repair')).toMatchInlineSnapshot(`
      [
        "check: n2 rejects: its entry 5 is not the leader’s.",
        "backUp: n3 backs up to entry 4 after n2’s rejection.",
        "overwrite: n2 replaces its conflicting entries 4 and 5.",
        "caughtUp: undefined",
      ]
    `);
  });

  it('the steps of an election', async () => {
    expect(await linesOfPhases(openWith({ type: 'crash', member: 1 }), 'election')).toMatchInlineSnapshot(`
      [
        "timeout: n4 times out and starts a pre-vote.",
        "preVote: n2, n3 and n5 would vote for n4, whose log is new enough.",
        "vote: n2, n3 and n5 vote for n4, whose log is new enough.",
        "leader: n4 wins term 2 with 3 of 5 votes.",
      ]
    `);
  });
});

describe.each([1, 10, 120])('after %i idle seconds, Previous step', (seconds) => {
  it.each<[string, Action, number]>([
    ['the end of a put', put(1, 2, 'color', 'blue'), 7],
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

/**
 * Sentences about progress, and advice, in real runs. Each situation also tests its claims by experiment.
 *
 * @module-tag long
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { createPrng } from '../../../src/base/index.ts';
import { testClaim } from '../../../src/cli/sim/claims/experiments.ts';
import { rangeRequest } from '../../../src/console/program/defaultRequests.ts';
import { loadMessages, type Messages } from '../../../src/i18n/index.ts';
import { type Action, actInline } from '../../../src/sim/index.ts';
import { type Claim, claimsOf, explain, isAvailable, modelOf } from '../../../src/view/index.ts';
import { askAt } from '../observedRun.ts';
import { cluster } from './cluster.ts';

type Cluster = ReturnType<typeof cluster>;

const PAPER = { seed: 21, boot: 'lean', preVote: false, checkQuorum: false } as const;

const ENABLE_AUTH = [
  { type: 'authUserAdd', name: 'root', password: 'pw', noPassword: false },
  { type: 'authUserGrantRole', user: 'root', role: 'root' },
  { type: 'authEnable' },
] as const;

let chinese: Messages;
beforeAll(async () => {
  chinese = await loadMessages('zh');
});

const verdictOf = ({ run }: Cluster, claim: Claim) => testClaim(run, claim, createPrng(1, 'claims')).type;

/** The page makes a claim of this type, and the experiment confirms it. */
function expectTrueClaim(scene: Cluster, type: Claim['type']): Claim {
  const claim = claimsOf(scene.frame()).find((each) => each.type === type);
  if (claim === undefined) throw new Error(`no claim of type ${type}`);
  expect(verdictOf(scene, claim)).toBe('true');
  return claim;
}

function waitUntil({ wait }: Cluster, holds: () => boolean, step = 0.005): void {
  for (let time = 0; time < 5 && !holds(); time += step) wait(step);
  expect(holds()).toBe(true);
}

describe('advice', () => {
  it('offers any one of three stopped members, also without PreVote', () => {
    const scene = cluster(5, PAPER);
    scene.fault('stop 3', 'stop 4', 'stop 5');
    expect(scene.failedPut(1)).toContain('To retry, start any one of n3, n4 and n5.');
    expectTrueClaim(scene, 'succeeds');
  });

  it('offers any two of four, and claims that one is too few', () => {
    const scene = cluster(5, PAPER);
    scene.fault('stop 1', 'stop 3', 'stop 4', 'stop 5');
    expect(scene.failedPut(2)).toContain('start any two of n1, n3, n4 and n5.');
    expect(scene.hintOf(scene.deadline(2), chinese)).toContain('启动 n1、n3、n4、n5 中的任意 2 个');
    const tooFew = claimsOf(scene.frame()).filter((claim) => claim.type === 'fails' && claim.repairs.length === 1);
    expect(tooFew.slice(0, 2).map((claim) => verdictOf(scene, claim))).toEqual(['true', 'true']);
    const repairs = [1, 3].map((member) => ({ type: 'restart', member }) as const);
    expect(verdictOf(scene, { type: 'fails', request: 'write', member: undefined, repairs })).toBe('false');
  });

  it('names the member that was asked apart from the choice', () => {
    const { fault, hintOf, deadline } = cluster(5);
    fault('stop 1', 'stop 2', 'stop 3', 'stop 4');
    expect(hintOf(deadline(1))).toContain('start n1 and start any one of n2, n3 and n4');
  });

  it('does not present a repair as needed if the request may succeed without it', () => {
    const { fault, hintOf, deadline } = cluster();
    fault('stop 1', 'stop 2', 'loss all 20%');
    expect(hintOf(deadline(3))).toMatch(/start n1 or n2 and undo “Losing 20% .*” \(fewer repairs may be enough\)\./);
  });

  it('repairs one of two stalled disks', () => {
    const { fault, failedPut } = cluster();
    fault('disk 1 stall', 'disk 2 stall');
    expect(failedPut(3)).toContain('repair n1’s disk, or repair n2’s disk.');
  });
});

describe('an entry', () => {
  it('is being replicated if the leader certainly commits it', () => {
    const scene = cluster();
    scene.put(3);
    scene.wait(0.005);
    expect(scene.page()).toContain('The put is in progress.');
    expect(verdictOf(scene, { ...expectTrueClaim(scene, 'commitsEntry'), type: 'entryBlocked' } as Claim)).toBe('false');
  });

  it('is blocked if one follower is down and the snapshot of the other is dropped', () => {
    const scene = cluster(3, { seed: 21, snapshotCount: 5, catchUpEntries: 2 });
    scene.fault('stop 3');
    for (let i = 0; i < 12; i++) scene.put(2);
    scene.wait(2);
    scene.fault('drop MsgSnap 2>3', 'start 3');
    scene.wait(7.5);
    scene.fault('stop 1');
    scene.put(2);
    scene.wait(1);
    expect(scene.page()).toMatch(
      /The put cannot be committed for now\. Blocked by faults: dropping every MsgSnap on n2 → n3; n1 is down\./,
    );
    expect(scene.page(chinese)).toContain('put 请求暂时无法提交');
    expectTrueClaim(scene, 'entryBlocked');
  });

  it.each([
    ['drop MsgAppResp all', 'The put cannot be committed for now. Blocked by a fault: dropping every MsgAppResp on all links.'],
    ['hold MsgApp all', 'The put cannot be committed for now. Blocked by a fault: holding every MsgApp on all links.'],
    ['slow all 400ms', 'The put is waiting.'],
  ])('under “%s”: %s', (line, sentences) => {
    const { fault, put, wait, page } = cluster();
    fault(line);
    put(3);
    wait(0.05);
    expect(page()).toContain(sentences);
  });
});

it('a leader confirms a read with a majority only if it gets the responses', () => {
  const pageOfRead = (...lines: string[]) => {
    const { fault, ask, wait, page } = cluster();
    fault(...lines);
    ask(3, rangeRequest('a', ''));
    wait(0.005);
    return page();
  };
  expect(pageOfRead()).toMatch(/n3 confirms with a majority that it is still the leader/);
  expect(pageOfRead('drop MsgHeartbeatResp all')).toContain('The get is waiting. Blocked by a fault');
  expect(pageOfRead('slow all 400ms')).not.toMatch(/confirms (that|with a majority)/);
});

describe('a candidate', () => {
  it.each([3, 5])('with the shortest of %i logs cannot win, before any voter has responded', (members) => {
    const scene = cluster(members, PAPER);
    const leader = scene.frame().lastLeader;
    const stale = leader === 3 ? 1 : 3;
    scene.fault(`isolate ${stale}`);
    scene.put(leader);
    scene.wait(5);
    scene.fault(`rejoin ${stale}`, `timeout ${stale}`);
    scene.wait(0.004);
    expectTrueClaim(scene, 'loses');
  });

  it('becomes leader with one more vote if nothing can interfere', () => {
    const scene = cluster(3, PAPER);
    scene.fault(`stop ${scene.frame().lastLeader}`);
    waitUntil(scene, () => claimsOf(scene.frame()).some((claim) => claim.type === 'wins' && !claim.isPreVote));
    expect(verdictOf(scene, { ...expectTrueClaim(scene, 'wins'), type: 'loses' } as Claim)).toBe('false');
  });

  it('cannot win while the votes are held on all links', () => {
    const scene = cluster(3, { seed: 21 });
    scene.fault('hold MsgVoteResp all', 'stop 2');
    scene.wait(2.2);
    expect(scene.page()).toContain('holding every MsgVoteResp on all links');
    expect(scene.page(chinese)).toContain('所有链路');
  });
});

it.each([
  ['pause 3', 'n1 waits for a stalled fsync; n3 is paused.'],
  ['stop 3', 'n1 waits for a stalled fsync; n3 is down.'],
])('a stalled disk shares the blame for a lost quorum with “%s”', (line, sentence) => {
  const { fault, put, wait, page } = cluster(3, { seed: 21 });
  fault('disk 1 stall', line);
  put(2);
  wait(0.5);
  expect(page()).toContain(sentence);
  wait(5);
  expect(page()).toContain(`No majority: n1’s disk is stalled. ${sentence}`);
});

describe('a member that is not ready', () => {
  it('waits for its start-up entry, and no login is mentioned', () => {
    const { fault, wait, ask, hintOf, deadline } = cluster(3, { seed: 21 });
    fault('stop 1', 'stop 2', 'stop 3', 'start 1');
    wait(0.3);
    ask(1, rangeRequest('a', ''));
    wait(5.5);
    expect(hintOf(deadline(1, 'range'))).toContain('it had yet to apply its own start-up entry.');
    expect(hintOf(deadline(1, 'range'), chinese)).not.toContain('登录');
  });

  it('waits for the login if the token is newer than its log', () => {
    const { run, ask, wait, hintOf, deadline } = cluster();
    for (const request of ENABLE_AUTH) {
      ask(3, request);
      wait(0.2);
    }
    actInline(run, { ...askAt(1, 9, rangeRequest('a', '')), token: 'abc.1000' } as Action);
    wait(5.5);
    expect(hintOf(deadline(1, 'range'))).toContain('it had yet to apply the client’s login.');
  });
});

describe('the Raft paper’s cluster', () => {
  it('says that only the new leader commits, while a shared follower ignores the old one', () => {
    const scene = cluster(3, PAPER);
    scene.fault('cut 2-3');
    scene.wait(8);
    expect(explain(scene.frame()).leaderStatus).toMatchObject({ type: 'twoLeaders', current: 'n3', canCommit: true });
    expectTrueClaim(scene, 'commits');
  });

  it('is certain that nothing commits under a leader that sends but receives nothing', () => {
    const scene = cluster(3, PAPER);
    scene.fault('cut 1>2', 'cut 3>2');
    scene.wait(3);
    expect(isAvailable(modelOf(scene.frame()))).toBe('no');
    expect(verdictOf(scene, { type: 'cannotCommit', members: [1, 2, 3] })).toBe('true');
  });
});

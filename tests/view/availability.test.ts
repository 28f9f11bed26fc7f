/**
 * What the headline, Now and the group labels say in real runs where a count of cuts and crashes would mislead.
 *
 * @module-tag long
 */

import { expect, it } from 'vitest';
import { createPrng } from '../../src/base/index.ts';
import { testClaim } from '../../src/cli/sim/claims/experiments.ts';
import { settledIndexOf } from '../../src/console/index.ts';
import { rangeRequest } from '../../src/console/program/defaultRequests.ts';
import { loadLabRun } from '../../src/lessons/index.ts';
import { controlContextOf } from '../../src/runs/faults/controlContext.ts';
import { readFaultCommand } from '../../src/runs/index.ts';
import { actInline, createInlineRun, freshScenario, type Scenario, SECOND } from '../../src/sim/index.ts';
import { memberOf } from '../../src/sim/kernel/state.ts';
import { remediesOf } from '../../src/view/availability/index.ts';
import { explainActiveFaults } from '../../src/view/facts/blockingFaults.ts';
import { pendingWriteOutcomeOf } from '../../src/view/facts/requestState.ts';
import {
  activeFaultsOf,
  canServe,
  catchUp,
  claimsOf,
  committedTerm,
  endpointAbility,
  explain,
  type Frame,
  islandAbility,
  membershipStatusOf,
  modelOf,
  nowOf,
  toleranceOf,
  writeOutcomeOf,
} from '../../src/view/index.ts';
import { isSettled } from '../../src/view/selectors/pendingWork.ts';
import { statementOf, waitingStatement } from './headlineText.ts';
import { askAt, observe, putAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';

/** A cluster at 3 s. Of three members, n3 leads. */
function cluster(members = 3, more: Partial<Scenario> = {}) {
  const run = createInlineRun({ ...freshScenario(members, 1), boot: 'etcd', ...more });
  const advance = observe(run);
  let { frame } = advance(3 * SECOND);
  let calls = 0;
  const wait = (seconds: number) => {
    ({ frame } = advance(run.kernel.now + Math.round(seconds * SECOND)));
  };
  return {
    run,
    wait,
    frame: () => frame,
    page: () =>
      pageSentences(frame, ['statement', 'now'])
        .map(([, sentence]) => sentence)
        .join(' '),
    put(member: number) {
      actInline(run, putAt(member, ++calls, 'a', `${calls}`));
      wait(0.2);
    },
    fault(...lines: string[]) {
      for (const line of lines) {
        const { faults, output } = readFaultCommand(line, { ...controlContextOf(run), freeWall: 1 }, 'en');
        expect(faults, output).not.toEqual([]);
        for (const fault of faults) actInline(run, fault);
        wait(0.001);
      }
    },
  };
}

it('promises no message to a member that loses them all', () => {
  const { fault, wait, page, frame } = cluster();
  fault('loss 3 100%');
  for (let step = 0; step < 80; step++) {
    wait(0.05);
    expect(page()).not.toMatch(/next message from|catching up/);
  }
  expect(page()).toContain(statementOf({ type: 'steppedDown', member: 'n3', term: 2, cause: 'noQuorum' }));
  expect(frame().members.map((member) => canServe(modelOf(frame()), member, 'write'))).toEqual(['yes', 'yes', 'no']);
});

it('claims no fault tolerance with two stalled disks, before any write', () => {
  const { fault, page } = cluster();
  expect(page()).toContain('Any 1 of 3 members may fail.');
  fault('disk 1 stall', 'disk 2 stall');
  expect(page()).not.toContain('may fail');
});

it('does not take the PreVotes of a former leader for heartbeats', () => {
  const { fault, put, wait, run } = cluster();
  fault('disk 1 stall', 'stop 2');
  put(3);
  wait(8);
  expect(run.kernel.now - (run.hosts.get(1)?.leaderHeardAt ?? Number.NaN)).toBeGreaterThan(5 * SECOND);
});

it('counts both majorities of a joint configuration, and advises what is enough', () => {
  const { run, fault, wait, page, frame } = cluster(3, { boot: 'lean', electionTimeouts: { 1: [10], 2: [14], 3: [18], 4: [19] } });
  wait(4);
  actInline(run, askAt(1, 1, { type: 'memberReplace', id: memberOf(run.kernel, 3).id, peerUrls: ['http://n4:2380'] }));
  wait(0.018);
  fault('stop 2');
  wait(0.1);
  expect(page()).toContain('n1 reaches 1 of the 3 new voters');
  wait(4);
  expect(page()).toContain('The new members need a majority too, 2 of 3, but only 1 is running.');
  expect(page()).not.toMatch(/Heal|2 of 4/);
  expect(frame().islands).toMatchObject([{ members: [1, 3], reached: 1, needed: 2 }]);
});

it('does not advise starting a wiped member', () => {
  const { fault, wait, frame } = cluster();
  fault('stop 2', 'wipe 2', 'start 2', 'stop 1');
  wait(4);
  expect(remediesOf(modelOf(frame()))).toMatchObject([{ starts: [{ members: ['n1'] }] }]);
});

it('says that a member is behind, not catching up, while its entries are dropped', () => {
  const { fault, put, wait, page, frame } = cluster();
  fault('drop MsgApp 3>1');
  for (let i = 0; i < 5; i++) put(2);
  wait(1);
  expect(page()).toContain('n1 has old data');
  expect(page()).not.toContain('catching up');
  expect(frame().members.map((member) => catchUp(frame(), member))).toEqual([undefined, undefined, undefined]);
});

it.each(['loss all 70%', 'slow all 700ms'])('predicts nothing after %s', (line) => {
  const { fault, page, frame } = cluster();
  fault(line);
  expect(page()).not.toMatch(/fault tolerance|may fail/);
  expect(claimsOf(frame()).filter((claim) => !('repairs' in claim))).toEqual([]);
});

it.each([[['stop 1', 'pause 2']], [['isolate 1', 'isolate 2']], [['stop 1', 'stop 2', 'isolate 3']], [['pause 5', 'isolate 4']]])(
  'is certain at every moment after %j',
  (lines) => {
    const { fault, wait, frame } = cluster(5);
    fault(...lines);
    for (let step = 0; step < 60; step++) {
      const now = frame();
      const answers = now.members.map((member) => canServe(modelOf(now), member, 'write'));
      expect(answers).not.toContain('uncertain');
      expect(now.islands.map((island) => islandAbility(now, island))).not.toContain('uncertain');
      expect(toleranceOf(modelOf(now)) !== undefined).toBe(answers.includes('yes'));
      if (!answers.includes('yes')) expect(remediesOf(modelOf(now))).not.toEqual([]);
      wait(0.07);
    }
  },
);

it('gives the heartbeat interval of the scenario, as the leader’s clock changes it', () => {
  const { fault, page, frame } = cluster(3, { options: { heartbeatInterval: 50_000 } });
  expect(page()).toContain('every 50\u00a0ms');
  fault(`clock ${frame().lastLeader} x0.5`);
  expect(page()).toMatch(/every 100.ms/);
});

it('uses each side’s own configuration without joint consensus', async () => {
  const { scenario, journal } = (await loadLabRun('no-joint-consensus')).run;
  const run = createInlineRun(scenario, { journal });
  const { frame } = observe(run)(8_417_000);
  const sideOfN2 = frame.islands.filter(({ members }) => members.includes(2));
  expect(sideOfN2.map((island) => [island.hasQuorum, islandAbility(frame, island)])).toEqual([[true, 'uncertain']]);
  expect(frame.members.filter((member) => membershipStatusOf(member) === 'removed')).toEqual([]);
});

it('says the same of a member as of its side, before and after the election', () => {
  const { fault, wait, frame } = cluster();
  const abilities = () => frame().members.map((member) => endpointAbility(frame(), member));
  expect(abilities()).toEqual(['commit', 'commit', 'commit']);
  fault('isolate 3');
  expect(frame().islands.map((island) => islandAbility(frame(), island))).toEqual(['elect', 'none']);
  expect(abilities()).toEqual(['elect', 'elect', 'none']);
  wait(5);
  expect(abilities()).toEqual(['commit', 'commit', 'none']);
  fault('heal');
  wait(3);
  fault('stop leader');
  expect(abilities().sort()).toEqual(['elect', 'elect', 'none']);
});

it('says "cannot commit" only once no direction works between a member and those that commit', () => {
  const { fault, put, frame } = cluster(5);
  const ofIslands = () => frame().islands.map((island) => islandAbility(frame(), island));
  const ofMembers = () => frame().members.map((member) => endpointAbility(frame(), member));
  const commitIndexOfN2 = () => frame().members[1]?.commitIndex ?? 0;
  fault('cut 2,3,4,5>1', 'cut 2>3,4,5');
  const before = commitIndexOfN2();
  put(1);
  expect(commitIndexOfN2()).toBe(before + 1);
  expect(ofIslands()).toEqual(['uncertain', 'uncertain', 'commit']);
  expect(ofMembers()[0]).toBe('uncertain');
  fault('split 1,2');
  expect(ofIslands()).toEqual(['none', 'none', 'commit']);
  expect(ofMembers()[0]).toBe('none');
});

/** n1 has forced a new cluster beside n2 and n3. Both clusters are in term 3. */
function splitBrain() {
  const both = cluster(3, { electionTimeouts: { 1: [10], 2: [13], 3: [17] } });
  both.fault('isolate 1', 'stop 1', 'start 1 --force-new-cluster');
  both.wait(3);
  return both;
}

it('counts the old cluster beside a forced one by its own configuration, and sees no log conflict between them', () => {
  const { frame, page } = splitBrain();
  expect(frame().islands[1]).toMatchObject({ members: [2, 3], reached: 2, needed: 2, hasQuorum: true });
  expect(frame().islands.map((island) => islandAbility(frame(), island))).toEqual(['commit', 'uncertain']);
  expect(page()).not.toContain('overwrite');
});

it('does not say "No quorum" while the old cluster has a leader and the forced one is down', () => {
  const { fault, page } = splitBrain();
  fault('stop 1');
  expect(page()).toContain('n2 leads the old cluster');
  expect(page()).not.toContain('No quorum');
});

it('does not take an entry of a forced cluster for a write to the old one', () => {
  const { fault, put, frame, page } = splitBrain();
  put(2);
  fault('stop 3');
  put(2);
  const open = frame().calls.filter(({ state }) => state === 'open');
  expect(open).toMatchObject([{ term: 3, index: 11 }]);
  expect(committedTerm(frame(), 11)).toBe(3);
  expect(open.map((call) => writeOutcomeOf(frame(), call))).toEqual(['open']);
  expect(page()).not.toContain('is committed');
  expect(settledIndexOf(frame(), { code: 'refused', error: 'timeout', open: { call: 2 } })).toBeUndefined();
});

it('measures a leader’s silence from the change that took its majority', () => {
  const { run, wait, page } = cluster(1);
  actInline(run, askAt(1, 1, { type: 'memberAdd', peerUrls: ['http://n2:2380'], isLearner: false }));
  wait(0.35);
  expect(page()).toMatch(/No majority has replied for 0\.3.s/);
});

it('names a learner among the holders of a conflicting entry', () => {
  const { run, fault, put, wait, page } = cluster();
  wait(4);
  actInline(run, askAt(3, 9, { type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: true }));
  wait(0.2);
  fault('start 4');
  wait(1);
  fault('split 1,2 | 3,4');
  put(3);
  wait(4);
  expect(page()).toContain('term 2 on n3 and n4');
});

it('does not say that the leader is confirming a read whose response is dropped', () => {
  const { run, fault, wait, page } = cluster();
  fault('drop MsgReadIndexResp 3>1');
  actInline(run, askAt(1, 1, rangeRequest('a', '')));
  wait(0.3);
  expect(page()).toContain(`${waitingStatement('get')} Blocked by a fault: dropping every MsgReadIndexResp`);
  expect(page()).not.toContain('confirms with a majority');
});

it('names the fault in the way before others', () => {
  const { fault, wait, frame } = cluster(5);
  const leader = frame().lastLeader;
  const [one, other] = [1, 2, 3].filter((member) => member !== leader);
  fault(`slow ${one} 20ms`, `slow ${other} 30ms`, 'loss all 70%');
  wait(0.01);
  expect(activeFaultsOf(frame())[0]?.description.is).not.toBe('loss');
  expect(explainActiveFaults(frame())).toHaveProperty('faults.0.is', 'loss');
});

it.each([
  ['nothing else', {}, [], true],
  ['its appends dropped', {}, ['drop MsgApp 1>3', 'drop MsgApp 2>3'], false],
  ['an unsafe switch', { unsafe: ['skip-prev-log-check'] }, [], false],
] as const)('predicts that a conflicting entry is overwritten only if it is: with %s', (_, more, faults, isPredicted) => {
  const { fault, put, wait, page, frame, run } = cluster(3, more);
  fault('isolate 3');
  put(3);
  wait(4);
  expect(nowOf(frame()).conflict?.terms[0]?.members).toEqual(['n3']);
  expect(page()).not.toContain('will overwrite');
  fault('heal', ...faults);
  const verdicts = new Set<string>();
  for (let step = 0; step < 75 && verdicts.size === 0; step++) {
    wait(0.002);
    const claim = claimsOf(frame()).find(({ type }) => type === 'overwritten');
    if (claim === undefined) continue;
    expect(page()).toContain('overwrites uncommitted entries: on n3');
    verdicts.add(testClaim(run, claim, createPrng(1, 'claims')).type);
  }
  expect([...verdicts]).toEqual(isPredicted ? ['true'] : []);
});

it('does not say that the leader is confirming a read whose response may be on a slow link', () => {
  const { run, fault, wait, page } = cluster();
  fault('slow 3>1 600ms');
  actInline(run, askAt(1, 1, rangeRequest('a', '')));
  wait(0.3);
  expect(page()).toContain('n1 has no response from n3');
});

it.each([
  ['drop MsgProp 1,2>3', 'on n1, n2 → n3'],
  ['drop MsgProp 3>1,2', 'on n3 → n1, n2'],
  ['drop MsgProp 3', 'on the links of n3 to n1 and n2'],
])('names the direction of %s', (line, scope) => {
  const { fault, page } = cluster();
  fault(line);
  expect(page()).toContain(scope);
});

it('promises no leadership transfer on shutdown, which may fail', () => {
  const { fault, wait, frame } = cluster();
  fault('drop MsgTimeoutNow all', 'shutdown 3');
  wait(0.5);
  expect(explain(frame()).activity?.type).toBe('transfer');
  wait(7);
  expect(frame().members.map(({ term }) => term)).toEqual([2, 2, 2]);
  expect(frame().members[2]?.health).toBe('stopped');
});

it('speaks of no other members when the only one is blocked in fsync', () => {
  const { fault, put, page } = cluster(1);
  fault('disk 1 stall');
  put(1);
  expect(page()).toContain('No majority: n1’s disk is stalled.');
});

it('does not say that a member applies a committed entry that its stalled disk lacks', () => {
  const { fault, put, wait, page, frame } = cluster(3, { storageWrites: 'async' });
  fault('disk 3 stall');
  put(1);
  wait(2);
  expect(frame().members.map(({ commitIndex, appliedIndex }) => commitIndex - appliedIndex)).toEqual([0, 0, 1]);
  expect(page()).toContain('n3 has old data');
  expect(isSettled(frame())).toBe(true);
});

const LED_BY_N1 = { electionTimeouts: { 1: [10], 2: [14], 3: [17] } };
const outcomesOf = (frame: Frame) => frame.calls.map((call) => pendingWriteOutcomeOf(frame, call));

it('does not call a write lost while it waits for a leader', () => {
  const { fault, put, wait, frame } = cluster(3, LED_BY_N1);
  fault('cut 1-3');
  wait(3);
  put(3);
  expect(outcomesOf(frame())).toEqual(['open']);
  fault('heal');
  wait(0.5);
  expect(frame().members.map(({ commitIndex }) => commitIndex)).toEqual([9, 9, 9]);
});

it('gives no interval of zero for heartbeats that a resumed member has just read', () => {
  const { fault, wait, frame } = cluster(3, LED_BY_N1);
  fault('pause 2', 'stop 3');
  wait(5);
  fault('resume 2');
  expect(pageSentences(frame(), ['refusal']).join()).toContain('it had heard from leader n1 within the last 0.1 s.');
});

it('labels the group of each leader as committing when half is a quorum', () => {
  const { fault, wait, frame } = cluster(4, { ...LED_BY_N1, unsafe: ['half-is-quorum'] });
  fault('split 1,2 | 3,4');
  wait(3);
  expect(frame().islands.map((island) => islandAbility(frame(), island))).toEqual(['commit', 'commit']);
});

it('says that a leader has removed itself', () => {
  const { run, wait, page } = cluster(3, LED_BY_N1);
  wait(5);
  actInline(run, askAt(1, 1, { type: 'memberRemove', id: memberOf(run.kernel, 1).id }));
  wait(0.3);
  expect(page()).toContain('n1 was removed, which made the majority 2 of 2.');
});

it('calls a write lost that waits for a leader at a removed member', () => {
  const { run, fault, put, wait, frame } = cluster(3, LED_BY_N1);
  wait(5);
  fault('isolate 3');
  actInline(run, askAt(1, 9, { type: 'memberRemove', id: memberOf(run.kernel, 3).id }));
  wait(3);
  put(3);
  expect(outcomesOf(frame()).at(-1)).toBe('lost');
});

/**
 * Property tests of quorums and configuration changes against naive reference implementations.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ok } from '../../../src/base/index.ts';
import {
  applySimpleChange,
  type ChangeContext,
  type ConfChangeOperation,
  type ConfState,
  describeConfig,
  EMPTY_CONF_STATE,
  EMPTY_CONFIG,
  enterJoint,
  etcdRules,
  invariantError,
  jointVoteResult,
  leaveJoint,
  type MemberId,
  quorumIndex,
  restoreMembership,
  type TrackedConfig,
  voteResult,
} from '../../../src/engine/raft/index.ts';
import { createProgress } from '../../../src/engine/raft/progress.ts';
import {
  ackQuorumIndex,
  createTracker,
  installConfig,
  isQuorumActive,
  trackerQuorumIndex,
} from '../../../src/engine/raft/tracker.ts';
import { scaled } from '../../scale.ts';
import { id, ids, upTo } from './harness.ts';

const context: ChangeContext = { rules: etcdRules, lastIndex: 10, maxInflight: 10, maxInflightBytes: 0 };
const emptyMembership: TrackedConfig = { config: EMPTY_CONFIG, progress: [] };

const voterSet = fc.uniqueArray(fc.integer({ min: 1, max: 12 }), { maxLength: 9 }).map(ids);
const ballots = fc
  .array(fc.tuple(fc.integer({ min: 1, max: 12 }), fc.boolean()), { maxLength: 12 })
  .map((list) => new Map(list.map(([n, yes]) => [id(n), yes])));

describe('quorum', () => {
  test('TestQuick: the committed index is the highest that more than half have reached', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 11 }), (acks) => {
        const expected = acks.length === 0 ? Number.POSITIVE_INFINITY : slowCommitted(acks);
        expect(quorumIndex(etcdRules, acks.slice(), acks.length)).toBe(expected);
      }),
      { numRuns: scaled(2000) },
    );
  });

  test('TestQuick: the same holds for many voters, where quickselect is used', async () => {
    const many = fc
      .integer({ min: 1, max: 20_000 })
      .chain((max) => fc.array(fc.integer({ min: 0, max }), { minLength: 20, maxLength: 300 }));
    await fc.assert(
      fc.property(many, (acks) => {
        const scratch = [...acks, 0, 99_999];
        expect(quorumIndex(etcdRules, scratch, acks.length)).toBe(slowCommitted(acks));
        expect(scratch.slice(acks.length)).toEqual([0, 99_999]);
      }),
      { numRuns: scaled(300) },
    );
  });

  test('only the first slots of a longer scratch array count', () => {
    expect(quorumIndex(etcdRules, [5, 4, 3, 99, 99], 3)).toBe(4);
  });

  test('the vote result matches an enumeration of all outcomes of the missing votes', async () => {
    await fc.assert(
      fc.property(voterSet, ballots, (voters, votes) => {
        expect(voteResult(etcdRules, voters, votes)).toBe(slowVote(voters, votes));
      }),
      { numRuns: scaled(400) },
    );
  });

  test('a joint vote combines both halves, in either order', async () => {
    await fc.assert(
      fc.property(voterSet, voterSet, ballots, (one, other, votes) => {
        const results = [slowVote(one, votes), slowVote(other, votes)];
        const expected = results.includes('VoteLost') ? 'VoteLost' : results.includes('VotePending') ? 'VotePending' : 'VoteWon';
        expect(jointVoteResult(etcdRules, one, other, votes)).toBe(expected);
        expect(jointVoteResult(etcdRules, other, one, votes)).toBe(expected);
      }),
      { numRuns: scaled(400) },
    );
  });

  test('a joint index, of logs or of reads, is the highest that both halves have reached', async () => {
    const matchIndexes = fc.array(fc.integer({ min: 0, max: 9 }), { minLength: 12, maxLength: 12 });
    await fc.assert(
      fc.property(voterSet, voterSet, matchIndexes, (one, other, indexes) => {
        const ack = (voter: MemberId) => indexes[Number(`0x${voter}`) - 1] ?? 0;
        const halves = [one, other].filter((half) => half.length > 0).map((half) => slowCommitted(half.map(ack)));
        const expected = Math.min(...halves); // Infinity if there are no voters
        const tracker = createTracker(10, 0);
        const allMembers = [...new Set([...one, ...other])].sort();
        const peers = allMembers.map((voter) => Object.assign(createProgress(voter, 10, false, 10, 0), { matchIndex: ack(voter) }));
        const config = { ...EMPTY_CONFIG, voters: one, votersOutgoing: other };
        installConfig(tracker, config, peers);
        expect(trackerQuorumIndex(etcdRules, tracker)).toBe(expected);
        expect(ackQuorumIndex(etcdRules, config, new Map(allMembers.map((voter) => [voter, ack(voter)])))).toBe(expected);
      }),
      { numRuns: scaled(400) },
    );
  });

  test('a quorum is active if the active voters could win an election in both halves', async () => {
    const active = fc.array(fc.boolean(), { minLength: 12, maxLength: 12 });
    await fc.assert(
      fc.property(voterSet, voterSet, active, fc.nat(12), (one, other, flags, learners) => {
        const isActive = (id: MemberId) => flags[Number(`0x${id}`) - 1] ?? false;
        const votes = (half: readonly MemberId[]) => new Map(half.map((voter) => [voter, isActive(voter)]));
        const expected = [one, other].every((half) => slowVote(half, votes(half)) === 'VoteWon');
        const tracker = createTracker(10, 0);
        const voters = new Set([...one, ...other]);
        const others = ids(upTo(learners)).filter((id) => !voters.has(id));
        const peers = [...voters, ...others].sort().map((id) => ({
          ...createProgress(id, 10, !voters.has(id), 10, 0),
          recentActive: isActive(id),
        }));
        installConfig(tracker, { ...EMPTY_CONFIG, voters: one, votersOutgoing: other, learners: others }, peers);
        expect(isQuorumActive(etcdRules, tracker)).toBe(expected);
      }),
      { numRuns: scaled(400) },
    );
  });

  test('any two quorums of one majority configuration intersect, for every size', () => {
    for (let size = 1; size <= 15; size++) expect(2 * etcdRules.quorumSize(size)).toBeGreaterThan(size);
  });
});

const operation = fc
  .tuple(
    fc.constantFrom('ConfChangeAddNode', 'ConfChangeRemoveNode', 'ConfChangeUpdateNode', 'ConfChangeAddLearnerNode'),
    fc.integer({ min: 2, max: 9 }),
  )
  .map(([type, number]): ConfChangeOperation => ({ type, nodeId: id(number) }));
/** Member 1 stays a voter, so that no change fails by removing all voters. */
const start = fc
  .array(operation, { maxLength: 8 })
  .map((operations) => applyOneByOne(applyOneByOne(emptyMembership, [add(1)]), operations));

describe('configuration changes', () => {
  test('TestConfChangeQuick: changes applied one by one equal a joint change, with or without auto-leave', async () => {
    await fc.assert(
      fc.property(start, fc.array(operation, { minLength: 1, maxLength: 8 }), (from, operations) => {
        const oneByOne = shape(applyOneByOne(from, operations));
        for (const autoLeave of [false, true]) {
          const joint = must(enterJoint(context, from, autoLeave, operations));
          expect(invariantError(joint)).toBeUndefined();
          expect(joint.config.autoLeave).toBe(autoLeave);
          expect(joint.config.votersOutgoing).toEqual(from.config.voters);
          expect(shape(must(leaveJoint(joint)))).toEqual(oneByOne);
        }
      }),
      { numRuns: scaled(400) },
    );
  });

  test('a failed change leaves everything as it was', () => {
    const from = applyOneByOne(emptyMembership, [add(1), add(2)]);
    const before = JSON.stringify(from);
    expect(applySimpleChange(context, from, [add(3), add(4)])).toMatchObject({ ok: false });
    expect(
      applySimpleChange(context, from, [
        { type: 'ConfChangeRemoveNode', nodeId: id(1) },
        { type: 'ConfChangeRemoveNode', nodeId: id(2) },
      ]),
    ).toEqual({
      ok: false,
      error: 'removed all voters',
    });
    must(enterJoint(context, from, true, [{ type: 'ConfChangeAddLearnerNode', nodeId: id(2) }]));
    expect(JSON.stringify(from)).toBe(before);
  });

  test('TestRestore: ConfState → configuration → ConfState is a round trip', async () => {
    const pool = fc.shuffledSubarray([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    await fc.assert(
      fc.property(
        pool,
        pool,
        fc.nat(9),
        fc.nat(3),
        fc.boolean(),
        fc.boolean(),
        (order, outgoingPool, split, next, isJoint, autoLeave) => {
          const voters = order.slice(0, Math.max(1, split));
          if (voters.length === 0) return;
          const learners = order.slice(Math.max(1, split));
          const outgoing = isJoint ? outgoingPool.filter((one) => !learners.includes(one)) : [];
          const learnersNext = outgoing.filter((one) => !voters.includes(one)).slice(0, next);
          const state: ConfState = {
            voters: ids(voters),
            votersOutgoing: ids(outgoing),
            learners: ids(learners),
            learnersNext: ids(learnersNext),
            autoLeave: outgoing.length > 0 && autoLeave,
          };
          const { config } = must(restoreMembership(context, state));
          for (const list of ['voters', 'votersOutgoing', 'learners', 'learnersNext'] as const) {
            expect(config[list]).toEqual([...state[list]].sort());
          }
          expect(config.autoLeave).toBe(state.autoLeave);
        },
      ),
      { numRuns: scaled(400) },
    );
    expect(must(restoreMembership(context, EMPTY_CONF_STATE)).config).toEqual(EMPTY_CONFIG);
  });

  test('each violated invariant has its error text', () => {
    const from = applyOneByOne(emptyMembership, [add(1), add(2)]);
    const { config, progress } = from;
    const errorWith = (changes: Partial<TrackedConfig['config']>, peers = progress) =>
      invariantError({ config: { ...config, ...changes }, progress: peers });
    const learner = progress.map((peer) => ({ ...peer, isLearner: peer.id === id(2) }));
    expect(errorWith({ voters: ids([1, 2, 0x10]) })).toBe('no progress for 16');
    expect(errorWith({ learnersNext: ids([2]) })).toBe('2 is in LearnersNext, but not Voters[1]');
    expect(errorWith({ votersOutgoing: ids([2]), learnersNext: ids([2]) }, learner)).toBe(
      '2 is in LearnersNext, but is already marked as learner',
    );
    expect(errorWith({ votersOutgoing: ids([2]), learners: ids([2]) })).toBe('2 is in Learners and Voters[1]');
    expect(errorWith({ learners: ids([2]) })).toBe('2 is in Learners and Voters[0]');
    expect(errorWith({ voters: ids([1]), learners: ids([2]) })).toBe('2 is in Learners, but is not marked as learner');
    expect(errorWith({ autoLeave: true })).toBe('AutoLeave must be false when not joint');
    expect(errorWith({})).toBeUndefined();
  });

  test('a configuration is formatted as in both etcd versions', () => {
    const config = {
      voters: ids([1, 0x1f]),
      votersOutgoing: ids([2, 3]),
      learners: ids([4]),
      learnersNext: ids([3]),
      autoLeave: true,
    };
    expect(describeConfig(config)).toBe('voters=(1 1f)&&(2 3) learners=(4) learners_next=(3) autoleave');
    expect(describeConfig(config, 'v3.6')).toBe('voters=(1 31)&&(2 3) learners=(4) learners_next=(3) autoleave');
    expect(describeConfig(EMPTY_CONFIG)).toBe('voters=()');
  });
});

function add(number: number): ConfChangeOperation {
  return { type: 'ConfChangeAddNode', nodeId: id(number) };
}

/** One change at a time. */
function applyOneByOne(from: TrackedConfig, operations: readonly ConfChangeOperation[]): TrackedConfig {
  return operations.reduce((membership, one) => must(applySimpleChange(context, membership, [one])), from);
}

function must<T>(result: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }): T {
  expect(result).toEqual(ok(expect.anything()));
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** The fields in which two memberships must agree. A retained progress and a re-created one may differ in the others. */
function shape({ config, progress }: TrackedConfig) {
  return { config, progress: progress.map((peer) => [peer.id, peer.isLearner]) };
}

function slowCommitted(acks: readonly number[]): number {
  for (let index = Math.max(...acks); ; index--) if (acks.filter((ack) => ack >= index).length * 2 > acks.length) return index;
}

function slowVote(voters: readonly MemberId[], votes: ReadonlyMap<MemberId, boolean>): string {
  if (voters.length === 0) return 'VoteWon';
  const missing = voters.filter((voter) => !votes.has(voter)).length;
  const yes = voters.filter((voter) => votes.get(voter) === true).length;
  const wins = Array.from({ length: missing + 1 }, (_, more) => (yes + more) * 2 > voters.length);
  return wins.every((won) => won) ? 'VoteWon' : wins.some((won) => won) ? 'VotePending' : 'VoteLost';
}

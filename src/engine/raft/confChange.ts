/** Computes the configuration that results from a simple or joint change (etcd-io/raft:confchange). Raft §6, thesis §4.1–4.3. */
import { byText, fail, formatDecimal, ok, type Result, ZERO_ID } from '../../base/index.ts';
import { createProgress, type Progress } from './progress.ts';
import type { RaftRules } from './rules.ts';
import { EMPTY_CONFIG, type Tracker } from './tracker.ts';
import type { ConfChangeOperation, ConfState, LogIndex, MemberId, TrackerConfig } from './types.ts';

/** A configuration with the progress of each member: the input and the result of a change. */
export interface TrackedConfig {
  readonly config: TrackerConfig;
  /** Sorted by id. */
  readonly progress: readonly Progress[];
}

/** The other inputs of a change. */
export interface ChangeContext {
  readonly rules: RaftRules;
  /** The member's last index: where a new peer is probed first. */
  readonly lastIndex: LogIndex;
  readonly maxInflight: number;
  readonly maxInflightBytes: number;
}

export function changeContext(rules: RaftRules, tracker: Tracker, lastIndex: LogIndex): ChangeContext {
  return { rules, lastIndex, maxInflight: tracker.maxInflight, maxInflightBytes: tracker.maxInflightBytes };
}

/** Applies a change without joint consensus, which may add or remove at most one voter. Errors use etcd's text. */
export function applySimpleChange(
  context: ChangeContext,
  from: TrackedConfig,
  operations: readonly ConfChangeOperation[],
): Result<TrackedConfig, string> {
  const draft = createDraft(from);
  const violation = invariantError(from);
  if (violation !== undefined) return fail(violation);
  if (draft.outgoing.length > 0) return fail("can't apply simple config change in joint config");
  const error = applyOperations(context, draft, operations);
  if (error !== undefined) return fail(error);
  if (!context.rules.maySwitchInOneStep(countDifference(from.config.voters, draft.voters))) {
    return fail('more than one voter changed without entering joint config');
  }
  return finish(draft);
}

/**
 * Enters a joint configuration, in which a majority of the previous voters must also agree. Errors use etcd's text.
 *
 * Suppose members 4 and 5 replace 2 and 3. {2 3} is a majority of {1 2 3}, and {4 5} of {1 4 5}: if some members used the old
 * list while others used the new one, each pair could elect a leader for the same term. The joint configuration is therefore
 * an intermediate state in which votes and acknowledgements are counted in both lists:
 *
 *     entry        is committed by                         quorum once it is applied
 *     3  enter     two of {1 2 3}                          two of {1 2 3} and two of {1 4 5}
 *     4  leave     two of {1 2 3} and two of {1 4 5}       two of {1 4 5}
 *
 *     member                1 2 3 4 5
 *     matchIndex            4 4 4 0 0     {1 2 3} has 4, {1 4 5} has 0: entry 4 is not committed
 *     matchIndex            4 4 4 4 0     both have 4: it is, and 2 and 3 may go
 *
 * The leader may propose to leave when it has applied entry 3, not before; with `autoLeave` it does so by itself.
 */
export function enterJoint(
  context: ChangeContext,
  from: TrackedConfig,
  autoLeave: boolean,
  operations: readonly ConfChangeOperation[],
): Result<TrackedConfig, string> {
  const draft = createDraft(from);
  const violation = invariantError(from);
  if (violation !== undefined) return fail(violation);
  // There is only one outgoing half. Replacing it would drop a quorum that other members may still be using.
  if (draft.outgoing.length > 0) return fail('config is already joint');
  if (draft.voters.length === 0) return fail("can't make a zero-voter config joint");
  draft.outgoing = draft.voters.slice();
  const error = applyOperations(context, draft, operations);
  if (error !== undefined) return fail(error);
  draft.autoLeave = autoLeave;
  return finish(draft);
}

/** Leaves a joint configuration, retaining the incoming half. Errors use etcd's text. */
export function leaveJoint(from: TrackedConfig): Result<TrackedConfig, string> {
  const draft = createDraft(from);
  const violation = invariantError(from);
  if (violation !== undefined) return fail(violation);
  if (draft.outgoing.length === 0) return fail("can't leave a non-joint config");
  for (const id of draft.learnersNext) {
    insert(draft.learners, id);
    const progress = find(draft, id);
    if (progress !== undefined) progress.isLearner = true;
  }
  for (const id of draft.outgoing) {
    if (!draft.voters.includes(id) && !draft.learners.includes(id)) dropProgress(draft, id);
  }
  draft.learnersNext = [];
  draft.outgoing = [];
  draft.autoLeave = false;
  return finish(draft);
}

/**
 * Rebuilds the membership of a ConfState by applying ordinary changes to an empty one, so that the same invariants hold
 * (etcd-io/raft:confchange/restore.go).
 */
export function restoreMembership(context: ChangeContext, confState: ConfState): Result<TrackedConfig, string> {
  const add = (nodeId: MemberId): ConfChangeOperation => ({ type: 'ConfChangeAddNode', nodeId });
  const learn = (nodeId: MemberId): ConfChangeOperation => ({ type: 'ConfChangeAddLearnerNode', nodeId });
  const incoming: ConfChangeOperation[] = [
    ...confState.votersOutgoing.map((nodeId): ConfChangeOperation => ({ type: 'ConfChangeRemoveNode', nodeId })),
    ...confState.voters.map(add),
    ...confState.learners.map(learn),
    ...confState.learnersNext.map(learn),
  ];
  const isJoint = confState.votersOutgoing.length > 0;
  let membership: TrackedConfig = { config: EMPTY_CONFIG, progress: [] };
  for (const operation of isJoint ? confState.votersOutgoing.map(add) : incoming) {
    const next = applySimpleChange(context, membership, [operation]);
    if (!next.ok) return next;
    membership = next.value;
  }
  return isJoint ? enterJoint(context, membership, confState.autoLeave, incoming) : ok(membership);
}

/** Whether two ConfStates are equal, ignoring the order of their lists. */
export function isEquivalent(one: ConfState, other: ConfState): boolean {
  const same = (a: readonly MemberId[], b: readonly MemberId[]) => [...a].sort(byText).join() === [...b].sort(byText).join();
  return (
    same(one.voters, other.voters) &&
    same(one.learners, other.learners) &&
    same(one.votersOutgoing, other.votersOutgoing) &&
    same(one.learnersNext, other.learnersNext) &&
    one.autoLeave === other.autoLeave
  );
}

/** Returns etcd's text for the first violated invariant, or undefined (etcd-io/raft:confchange/confchange.go). */
export function invariantError(membership: TrackedConfig): string | undefined {
  const { config, progress } = membership;
  const find = (id: MemberId) => progress.find((peer) => peer.id === id);
  for (const list of [config.voters, config.votersOutgoing, config.learners, config.learnersNext]) {
    for (const id of list) if (find(id) === undefined) return `no progress for ${formatDecimal(id)}`;
  }
  for (const id of config.learnersNext) {
    if (!config.votersOutgoing.includes(id)) return `${formatDecimal(id)} is in LearnersNext, but not Voters[1]`;
    if (find(id)?.isLearner) return `${formatDecimal(id)} is in LearnersNext, but is already marked as learner`;
  }
  for (const id of config.learners) {
    if (config.votersOutgoing.includes(id)) return `${formatDecimal(id)} is in Learners and Voters[1]`;
    if (config.voters.includes(id)) return `${formatDecimal(id)} is in Learners and Voters[0]`;
    if (!find(id)?.isLearner) return `${formatDecimal(id)} is in Learners, but is not marked as learner`;
  }
  if (config.votersOutgoing.length === 0) {
    if (config.learnersNext.length > 0) return 'cfg.LearnersNext must be nil when not joint';
    if (config.autoLeave) return 'AutoLeave must be false when not joint';
  }
  return undefined;
}

/** A mutable copy of a membership that is being changed, so that a change that fails halfway leaves the original intact. */
interface Draft {
  voters: MemberId[];
  outgoing: MemberId[];
  learners: MemberId[];
  learnersNext: MemberId[];
  autoLeave: boolean;
  progress: Progress[];
}

function createDraft(from: TrackedConfig): Draft {
  return {
    voters: from.config.voters.slice(),
    outgoing: from.config.votersOutgoing.slice(),
    learners: from.config.learners.slice(),
    learnersNext: from.config.learnersNext.slice(),
    autoLeave: from.config.autoLeave,
    // The copies share their inflight windows with the originals, which is safe because only one membership stays in use.
    progress: from.progress.map((peer) => ({ ...peer })),
  };
}

function finish(draft: Draft): Result<TrackedConfig, string> {
  const config: TrackerConfig = {
    voters: draft.voters,
    votersOutgoing: draft.outgoing,
    learners: draft.learners,
    learnersNext: draft.learnersNext,
    autoLeave: draft.autoLeave,
  };
  const membership = { config, progress: draft.progress };
  const violation = invariantError(membership);
  return violation === undefined ? ok(membership) : fail(violation);
}

function applyOperations(context: ChangeContext, draft: Draft, operations: readonly ConfChangeOperation[]): string | undefined {
  for (const { type, nodeId } of operations) {
    if (nodeId === ZERO_ID) continue; // vetoed by the application
    switch (type) {
      case 'ConfChangeAddNode':
        addVoter(context, draft, nodeId);
        break;
      case 'ConfChangeAddLearnerNode':
        addLearner(context, draft, nodeId);
        break;
      case 'ConfChangeRemoveNode':
        removeMember(draft, nodeId);
        break;
      case 'ConfChangeUpdateNode':
        break;
      default:
        return `unexpected conf type ${String(type)}`;
    }
  }
  // Without voters there could be no leader, and so no later change to add one.
  return draft.voters.length === 0 ? 'removed all voters' : undefined;
}

function addVoter(context: ChangeContext, draft: Draft, id: MemberId): void {
  const progress = find(draft, id);
  if (progress === undefined) addProgress(context, draft, id, false);
  else progress.isLearner = false;
  remove(draft.learners, id);
  remove(draft.learnersNext, id);
  insert(draft.voters, id);
}

function addLearner(context: ChangeContext, draft: Draft, id: MemberId): void {
  const progress = find(draft, id);
  if (progress === undefined) {
    addProgress(context, draft, id, true);
    insert(draft.learners, id);
    return;
  }
  if (progress.isLearner) return;
  // Its replication progress is preserved across the demotion.
  remove(draft.voters, id);
  remove(draft.learners, id);
  remove(draft.learnersNext, id);
  // Still a voter of the outgoing half: it becomes a learner when the joint configuration is left.
  if (draft.outgoing.includes(id)) insert(draft.learnersNext, id);
  else {
    progress.isLearner = true;
    insert(draft.learners, id);
  }
}

function removeMember(draft: Draft, id: MemberId): void {
  if (find(draft, id) === undefined) return;
  remove(draft.voters, id);
  remove(draft.learners, id);
  remove(draft.learnersNext, id);
  // An outgoing voter still counts in the outgoing quorum, so the leader must go on replicating to it.
  if (!draft.outgoing.includes(id)) dropProgress(draft, id);
}

function addProgress(context: ChangeContext, draft: Draft, id: MemberId, isLearner: boolean): void {
  // Not `lastIndex + 1`: `switchTo` sends no empty appends, so the first probe needs an entry to carry.
  const next = Math.max(context.lastIndex, 1);
  const progress = createProgress(id, next, isLearner, context.maxInflight, context.maxInflightBytes);
  const at = draft.progress.findIndex((peer) => peer.id > id);
  draft.progress.splice(at < 0 ? draft.progress.length : at, 0, progress);
}

function dropProgress(draft: Draft, id: MemberId): void {
  draft.progress = draft.progress.filter((peer) => peer.id !== id);
}

function find(draft: Draft, id: MemberId): Progress | undefined {
  return draft.progress.find((peer) => peer.id === id);
}

function insert(ids: MemberId[], id: MemberId): void {
  if (ids.includes(id)) return;
  ids.push(id);
  ids.sort(byText);
}

function remove(ids: MemberId[], id: MemberId): void {
  const at = ids.indexOf(id);
  if (at >= 0) ids.splice(at, 1);
}

/** The size of the symmetric difference. */
function countDifference(one: readonly MemberId[], other: readonly MemberId[]): number {
  return one.filter((id) => !other.includes(id)).length + other.filter((id) => !one.includes(id)).length;
}

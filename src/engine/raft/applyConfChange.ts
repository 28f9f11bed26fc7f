/** Applies committed conf changes to a node (etcd-io/raft:raft.go, applyConfChange, switchToConfig). Raft §6, thesis §4. */
import { type Result, ZERO_ID } from '../../base/index.ts';
import {
  applySimpleChange,
  changeContext,
  enterJoint,
  isEquivalent,
  leaveJoint,
  restoreMembership,
  type TrackedConfig,
} from './confChange.ts';
import { isLeaveJoint, toConfChangeV2 } from './confCodec.ts';
import { describeConfState } from './describe.ts';
import { fatal, INFO, writeLine } from './lineSink.ts';
import { lastIndex } from './log.ts';
import { RaftPanic } from './panic.ts';
import type { Progress } from './progress.ts';
import { broadcastAppend, maybeCommit, sendAppend } from './replication.ts';
import { becomeFollower } from './roles.ts';
import { abortTransfer, type Raft } from './state.ts';
import { confStateOfConfig, createTracker, findProgress, installConfig, isVoter } from './tracker.ts';
import type { ConfChange, ConfState } from './types.ts';

/**
 * Applies a committed change. Every member must call this for every committed change, or they would disagree about quorums.
 *
 * In the paper a configuration takes effect when it is appended, and must be undone if its entry is overwritten. Waiting until it
 * is applied avoids that, but needs two guards so that no member acts on one that is too old: `admitConfChanges`, and the check in
 * `startCampaign`.
 *
 * @returns the new configuration
 * @throws RaftPanic if the change is invalid
 */
export function applyConfChange(raft: Raft, change: ConfChange): ConfState {
  const result = changedMembership(raft, change);
  if (!result.ok) throw new RaftPanic(result.error);
  return switchTo(raft, result.value);
}

/**
 * Resets the tracker to a snapshot's configuration.
 *
 * @throws RaftPanic if the result differs from that configuration
 */
export function restoreConfiguration(raft: Raft, confState: ConfState): void {
  const tracker = createTracker(raft.config.maxInflightMsgs, raft.config.maxInflightBytes);
  const result = restoreMembership(changeContext(raft.rules, tracker, lastIndex(raft.log)), confState);
  if (!result.ok) throw new RaftPanic(`unable to restore config ${describeConfState(confState)}: ${result.error}`);
  raft.tracker = tracker;
  const restored = switchTo(raft, result.value);
  if (!isEquivalent(restored, confState)) {
    fatal(
      raft.lines,
      `ConfStates not equivalent after sorting:\n${describeConfState(restored)}\n${describeConfState(confState)}\nInputs were:\n${describeConfState(restored)}\n${describeConfState(confState)}`,
    );
  }
}

function changedMembership(raft: Raft, change: ConfChange): Result<TrackedConfig, string> {
  const general = toConfChangeV2(change);
  const { tracker, rules } = raft;
  const context = changeContext(rules, tracker, lastIndex(raft.log));
  const now = { config: tracker.config, progress: tracker.progress };
  if (isLeaveJoint(general)) return leaveJoint(now);
  if (rules.needsJoint(general)) {
    return enterJoint(context, now, general.transition !== 'ConfChangeTransitionJointExplicit', general.changes);
  }
  return applySimpleChange(context, now, general.changes);
}

function switchTo(raft: Raft, membership: TrackedConfig): ConfState {
  installConfig(raft.tracker, membership.config, [...membership.progress]);
  const { config } = raft.tracker;
  writeLine(raft.lines, INFO, 'switchedConfiguration', [raft.id, config]);
  const confState = confStateOfConfig(config);
  const self = findProgress(raft.tracker, raft.id);
  raft.isLearner = self?.isLearner ?? false;

  if (raft.role === 'StateLeader' && (self === undefined || self.isLearner)) {
    if (raft.config.stepDownOnRemoval) becomeFollower(raft, raft.term, ZERO_ID);
    return confState;
  }
  if (raft.role !== 'StateLeader' || config.voters.length === 0) return confState;

  // A smaller quorum may already hold more entries, and no further acknowledgement need arrive to trigger the check. Otherwise,
  // probe new peers now, so that they start catching up before the next heartbeat.
  if (maybeCommit(raft)) broadcastAppend(raft);
  else for (const peer of raft.tracker.progress) probe(raft, peer);
  // A transferee that is no longer a voter cannot campaign, and proposals would stay blocked until the transfer timed out.
  if (raft.leadTransferee !== ZERO_ID && !isVoter(config, raft.leadTransferee)) abortTransfer(raft);
  return confState;
}

function probe(raft: Raft, peer: Progress): void {
  if (peer.id !== raft.id) sendAppend(raft, peer, false);
}

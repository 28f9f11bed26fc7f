/**
 * Proposal handling on the leader, conf change validation, and automatic exit from a joint configuration (etcd-io/raft:raft.go).
 */
import { formatHex, ZERO_ID } from '../../base/index.ts';
import { decodeConfChange, LEAVE_JOINT, toConfChangeV2 } from './confCodec.ts';
import { makeEntry } from './entry.ts';
import { DEBUG, fatal, INFO, isEnabled, writeLine } from './lineSink.ts';
import { lastIndex, logAppliedTo } from './log.ts';
import { createMessage } from './message.ts';
import { appendEntries, broadcastAppend, REFUSED_CHANGE } from './replication.ts';
import type { Raft } from './state.ts';
import { findProgress, isJoint } from './tracker.ts';
import { type ConfChange, type Entry, type LogIndex, type Message, RAFT_ERROR_TEXT, type StepError } from './types.ts';

/** Appends and broadcasts a proposal, unless the leader was removed or is transferring leadership. */
export function handleProposal(raft: Raft, message: Message): StepError | undefined {
  if (message.entries.length === 0) fatal(raft.lines, `${formatHex(raft.id)} stepped empty MsgProp`);
  // A leader that has applied its own removal may still lead, but is about to be shut down and might never report an outcome.
  if (findProgress(raft.tracker, raft.id) === undefined) return 'proposalDropped';
  // The transferee must have the whole log, and might never catch up with one that keeps growing. Thesis §3.10.
  if (raft.leadTransferee !== ZERO_ID) {
    writeLine(raft.lines, DEBUG, 'transferBlocksProposal', [raft.id, raft.term, raft.leadTransferee]);
    return 'proposalDropped';
  }
  if (!appendEntries(raft, admitConfChanges(raft, message.entries))) return 'proposalDropped';
  broadcastAppend(raft);
  return undefined;
}

/**
 * Records that entries up to `index` were applied. Once a joint configuration with `autoLeave` is applied, the leader proposes to
 * leave it.
 *
 * @param size encoded bytes of the entries
 */
export function appliedTo(raft: Raft, index: LogIndex, size: number): void {
  // With asynchronous storage, a snapshot can overtake the report for earlier entries.
  const applied = Math.max(index, raft.log.applied);
  logAppliedTo(raft.log, applied, size);
  const { config } = raft.tracker;
  // Checked after every apply, so that a dropped proposal, or one lost with its leader, is made again. `pendingConfIndex` prevents
  // a second one while the first is under way.
  if (!config.autoLeave || applied < raft.pendingConfIndex || raft.role !== 'StateLeader') return;
  const error = handleProposal(raft, proposalOf(makeEntry(0, 0, 'EntryConfChangeV2', undefined)));
  if (error === undefined) writeLine(raft.lines, INFO, 'leavingJoint', [config]);
  else writeLine(raft.lines, DEBUG, 'notLeavingJoint', [config, RAFT_ERROR_TEXT[error]]);
}

/** A proposal of one entry that has no term and index yet. */
export function proposalOf(entry: Entry): Message {
  const message = createMessage('MsgProp', ZERO_ID);
  message.entries = [entry];
  return message;
}

/**
 * Replaces each conf change that is not allowed now with an empty entry. A joint configuration must be left before the next change,
 * and only one change may be pending: two changes of one voter each could leave members two voters apart, with majorities that do
 * not overlap (`maySwitchInOneStep`). The check must come before the append, because a committed change that is invalid makes every
 * member panic. Thesis §4.1 (see `maySwitchInOneStep` for its erratum), Raft §6.
 */
function admitConfChanges(raft: Raft, entries: readonly Entry[]): readonly Entry[] {
  let admitted: Entry[] | undefined;
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i] as Entry; // i < length
    if (entry.type === 'EntryNormal') continue;
    const change = entry.data === undefined ? LEAVE_JOINT : decodeConfChange(entry);
    const reason = refusal(raft, change);
    if (reason !== undefined && !raft.config.disableConfChangeValidation) {
      if (isEnabled(raft.lines, INFO))
        writeLine(raft.lines, INFO, 'ignoringConfChange', [raft.id, change, raft.tracker.config, reason]);
      admitted ??= entries.slice();
      admitted[i] = REFUSED_CHANGE;
    } else raft.pendingConfIndex = lastIndex(raft.log) + i + 1;
  }
  return admitted ?? entries;
}

function refusal(raft: Raft, change: ConfChange): string | undefined {
  const { applied } = raft.log;
  // Compares with `applied`, not `applying`: a configuration takes effect only when it is applied.
  if (raft.pendingConfIndex > applied) {
    return `possible unapplied conf change at index ${raft.pendingConfIndex} (applied to ${applied})`;
  }
  const wantsToLeave = toConfChangeV2(change).changes.length === 0;
  if (isJoint(raft.tracker.config)) return wantsToLeave ? undefined : 'must transition out of joint config first';
  return wantsToLeave ? 'not in joint state; refusing empty conf change' : undefined;
}

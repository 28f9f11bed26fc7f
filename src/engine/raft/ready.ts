/**
 * Builds the Ready batches that tell the driver what to persist, send and apply (etcd-io/raft:rawnode.go). Raft learns of every
 * finished write from a storage response message, so synchronous and asynchronous writes share one code path.
 */

import { clearArray } from './clearArray.ts';
import { encodedSize } from './entry.ts';
import { acceptApplying, hasNextCommittedEntries, hasNextSnapshot, lastIndex, lastTerm, nextCommittedEntries } from './log.ts';
import { createMessage, NO_MESSAGES } from './message.ts';
import { RaftPanic } from './panic.ts';
import { hardStateOf, isEmptyHardState, type Raft, softStateOf } from './state.ts';
import { stepCore } from './step.ts';
import {
  APPEND_THREAD,
  APPLY_THREAD,
  type Entry,
  type HardState,
  type Message,
  type ReadState,
  type Ready,
  type Snapshot,
  type SoftState,
} from './types.ts';
import { acceptInProgress, hasNextUnstableEntries, nextUnstableEntries, nextUnstableSnapshot, unstableCount } from './unstable.ts';

/** Whether a Ready would contain any work. Runs in constant time. */
export function hasReady(raft: Raft): boolean {
  return (
    raft.messages.length > 0 ||
    raft.messagesAfterAppend.length > 0 ||
    hasNextUnstableEntries(raft.log.unstable) ||
    hasNextCommittedEntries(raft.log, appliesUnstable(raft)) ||
    softStateChanged(raft) ||
    hardStateChanged(raft) ||
    hasNextSnapshot(raft.log) ||
    raft.readStates.length > 0
  );
}

/**
 * Returns all outstanding work and marks it as in progress. Collecting it in batches lets one disk sync cover many entries. With
 * synchronous storage, the driver must complete it and call {@link advance} before taking the next Ready. With asynchronous storage
 * writes it may send all messages immediately, and steps the responses of the two storage threads.
 */
export function ready(raft: Raft): Ready {
  const { log, rules } = raft;
  const entries = nextUnstableEntries(log.unstable);
  const committedEntries = nextCommittedEntries(log, appliesUnstable(raft));
  const softState = softStateChanged(raft) ? softStateOf(raft) : undefined;
  const hardState = hardStateChanged(raft) ? hardStateOf(raft) : undefined;
  const snapshot = nextUnstableSnapshot(log.unstable);
  const { messagesAfterAppend } = raft;
  const messages = raft.messages.length > 0 ? raft.messages.slice() : [];
  const readStates = raft.readStates.length > 0 ? raft.readStates : NO_READ_STATES;
  const mustSync = rules.mustSync(entries.length, hardState ?? raft.acceptedHardState, raft.acceptedHardState);
  const durable = hardState && (rules.lab.durableHardState?.(hardState) ?? hardState);

  if (raft.config.asyncStorageWrites) {
    pushStorageMessages(raft, messages, entries, durable, snapshot, committedEntries);
  } else {
    // With two Readys outstanding, one `advance` would acknowledge both, although only the first may be on disk.
    if (raft.stepsOnAdvance.length > 0) throw new RaftPanic('two accepted Ready structs without call to Advance');
    const steps = raft.stepsOnAdvance;
    for (let i = 0; i < messagesAfterAppend.length; i++) {
      const message = messagesAfterAppend[i] as Message; // i < length
      // Self-addressed acknowledgements are stepped before the storage response, while their entries are still unstable.
      if (message.to === raft.id) steps.push(message);
      else messages.push(message);
    }
    if (unstableCount(log.unstable) > 0 || snapshot !== undefined) steps.push(storageAppendResponse(raft, snapshot));
    if (committedEntries.length > 0) steps.push(storageApplyResponse(raft, committedEntries));
  }

  accept(raft, softState, hardState, committedEntries);
  return { softState, hardState: durable, readStates, entries, snapshot, committedEntries, messages, mustSync };
}

const NO_READ_STATES: readonly ReadState[] = [];

/** Reports that the last Ready has been persisted, sent and applied. Not for asynchronous storage writes. */
export function advance(raft: Raft): void {
  if (raft.config.asyncStorageWrites) throw new RaftPanic('Advance must not be called when using AsyncStorageWrites');
  const steps = raft.stepsOnAdvance;
  // Errors are ignored, because these messages are internal and have no caller to report to.
  for (let i = 0; i < steps.length; i++) stepCore(raft, steps[i] as Message); // i < length
  clearArray(steps);
}

function accept(
  raft: Raft,
  softState: SoftState | undefined,
  hardState: HardState | undefined,
  committedEntries: readonly Entry[],
): void {
  if (softState !== undefined) raft.acceptedSoftState = softState;
  if (hardState !== undefined) raft.acceptedHardState = hardState;
  if (raft.readStates.length > 0) raft.readStates = []; // the driver now owns the old array
  clearArray(raft.messages);
  clearArray(raft.messagesAfterAppend);
  acceptInProgress(raft.log.unstable);
  if (committedEntries.length === 0) return;
  const last = committedEntries[committedEntries.length - 1] as Entry; // not empty
  acceptApplying(raft.log, last.index, encodedSize(committedEntries), appliesUnstable(raft));
}

/**
 * A committed entry is on a quorum of disks, so it may be applied before it is on this one. Not with asynchronous storage: the two
 * threads are independent, and the state machine could get arbitrarily far ahead of the log that a restart would find.
 */
function appliesUnstable(raft: Raft): boolean {
  return !raft.config.asyncStorageWrites;
}

function softStateChanged(raft: Raft): boolean {
  return raft.lead !== raft.acceptedSoftState.lead || raft.role !== raft.acceptedSoftState.role;
}

/** A changed hard state is never empty: the term and commit index only rise, and a vote is cleared only with a new term. */
function hardStateChanged(raft: Raft): boolean {
  const accepted = raft.acceptedHardState;
  return raft.log.committed !== accepted.commit || raft.term !== accepted.term || raft.vote !== accepted.vote;
}

function pushStorageMessages(
  raft: Raft,
  messages: Message[],
  entries: readonly Entry[],
  hardState: HardState | undefined,
  snapshot: Snapshot | undefined,
  committedEntries: readonly Entry[],
): void {
  const hasHardState = hardState !== undefined && !isEmptyHardState(hardState);
  // Responses go through the append thread even if there is nothing to write: what they acknowledge may be in an earlier,
  // unfinished write.
  if (entries.length > 0 || hasHardState || snapshot !== undefined || raft.messagesAfterAppend.length > 0) {
    const append = createMessage('MsgStorageAppend', APPEND_THREAD, raft.id);
    append.entries = entries;
    if (hasHardState) {
      append.term = hardState.term;
      append.vote = hardState.vote;
      append.commit = hardState.commit;
    }
    append.snapshot = snapshot;
    // The append thread sends all responses that wait for this write. The MsgStorageAppendResp comes last and is included even if
    // there are no new entries, to make up for an earlier one that was ignored because of its term.
    append.responses = storageResponses(raft, snapshot);
    messages.push(append);
  }
  if (committedEntries.length > 0) {
    const apply = createMessage('MsgStorageApply', APPLY_THREAD, raft.id);
    apply.entries = committedEntries;
    apply.responses = [storageApplyResponse(raft, committedEntries)];
    messages.push(apply);
  }
}

function storageResponses(raft: Raft, snapshot: Snapshot | undefined): readonly Message[] {
  const waiting = raft.messagesAfterAppend;
  if (unstableCount(raft.log.unstable) > 0 || snapshot !== undefined) return [...waiting, storageAppendResponse(raft, snapshot)];
  return waiting.length > 0 ? waiting.slice() : NO_MESSAGES;
}

function storageAppendResponse(raft: Raft, snapshot: Snapshot | undefined): Message {
  const response = createMessage('MsgStorageAppendResp', raft.id, APPEND_THREAD);
  // Lets `answerLowerTerm` recognize a write that began before a change of term.
  response.term = raft.term;
  if (unstableCount(raft.log.unstable) > 0) {
    // The end of the whole log, not of this write: the response confirms that the log is durable up to there.
    response.index = lastIndex(raft.log);
    response.logTerm = lastTerm(raft.log);
  }
  response.snapshot = snapshot;
  return response;
}

function storageApplyResponse(raft: Raft, entries: readonly Entry[]): Message {
  const response = createMessage('MsgStorageApplyResp', raft.id, APPLY_THREAD);
  response.entries = entries;
  return response;
}

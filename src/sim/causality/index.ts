/** Public API of the causal event log. */
export type { ActivityKind } from './activity.ts';
export type { Check, LogPosition, VoteCheck } from './checks.ts';
export { createEventLog } from './eventLog.ts';
export type { EventLog } from './eventLogInterface.ts';
export { actionRef, type EventRef, eventRefOfRow, memberRef, messageRef, receiveRef } from './eventRef.ts';
export type { CausalEvent, EventKind, EventOf, MessageTransit, RaftStep, RoleState, TxnOutcome } from './events.ts';
export type { Configuration, MemberRaftState, RaftState, RecordedProgress, Tally } from './raftState.ts';
export { memberRaftStateOf } from './raftState.ts';

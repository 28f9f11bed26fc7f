/** Public API of the causal event log. */
export type { Check, LogPosition, ProgressMark, VoteCheck } from './checks.ts';
export { createEventLog } from './eventLog.ts';
export type { EventLog } from './eventLogInterface.ts';
export { actionRef, type EventRef, eventRefOfRow, lossRef, messageRef, receiveRef, START_REF } from './eventRef.ts';
export type { CausalEvent, EventKind, EventOf, Flight, RoleReason, RoleState, TxnOutcome } from './events.ts';
export type { Configuration, MemberRaftState, PeerProgress, RaftState, Tally } from './raftState.ts';
export { memberRaftStateOf } from './raftState.ts';

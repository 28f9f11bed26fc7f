/** The inspector's data for messages, members and events. */
export type { CausalEvent, MemberRaftState, RecordedProgress as ReplicationProgress } from '../../sim/index.ts';
export { type EventFieldName, eventFields } from './eventFields.ts';
export { entriesValue, type FieldValue, membersValue, numberValue, ROLE_OF, termValue } from './fieldValue.ts';
export type { Handling, StateField } from './handling.ts';
export { type LinkFault, linkFaultsAt } from './linkFaults.ts';
export { type MessageDetails, type MessageName, messageDetails } from './messageDetails.ts';
export type { FieldMeaning, MessageField } from './messageFields.ts';
export { raftStateIn } from './pendingFaults.ts';

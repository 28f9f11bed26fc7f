/** The inspector's data for messages, members and events. */
export type { CausalEvent, MemberRaftState, RaftState, RecordedProgress as ReplicationProgress } from '../../sim/index.ts';
export { type EventFieldName, eventFields } from './eventFields.ts';
export { entriesValue, type FieldValue, membersValue, numberValue, ROLE_OF, termValue } from './fieldValue.ts';
export { type LinkFault, linkFaultsAt } from './linkFaults.ts';
export { type MessageDetails, type MessageFate, type MessageName, messageDetails } from './messageDetails.ts';
export type { FieldMeaning, MessageField } from './messageFields.ts';

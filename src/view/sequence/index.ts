/** The sequence model: trace rows as messages, marks and faults on lanes. The diagram, the event list and Mermaid text read it. */

export { eventRefOfRow } from '../../sim/index.ts';
export { activityAt, type TrafficSpan } from './activity.ts';
export { type CausalCone, causalCone, coneOfEvent } from './causalCone.ts';
export * from './events.ts';
export { findAppend, findEventAt, findEventOfRef, findRequest, pointOfRef } from './findEvents.ts';
export { detailOf, positionOfId, sampleEvents, sequenceClients } from './levelOfDetail.ts';
export { MERMAID_MAX_TEXT_SIZE, type MermaidLabels, mermaidLines, mermaidText } from './mermaid.ts';
export { adjacentSequenceId, faultBandsIn, firstIdAfter, firstIdFrom, sequenceEventAt, sequenceIds } from './readEvents.ts';
export { type SequenceIndex, sequenceOf } from './sequenceIndex.ts';

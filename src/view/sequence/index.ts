/** The sequence model: trace rows as messages, marks and faults on lanes. The diagram, the event list and Mermaid text read it. */
export * from './events.ts';
export { MERMAID_MAX_TEXT_SIZE, type MermaidLabels, mermaidLines, mermaidText } from './mermaid.ts';
export {
  adjacentSequenceId,
  countSequenceEvents,
  faultBandsIn,
  firstIdAfter,
  firstIdFrom,
  sequenceEventAt,
  sequenceEvents,
  sequenceIds,
  shownKinds,
} from './readEvents.ts';
export { type SequenceIndex, sequenceOf } from './sequenceIndex.ts';

/** The sequence model: trace rows as messages, marks and faults on lanes. The diagram, the event list and Mermaid text read it. */
export * from './events.ts';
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

import { sequenceEventAt, sequenceIds } from '../../../src/view/sequence/readEvents.ts';

/** Returns the events that begin in the range, in time order. */
export function sequenceEvents(...[index, ...query]: Parameters<typeof sequenceIds>) {
  return sequenceIds(index, ...query).map((id) => sequenceEventAt(index, id));
}

/** The entry of the event log's lazy chunk. */
export { eventLogOf } from '../../sim/index.ts';

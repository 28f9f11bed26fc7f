/** Public API of the host, which runs one member. */
export { MAX_NOTED_VALUE_SIZE, noteOf, requestIdOf } from './displayNotes.ts';
export { ordinalOf } from './emitRows.ts';
export { clockOf, faultySync, tickLengthOf, timeAfterRaftTicks } from './machineTiming.ts';
export { bootHost, cloneHost, hostDigest, hostLines, runHost } from './runHost.ts';
export type {
  ChangeNote,
  Delivery,
  EntryNote,
  Host,
  HostConfig,
  HostLine,
  HostProbe,
  HostResult,
  InputObserver,
  PeerChange,
  StatusNote,
  StoreNote,
  TimedOutput,
} from './state.ts';

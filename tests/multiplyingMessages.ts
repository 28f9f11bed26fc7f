/** A run without unsafe switches whose messages multiply without end (docs/dev/simulation.md). */
import {
  type Action,
  freshScenario,
  type JournalEntry,
  linksAmong,
  MILLISECOND,
  type Scenario,
  type SimTime,
} from '../src/sim/index.ts';
import { plainPut } from '../src/sim/run/plainPut.ts';

/** n1 leads after about a second. */
export const STORM_SCENARIO: Scenario = { ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [13], 3: [19] } };

export function putAtLeader(call: number, key: string, value: string): Action {
  return {
    type: 'call',
    client: 1,
    call,
    endpoints: [1],
    request: plainPut(key, value),
    timeout: undefined,
    requireLeader: false,
    text: '',
  };
}

/** n3 loses the entries that it has acknowledged, and rejects every append. */
export function multiplyingMessages(start: SimTime, percent: number): JournalEntry[] {
  const actions: Action[] = [
    { type: 'drop', links: [[1, 3]], message: 'MsgHeartbeat' },
    { type: 'crash', member: 3 },
    { type: 'wipe', member: 3 },
    { type: 'startExisting', member: 3 },
    { type: 'duplicate', links: linksAmong([1, 2, 3]), percent },
    putAtLeader(1, 'x', '1'),
  ];
  return actions.map((action, order) => ({ at: start + order * 20 * MILLISECOND, order, action }));
}

/** Records every call of a run with its outcome, for the counts in `sim`'s report and for reading the writes back. */

import { ZERO_ID } from '../../base/index.ts';
import type { ClientNotification } from '../kernel/index.ts';
import type { CallAction, JournalEntry } from '../run/action.ts';
import { presetPut } from '../run/initialCluster.ts';
import { committedIn, type Scenario, type SimTime } from '../run/scenario.ts';

type Outcome = Extract<ClientNotification, { type: 'end' }>['outcome'];

/** A unary call, answered or not. */
export interface ClientCall {
  readonly call: number;
  readonly called: SimTime;
  readonly request: CallAction['request'];
  /** Infinity while it is open. */
  returned: SimTime;
  outcome: Outcome | undefined;
}

/** All calls of a run, in the order in which they were made. */
export interface ClientHistory {
  readonly calls: Map<number, ClientCall>;
}

/**
 * An empty history.
 *
 * @param logs preset logs, whose entries count as earlier puts; the committed ones count as acknowledged
 */
export function createClientHistory(logs: Scenario['logs'] = {}): ClientHistory {
  const calls = new Map<number, ClientCall>();
  const committed = committedIn(logs);
  for (const { terms } of Object.values(logs)) {
    for (const [i, term] of terms.entries()) {
      const call = -(i * TERM_LIMIT + term); // negative, so that it cannot collide with a real call
      const isAnswered = committed[i] === term;
      const header = { clusterId: ZERO_ID, memberId: ZERO_ID, revision: i + 2, raftTerm: term }; // an empty store is at revision 1
      calls.set(call, {
        call,
        called: -2,
        request: presetPut(term, i + 1),
        returned: isAnswered ? -1 : Number.POSITIVE_INFINITY,
        outcome: isAnswered ? { type: 'ok', response: { type: 'put', header, prevKv: undefined } } : undefined,
      });
    }
  }
  return { calls };
}

/** Greater than any term in a preset log. */
const TERM_LIMIT = 1_000_000;

/** Records new calls and their outcomes. */
export function recordClientCalls(
  history: ClientHistory,
  actions: readonly JournalEntry[],
  notifications: readonly ClientNotification[],
): void {
  const begin = ({ call, request }: CallAction, called: SimTime) =>
    history.calls.set(call, { call, called, request, returned: Number.POSITIVE_INFINITY, outcome: undefined });
  for (const { at, action } of actions) if (action.type === 'call' && action.request.type !== 'watch') begin(action, at);
  for (const item of notifications) {
    if (item.type === 'begin') begin(item.action, item.time);
    const call = history.calls.get(item.call);
    if (item.type !== 'end' || call === undefined) continue;
    call.returned = item.time;
    call.outcome = item.outcome;
  }
}

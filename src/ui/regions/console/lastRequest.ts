/** Finds the user's most recent request in a run's journal. */
import type { Action, JournalEntry, Run } from '../../../workers/index.ts';

export type Call = Extract<Action, { readonly type: 'call' }>;

/**
 * The last request up to the playhead, including those queued until play.
 *
 * @param client the active session; if it has sent nothing, any client's last request is returned
 */
export function lastRequest(
  run: Pick<Run, 'journal' | 'pendingActions' | 'playhead' | 'state'>,
  client: number | undefined,
): Call | undefined {
  const happened = run.journal().filter(({ at }: JournalEntry) => at <= run.playhead());
  const actions = [...happened.map(({ action }) => action), ...(run.state().atLive ? run.pendingActions() : [])];
  // The page's own lookups have no command text.
  const calls = actions.filter((action) => action.type === 'call').filter(({ text }) => text !== '');
  return calls.findLast((call) => call.client === client) ?? calls.at(-1);
}

/** The historian's query for the inspector's view of a message. */
import type { SimTime } from '../../sim/index.ts';
import { type MessageDetails, messageDetails } from '../../view/index.ts';
import { loadEventLog } from './eventQueries.ts';

/** Undefined if the run has no such message, as when it was selected in another branch. */
export async function queryMessage(
  context: Parameters<typeof loadEventLog>[0],
  time: SimTime,
  id: number,
  sentAt: SimTime,
): Promise<MessageDetails | undefined> {
  const flight = (await loadEventLog(context)).flightOf(id, sentAt);
  const { places } = context.history.run.kernel;
  return flight?.message.at === sentAt ? messageDetails(flight, time, (member) => places.get(member) ?? 0) : undefined;
}

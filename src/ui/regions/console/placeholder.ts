/** Chooses the placeholder of the console's input: an example command, or the status of the running one. */
import { unclosedQuoteIn, wantsInput, wantsSecret } from '../../../console/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { plainLine } from './SessionTabs.tsx';

/** @param isOpen a closed console may have no room for the prompt sign */
export function placeholderOf(
  messages: Messages,
  { session, begun }: Pick<ConsoleTab, 'session' | 'begun'>,
  time: 'live' | 'paused' | 'past',
  example: string,
  isOpen: boolean,
): string {
  const { console } = messages;
  if (time === 'past') return console.past;
  if (begun !== '') {
    const quote = unclosedQuoteIn(begun);
    return quote === undefined ? console.continuation : console.openQuote(quote);
  }
  const { running, queue } = session;
  if (running === undefined) return session.lines.length === 0 ? example : isOpen ? '' : 'etcdctl …';
  if (wantsSecret(session)) return console.passwordInput;
  if (wantsInput(session)) return console.readingInput;
  const line = plainLine(running.line);
  const isStream = running.waiting?.for === 'stream';
  if (time === 'paused' && !isStream) {
    // Omits queued input for a command, which is not a command itself and may be a password.
    const next = queue.filter((entry) => entry.is !== 'input').map(({ text }) => plainLine(text));
    return console.pendingCommands([line, ...next]);
  }
  if (queue.length > 0) return console.queued(queue.length);
  return console.running(line);
}

/** Chooses the placeholder of the console's input: an example command, or the status of the running one. */
import { replaceControlChars } from '../../../base/index.ts';
import { unclosedQuoteIn, waitingCommands, wantsInput, wantsSecret } from '../../../console/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';

export const ANY_COMMAND = 'etcdctl …';

interface PlaceholderOptions {
  readonly time: 'live' | 'paused' | 'past';
  readonly example: string;
  /** A closed console shows neither the running command nor the queue, and may have no room for the prompt sign. */
  readonly isOpen: boolean;
  /** The status of a request that has waited for long. */
  readonly waiting?: string | undefined;
}

export function placeholderOf(
  messages: Messages,
  { session, begun }: Pick<ConsoleTab, 'session' | 'begun'>,
  options: PlaceholderOptions,
): string {
  const { time, example, isOpen, waiting } = options;
  const { console } = messages;
  if (time === 'past') return console.past;
  if (begun !== '') {
    const quote = unclosedQuoteIn(begun);
    return quote === undefined ? console.continuation : console.openQuote(quote);
  }
  const { running, queue } = session;
  if (running === undefined) return session.lines.length === 0 ? example : isOpen ? '' : ANY_COMMAND;
  if (wantsSecret(session)) return console.passwordInput;
  if (wantsInput(session)) return console.readingInput;
  const next = isOpen ? [] : waitingCommands(queue);
  const commands = console.commandList([running.line, ...next].map(plainLine));
  if (waiting !== undefined) return isOpen ? waiting : `${commands} · ${waiting}`;
  const waitsForPlay = time === 'paused' && running.waiting?.for !== 'stream';
  return waitsForPlay ? messages.chrome.onPlay(commands) : console.running(commands);
}

/** A command without the optional `etcdctl` prefix, cut to its first line. */
function plainLine(text: string): string {
  const command = text.trim().replace(/^etcdctl\s+/, '');
  return replaceControlChars(command.replace(/\s*\n[\s\S]*/, ' …'));
}

/** Wraps the messages that speak of clients, so that they say "Alice" instead of "client 1". */
import type { Messages } from './en/messages.ts';

/** @param names by client number */
export function withClientNames(messages: Messages, names: ReadonlyMap<number, string>): Messages {
  if (names.size === 0) return messages;
  const { actions, console, events, headline, results, storeChart } = messages;
  // The first alternative skips quoted commands.
  const pattern = new RegExp(`“[^”]*”|${console.clientName(0).replace('0', '(\\d+)')}`, 'gi');
  function nameIn(message: string, mention: string, client: number): string {
    const name = names.get(client) ?? mention;
    if (message === mention || name.toLowerCase() !== 'you') return name;
    // Sentences are in the third person, so "You" fits only as a label.
    return mention.startsWith('C') ? 'Your client' : 'your client';
  }
  function rename(value: unknown): unknown {
    if (typeof value === 'string') return value.replace(pattern, (mention, client) => nameIn(value, mention, Number(client)));
    if (typeof value === 'function') return (...args: unknown[]) => rename(value(...args));
    if (Array.isArray(value)) return value.map(rename);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, rename(each)]));
  }
  const groups = { actions, console, events, headline, results, storeChart };
  return { ...messages, ...(rename(groups) as typeof groups) }; // `rename` changes only the contents of strings
}

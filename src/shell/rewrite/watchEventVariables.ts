/** Passes the event variables of `watch KEY -- CMD` from etcdctl to a command that the shell runs. */
import type { Bytes } from '../../base/index.ts';
import { toText } from '../system/binaryText.ts';

/** Delimits an event's variables in etcdctl's output. */
const MARK = '\x01';
const NAMES = ['ETCD_WATCH_REVISION', 'ETCD_WATCH_EVENT_TYPE', 'ETCD_WATCH_KEY', 'ETCD_WATCH_VALUE'];
/** The command that etcdctl runs for each event; it prints the variables. */
export const PRINT_EVENT_ARGS = ['--', 'sh', '-c', `/bin/echo "${NAMES.map((name) => `${MARK}$${name}`).join('')}${MARK}"`];
const EVENT = new RegExp(`${MARK}${`([^${MARK}]*)${MARK}`.repeat(NAMES.length)}\\n`);

/** Environment variables by name. */
export type WatchEventVariables = Readonly<Record<string, string>>;

/** Splits a watch's output into text and the variables of each event. */
export function eventsIn(printed: Bytes): (string | WatchEventVariables)[] {
  const parts = toText(printed).split(EVENT);
  const events: (string | WatchEventVariables)[] = [];
  for (let at = 0; at < parts.length; at += NAMES.length + 1) {
    if (parts[at] !== '') events.push(parts[at] ?? '');
    if (at + 1 < parts.length) events.push(Object.fromEntries(NAMES.map((name, place) => [name, parts[at + 1 + place] ?? ''])));
  }
  return events;
}

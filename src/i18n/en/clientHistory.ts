/** Messages of the client history. Operations and times arrive formatted. */
import { propose, rich } from '../richText/proposals.ts';

export const clientHistory = {
  hint:
    'Each bar is an operation, from call to return. Its dot is its linearization point, the instant at which it took effect; ' +
    'the line joins the dots in order. Time is not to scale.',
  keys:
    'Left and right arrows select the previous and next operation; up and down change the client. Enter inspects the request, and ' +
    'Shift+Enter moves the playhead to its call. Plus and minus zoom, Shift with an arrow pans, Home zooms out, and End follows the playhead.',
  none: rich`No client has read or written a key yet. Try ${propose('put x 1')} and ${propose('get x')} in the console.`,
  noneForKey: (key: string) => `No operation touches a key that starts with “${key}”.`,
  keyFilter: 'Key prefix',
  fit: 'Zoom out fully (Home)',
  follow: 'Follow playhead',
  onlyConflict: 'Only the violation',
  earlier: 'earlier operations',
  later: 'later operations',

  serializable: 'serializable',
  stale: 'stale',

  quote: (operation: string) => `“${operation}”`,
  sentences: (parts: readonly string[]) => parts.join(' '),
  called: (client: string, operation: string, at: string) => `${operation} by ${client}, called at ${at}.`,
  returned: (member: string, at: string) => `${member} answered at ${at}.`,
  ended: (at: string) => `It ended at ${at}.`,
  linearized: (at: string, revision: number) => `It took effect at ${at}, at revision ${revision}.`,
  allowed: 'That is allowed: a serializable read skips the quorum.',

  conflict: {
    title: 'Not linearizable.',
    realTime: (first: string, second: string, firstRevision: number, secondRevision: number) =>
      `${first} returned before ${second} was called, so it must come first. Yet it has revision ${firstRevision}, and the later operation has the older revision ${secondRevision}.`,
    sameRevision: (first: string, second: string, revision: number) =>
      `${first} and ${second} both report revision ${revision}, but a write needs a revision after those of all operations before it.`,
    responses: (operations: readonly string[]) => `No order of the operations explains ${operations.join(' together with ')}.`,
    partOfViolation: 'It is part of the violation.',
  },
};

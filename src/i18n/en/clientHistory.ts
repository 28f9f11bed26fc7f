/** Messages of the client history. Operations and times arrive formatted. */
import { propose, rich } from '../richText/proposals.ts';

export const clientHistory = {
  hint: 'A bar is a request, from call to return. Its dot is where it took effect, and the line joins the dots in order. Time is not to scale.',
  keys:
    'Left and right arrows select the previous and next operation; up and down change the client. Enter inspects the request, and ' +
    'Shift+Enter moves the playhead to its call. Plus and minus zoom, Shift with an arrow pans, Home zooms out, and End follows the playhead.',
  none: rich`No client has read or written a key yet. Try ${propose('put x 1')} and ${propose('get x')} in the console.`,
  noneForKey: (key: string) => `No operation touches a key that starts with “${key}”.`,
  keyFilter: 'Key prefix',
  fit: 'Zoom out fully (Home)',
  follow: 'Follow playhead',
  onlyConflict: 'Only the violation',
  earlier: 'earlier',
  later: 'later',

  serializable: 'serializable',
  stale: 'stale',

  /** The outcome on a bar, and the word for it where that does not fit. `result` is as on a client's card. */
  outcomes: {
    waiting: (_result: string) => ['waiting'],
    ok: (result: string) => [`OK: ${result}`, 'OK'],
    failed: (result: string) => [`failed: ${result}`, 'failed'],
    unknown: (result: string) => [`${result}, outcome unknown`, 'unknown'],
    tookEffect: (result: string) => [`${result}, but took effect`, 'took effect'],
    lost: (result: string) => [`${result}, lost`, 'lost'],
    okButLost: (_result: string) => ['acknowledged, but lost', 'lost'],
  },
  /** The result of a request that ended with an error. */
  error: 'error',
  branch: (succeeded: boolean): string => (succeeded ? 'success branch' : 'failure branch'),

  /** A title and a sentence. `operation` is the first with this finding, and `client` is its client. */
  verdicts: {
    unchecked: () => ['Nothing to check yet.', 'No read or write has returned a result.'],
    holds: () => ['Linearizable so far.', 'One order explains the results of all reads and writes.'],
    serializable: () => [
      'Linearizable so far, apart from serializable reads.',
      'One order explains the results of all other reads and writes.',
    ],
    violated: (operation: string, client: string) => ['Not linearizable.', `No order explains what ${client} saw: ${operation}.`],
    excused: (operation: string) => [
      'Not guaranteed.',
      `${operation} contradicts what came before. Data was wiped or replaced, so that is no violation.`,
    ],
    restarted: () => [
      'Not checked as a whole.',
      'Committed history was discarded. Results from before and after that are not compared.',
    ],
    replaced: (operation: string) => [
      'Not decided.',
      `${operation} could not be checked: it came from a cluster or log that was replaced.`,
    ],
    diverged: (operation: string) => [
      'Not decided.',
      `${operation} could not be checked: the members’ logs or stores had diverged.`,
    ],
    unapplied: (operation: string) => [
      'Not decided.',
      `${operation} could not be checked when it returned: no member had applied it.`,
    ],
    unpredictable: (operation: string) => ['Not decided.', `The checker cannot tell what the right result is for ${operation}.`],
  },
  allKeys: 'This covers all keys.',

  quote: (operation: string) => `“${operation}”`,
  sentences: (parts: readonly string[]) => parts.join(' '),
  called: (client: string, operation: string, at: string) => `${operation} by ${client}, called at ${at}.`,
  returned: (member: string, at: string) => `${member} answered at ${at}.`,
  ended: (at: string) => `It ended at ${at}.`,
  linearized: (at: string, revision: number) => `It took effect at ${at}, at revision ${revision}.`,
  allowed: 'That is allowed: a serializable read skips the quorum.',

  conflict: {
    realTime: (first: string, second: string, firstRevision: number, secondRevision: number) =>
      `${first} returned before ${second} was called, so it must come first. Yet it has revision ${firstRevision}, and the later operation has the older revision ${secondRevision}.`,
    sameRevision: (first: string, second: string, revision: number) =>
      `${first} and ${second} both report revision ${revision}, but a write needs a revision after those of all operations before it.`,
    responses: (operations: readonly string[]) => `No order of the operations explains ${operations.join(' together with ')}.`,
    partOfViolation: 'It is part of the violation.',
  },
};

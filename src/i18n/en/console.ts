/** Messages of the console: prompt, tabs and toolbar. */
export const console = {
  sessions: 'Console sessions',
  /** Accessible names, which tests also query by. */
  input: (member: string) => `etcdctl, ${member}`,
  output: (member: string) => `Console output ${member}`,
  toType: 'to type',
  example: (key: string) => `etcdctl put ${key} blue`,
  empty: 'Type an etcdctl command. The leading “etcdctl” is optional.',
  shellReset: 'The shell was restarted: the files and functions created above are gone.',
  split: 'Split console',
  splitTitle: 'Two consoles side by side. Ctrl+\\ switches between them.',
  /** Offered while a command such as `watch` blocks the session. */
  second: 'Open a second console',
  panes: { left: 'Left console', right: 'Right console' },
  add: 'New session',
  news: 'new output',
  close: (name: string) => `Close ${name}`,
  endpoint: (member: string) => `Connected to ${member}: change endpoint`,
  endpoints: 'Endpoint of this session',
  /** A button's label, followed by its longer name. */
  go: 'Go code',
  goTitle: 'Show as Go code',
  open: 'Open the console',
  fold: 'Collapse the console',
  done: 'Done',
  earlier: 'Show earlier lines',
  past: 'A command entered here starts a new branch.',
  backToLive: 'Back to live',
  waits: (line: string) => `${line} is waiting. Ctrl-C cancels it.`,
  /** Shown while playback is paused: the pending command and those queued after it. */
  standsWith: ([line = '', next, ...more]: readonly string[]) =>
    `On play: ${line}${next === undefined ? '' : `, then ${next}`}${more.length === 0 ? '' : ` and ${more.length} more`}`,
  /** Shown beside the button that cancels the command. */
  waitsShort: (line: string) => `waiting: ${line}`,
  watchesShort: (line: string) => `running: ${line}`,
  watches: (line: string) => `${line} is running. Ctrl-C stops it.`,
  secret: 'Password (input is hidden).',
  reads: 'Reading standard input. Ctrl-D ends the input.',
  goesOn: 'The command continues on this line.',
  openQuote: (quote: string) => `Type the closing ${quote} to end the string.`,
  dropLabel: 'Discard the command (Ctrl-C)',
  /** @param menu the menu's name @param shown the label on its button */
  slow: (menu: string, shown: string) =>
    `Playback is slowed down to show each step. To speed it up, use the “${menu}” menu beside the clock (now “${shown}”).`,
  stop: 'Ctrl-C',
  complete: 'Complete (Tab)',
  stopLabel: 'Stop the command (Ctrl-C)',
  endInput: 'Ctrl-D',
  endInputLabel: 'End the input (Ctrl-D)',
  overwritten: 'overwritten, still waiting',
  /** Another entry was committed at its index, but the member that holds it does not know yet. */
  doomed: 'can no longer commit',
  waiting: 'waiting',
  inspect: 'Inspect',
  why: 'Why?',
  of: (seconds: string, all: string) => `${seconds} of ${all} s`,
  since: (seconds: string) => `${seconds} s`,
  dots: (have: number, needed: number) =>
    have >= needed ? `on a quorum: ${have} persisted, ${needed} needed` : `persisted on ${have} of the ${needed} members needed`,
  queued: (lines: number) => (lines === 1 ? '1 line queued' : `${lines} lines queued`),
  offers: (count: number) => `${count} completions`,
  more: (count: number) => `and ${count} more`,
  keys: 'Keys',
  up: 'Previous command',
  reaches: (have: number, needed: number) => `reaches ${have} ${have === 1 ? 'voter' : 'voters'}, quorum is ${needed}`,
  canCommit: 'can commit',
  cannotCommit: 'cannot commit',
  notRunning: 'not running',
  removed: (member: string) => `${member} was removed from the cluster.`,
  /** On a phone, directly after the member's name. */
  removedShort: 'removed',
  askInstead: (member: string) => `Connect to ${member}`,
};

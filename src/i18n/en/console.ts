/** Messages of the console: prompt, tabs and toolbar. */
export const console = {
  sessions: 'Console sessions',
  /** Accessible names, which tests also query by. */
  /** `client` is undefined while there is only one console. */
  input: (member: string, client?: string) => `etcdctl, ${member}${client === undefined ? '' : `, ${client}`}`,
  output: (member: string) => `Console output ${member}`,
  toType: 'to type',
  example: (key: string) => `etcdctl put ${key} blue`,
  fillPrompt: (line: string) => `Write into the prompt: ${line}`,
  empty: 'Type an etcdctl command. The leading “etcdctl” is optional.',
  shellReset: 'The shell was restarted: the files and functions created above are gone.',
  startedMember: 'Started a single etcd member, named n1 here',
  split: 'Split console',
  /** Offered while a command such as `watch` blocks the session. */
  moveQueue: 'Run in another console',
  second: 'Open a second console',
  sides: 'Console on each side',
  sidesShort: 'Both sides',
  twoOfSides: 'Consoles on two of the sides',
  twoOfSidesShort: 'Two consoles',
  /** A tab has these before and after its member's name. */
  clientAt: (client: string) => `${client} at `,
  onSide: (letter: string) => `, side ${letter}`,
  postponed: 'Runs once this side has a leader, or on Enter.',
  /** The button follows this sentence. */
  steppedDown: (member: string) => `${member} has stepped down. `,
  sendEarlier: 'Send before that, in a branch',
  clockWaits: 'Clock waits for you',
  panes: { left: 'Left console', right: 'Right console' },
  add: 'New console',
  newOutput: 'new output',
  /** These follow the name of a hidden console's program. */
  outcomes: { failed: 'failed', ended: 'ended' },
  /** Precedes a hidden console's output. */
  programOf: (client: string, program: string, outcome: string | undefined) =>
    `${client} · ${program}${outcome === undefined ? '' : ` ${outcome}`}: `,
  close: (name: string) => `Close ${name}`,
  endpoint: (member: string) => `Connected to ${member}: change endpoint`,
  endpoints: 'Endpoint of this session',
  client: (client: string) => `This session is ${client}`,
  clientFaults: {
    pauseClient: 'Pause this client',
    resumeClient: 'Resume this client',
    isolateClient: 'Cut this client off',
    rejoinClient: 'Reconnect this client',
  },
  pauseClientWhy: 'Freezes its programs and their keep-alives (kill -STOP)',
  isolateClientWhy: 'Its programs go on, but reach no member',
  faultNotStarted: 'nothing was started',
  faultInPast: 'the playhead is in the past',
  faultAtLimit: 'the run has reached its limit',
  faultForbidden: 'the challenge does not allow this',
  alreadyStopped: (name: string) => `${name} is not running`,
  alreadyRunning: (name: string) => `${name} is already running`,
  clientPaused: 'paused',
  clientIsolated: 'cut off',
  goTitle: 'Show as Go code',
  open: 'Open the console',
  collapse: 'Collapse the console',
  done: 'Done',
  earlier: 'Show earlier lines',
  moreLines: 'more lines',
  moreColumns: (count: number) => `${count} more ${count === 1 ? 'column' : 'columns'}`,
  fewerColumns: 'Fewer columns',
  past: 'A command entered here starts a new branch.',
  backToLive: 'Back to live',
  /** The running command and those queued after it. */
  commandList: ([line = '', next, ...more]: readonly string[]) =>
    `${line}${next === undefined ? '' : `, then ${next}`}${more.length === 0 ? '' : ` and ${more.length} more`}`,
  /** Shown beside the button that cancels the command. */
  pausedPlaceholder: 'This client is paused. Resume it in its menu.',
  running: (line: string) => `running: ${line}`,
  omittedLines: (count: number) => `${count} more ${count === 1 ? 'line' : 'lines'} hidden (possible password)`,
  passwordInput: 'Password (input is hidden).',
  readingInput: 'Reading standard input. Ctrl-D ends it; Ctrl-C cancels.',
  continuation: 'The command continues on this line.',
  openQuote: (quote: string) => `Type the closing ${quote} to end the string.`,
  discardLabel: 'Discard the command (Ctrl-C)',
  /**
   * @param menu the menu's name
   * @param shown the label on its button
   */
  slow: (menu: string, shown: string) =>
    `Playback is slowed down to show each step. To speed it up, use the “${menu}” menu beside the clock (now “${shown}”).`,
  stop: 'Ctrl-C',
  stopLabel: 'Stop the command (Ctrl-C)',
  endInput: 'Ctrl-D',
  endInputLabel: 'End the input (Ctrl-D)',
  waiting: (elapsed: string) => `waiting, ${elapsed}`,
  inspect: 'Inspect',
  why: 'Why?',
  elapsedOfTimeout: (seconds: string, all: string) => `${seconds} of ${all} s`,
  elapsed: (seconds: string) => `${seconds} s`,
  queued: '(queued)',
  moreQueued: (count: number) => `and ${count} more`,
  completions: (count: number) => `${count} completions`,
  suggestions: 'Suggestions',
  up: 'Previous command',
  reaches: (have: number, needed: number) => `reaches ${have} ${have === 1 ? 'voter' : 'voters'}, quorum is ${needed}`,
  notRunning: 'not running',
  removed: (member: string) => `${member} was removed from the cluster.`,
  /** On a phone, directly after the member's name. */
  removedShort: 'removed',
  connectTo: (member: string) => `Connect to ${member}`,
};

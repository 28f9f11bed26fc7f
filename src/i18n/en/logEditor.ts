/** Messages of the log editor. Those of its verdicts, which the command line shares, are in figures.ts. */

export const logEditor = {
  title: 'Log editor',
  notInAssignment: 'The log editor is not available while an assignment is open, because it would give the answers.',
  notInDrill: 'The log editor is not available until the drill is over.',

  startFrom: 'Start from',
  currentRun: 'This run',
  figure: (number: number) => `Figure ${number}`,
  undo: 'Undo',
  redo: 'Redo',
  runTooLong: (name: string, length: number, most: number) =>
    `${name} has ${length} entries, and the editor takes at most ${most}. Rewind the run to an earlier time.`,
  runCompacted: (name: string) => `A snapshot has replaced the first entries of ${name}. Rewind the run to an earlier time.`,
  notStored: 'The browser’s storage is unavailable, so these rows will be lost when the page is closed.',

  rows: 'Logs as text',
  rowsHint:
    'One row of terms for each member, such as S1: 1, 1, 2. An empty log is a dash (-), and an unknown log is a question mark (?).',
  term: 'Current term',
  anyTerm: 'any',
  commands: 'Commands',
  addMember: 'Add a member',
  addUnknown: 'Add an unknown log',
  unknownCell: (name: string) => `${name}: unknown log`,
  removeMember: (name: string) => `Remove ${name}`,
  grid: 'Logs',
  gridHint: 'Type a term in a cell, or paste whole rows. Empty a cell to remove its entry. Arrow keys move between cells.',
  index: 'Index',
  cell: (name: string, index: number) => `${name}, index ${index}`,
  commandCell: (cell: string) => `Command of ${cell}`,
  badTerm: 'A term is a whole number, starting at 1.',
  marks: { broken: 'breaks the rule', safe: 'safe', changed: 'written in this step', watched: 'the entry that can be lost' },

  hideAnswers: 'Hide answers',
  reveal: 'Reveal',
  noAnswer: 'This has an answer only for logs that can occur.',
  checking: 'Checking…',
  noFigure: 'The verdicts appear once the rows can be read.',
  failed: 'The logs could not be checked.',
  retry: 'Reloading the page keeps your rows.',
  occurs: 'Can these logs occur?',
  showHistory: 'Show a history',
  previous: 'Previous step',
  next: 'Next step',
  step: (number: number, count: number) => `Step ${number} of ${count}`,
  emptyStart: 'All logs are empty.',
  givenStart: 'All members restart with these logs.',
  leader: 'leader',
  voter: 'voted',

  wins: 'Who can win the next election?',
  winners: (names: readonly string[]) => `${names.join(', ')} can win.`,
  canWin: (name: string) => `${name}: can it win?`,
  candidacy: (canWin: boolean, votes: number, members: number) =>
    `${canWin ? 'can win' : 'cannot win'}: ${votes} of ${members} votes`,

  safe: 'Which entries are safe?',
  safeUpTo: (index: number) => {
    if (index === 0) return 'No entry is safe.';
    return index === 1 ? 'The entry marked ✓ at index 1.' : `The entries marked ✓, up to index ${index}.`;
  },
  safeMeaning:
    'An entry is safe if every possible future leader has it, assuming that all members restart now and no message is in flight. Safe is not the same as committed: the logs alone do not show what a leader has committed.',
  showLoss: (index: number, term: number) => `How index ${index} of term ${term} can be lost`,
  laterLost: 'The entries after a lost one are lost with it.',

  examTools: 'Exams and homework',
  run: 'Run from here',
  runAnyway: 'Run anyway',
  differences:
    'The run starts with no leader and nothing committed. Unlike in Figure 2, a new leader appends a no-op entry at once.',
  commandsReplaced: 'The run replaces your commands with puts of its own.',
  runImpossible: 'These logs cannot occur, so Raft’s guarantees may not hold in a run that starts from them.',
  runUndecided: 'It is undecided whether these logs can occur, so Raft’s guarantees may not hold in a run that starts from them.',
  cannotRun: (cause: string) => `The engine cannot start from these logs. ${cause}`,
  runNeedsEveryLog: 'A run needs every log. Replace each ? with a log.',
  termTooHigh: (most: number) => `A run cannot start in a term above ${most}.`,
  runTitle: 'From the log editor',
  started: 'Choose a member to trigger its election timeout.',
};

/** Messages of the goal editor. The errors in conditions are in `src/lessons/conditions/errors.ts`. */
import { lazyGroup } from './lazyGroup.ts';

export const goalEditor = {
  title: 'Set a goal',
  lead: (clock: string) => `Makes a challenge that starts from this cluster at ${clock}, with an empty console.`,
  moveStart: (clock: string) => `Start at the playhead instead (${clock})`,
  template: 'Template',
  templates: {
    leader: 'Elect a certain member',
    writeWithFailures: 'Write while members are down',
    repair: 'Make writes succeed again',
    twoLeaders: 'Two leaders at once',
    term: 'Reach a term',
  },
  parameters: { leader: 'Member', writeWithFailures: 'Members down', repair: '', twoLeaders: '', term: 'Term' },
  ownCondition: 'My own condition',
  goal: 'Goal',
  always: 'Must hold throughout (optional)',
  task: 'Task',
  hints: 'Hints, one per line (optional)',
  why: 'Explanation after success (optional)',
  allowed: 'Allowed actions, besides reads',
  limit: 'Time limit in virtual seconds',
  tryIt: 'Try it',
  share: 'Share or save…',
  missing: 'This is required.',
  holdsAtStart: 'This is already true at the start.',
  failsAtStart: 'This is not true at the start.',
  badLimit: (max: number) => `Enter a whole number from 1 to ${max}.`,
  tooManyHints: (max: number) => `At most ${max} hints are possible.`,
  errorAt: (message: string, excerpt: string) => `${excerpt === '' ? 'At the end' : `At “${excerpt}”`}: ${message}`,
  help: 'How to write a condition',
  examples: {
    'leader() == n2 && term(n2) >= 3': 'n2 leads in term 3 or later. || is “or”, and ! is “not”.',
    'all(n => kv(n, color) == blue)': 'Every running member has this value. There are also any and count.',
    'role(n1) == stopped && answered() > 0': 'n1 is down, and a put has just succeeded.',
    'parted() >= 3s': 'The cluster has been partitioned for three seconds.',
  },
  functions: 'All functions:',
};

export const goalEditorMessages = lazyGroup('goalEditor', goalEditor);

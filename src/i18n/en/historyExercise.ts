/** Messages of the exercise on client histories. Operations arrive formatted. */
import type { HistoryMisconception } from '../../practice/index.ts';

const misconceptions: Readonly<Record<HistoryMisconception, readonly [belief: string, correction: string]>> = {
  staleRead: ['A get may miss a completed put', 'After a put has returned, a new get returns its value or a newer one.'],
  futureRead: ['Any value that is ever put can be read', 'A put cannot take effect before it is called.'],
  oldUntilReturn: [
    'The old value can be read until the put returns',
    'After a get has returned a value, no new get returns an older one, even if the put has not returned.',
  ],
  orderPerReader: [
    'Each get may order the puts differently',
    'Once a get has shown which of two puts came first, that holds for every get.',
  ],
  timeoutFails: [
    'A put that timed out has failed, or is over',
    'It may take effect at any time after its call, even after the timeout.',
  ],
  timeoutSucceeds: [
    'A put that timed out has overwritten the other values',
    'A timeout does not tell you whether the put takes effect, or when.',
  ],
  effectAtReturn: ['A put takes effect only when it returns', 'A get that overlaps it may already see its value.'],
  effectAtCall: [
    'A put takes effect as soon as it is called',
    'It may take effect at any instant between its call and its return.',
  ],
  fixedPutOrder: [
    'Calls or returns decide the order of overlapping puts',
    'Either put may take effect last, unless a get shows otherwise.',
  ],
};

export const historyExercise = {
  question: 'Which values may the last get return?',
  assumptions: 'All operations are linearizable and use one key, whose value starts as 0. Each bar runs from call to return.',
  title: 'Client history',
  time: 'time',
  timedOut: 'timed out',
  lastGet: 'the last get',
  operation: (client: string, operation: string, call: number, end: number, isTimedOut: boolean) =>
    `${client}: ${operation}, called at time ${call}, ${isTimedOut ? 'timed out' : 'returned'} at time ${end}.`,
  overlaps: (operations: readonly string[]) => `It overlaps ${operations.join(', ')}.`,

  misconceptions,
  points: 'A dot marks the instant at which an operation takes effect.',
  verdict: (value: number, isPossible: boolean) => `${value} is ${isPossible ? 'possible' : 'impossible'}.`,
  order: (operations: readonly string[]) => `A valid order: ${operations.join(', ')}.`,
  noEffect: (put: string) => `Here ${put} never takes effect.`,
  notYetWritten: (put: string) => `The last get returned before ${put} was called.`,
  newer: (first: string, second: string, older: number, newer: number) =>
    `${first} returned before ${second} was called, so ${newer} is newer than ${older}.`,
  overwritten: (operation: string, value: number) =>
    `${operation} returned before the last get was called, so ${value} was already overwritten.`,
};

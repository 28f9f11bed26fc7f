/**
 * The words that authors try in place of a lesson's own. A word that is spelled like them is rarely the one they mean: `put` is not
 * `cut`.
 */
import { describeUnknown } from '../lessons/index.ts';

/** By key, action, command, kind of action or quick action. Of those that are possible at a place, the first applies. */
const SYNONYMS: Readonly<Record<string, string>> = {
  say: 'caption note',
  ask: 'question',
  answers: 'options choices',
  isRight: 'correct iscorrect right',
  why: 'explanation because reason',
  of: 'member node',
  within: 'timeout',
  do: 'run action command',
  expect: 'assert',
  wait: 'sleep delay',
  put: 'set write',
  get: 'read',
  del: 'delete rm',
  write: 'put del delete set txn',
  stop: 'crash kill shutdown fail',
  start: 'restart recover revive',
  pause: 'resume freeze',
  isolate: 'disconnect',
  rejoin: 'reconnect',
  split: 'partition',
  cut: 'isolate split partition disconnect',
  heal: 'rejoin reconnect',
  messages: 'drop hold release loss duplicate reorder',
  maintenance: 'compact compaction defrag alarm downgrade',
  lease: 'lock elect',
  auth: 'user role',
};

/** The known word that `word` is or stands for. */
export function meantWord(word: string, known: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  if (known.includes(typed)) return typed;
  return Object.keys(SYNONYMS).find((name) => known.includes(name) && SYNONYMS[name]?.split(' ').includes(typed));
}

export function describeUnknownWord(what: string, word: string, known: readonly string[]): string {
  const meant = meantWord(word, known);
  return meant === undefined ? describeUnknown(what, word, known) : `unknown ${what} ${word}; did you mean ${meant}?`;
}

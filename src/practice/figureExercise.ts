/** The three questions of the log editor, about random logs. Figures are chosen by checks that need no search. */
import { below, between, type Prng, pick } from '../base/index.ts';
import {
  analyzeFigure,
  candidaciesOf,
  type Figure,
  findBrokenRule,
  lastTerm,
  longestPrefixOn,
  majorityOf,
  safetyOf,
  type Terms,
} from '../figures/index.ts';
import { ordinalsUpTo } from '../sim/index.ts';
import type { FigureExercise, FigureKind } from './exercise.ts';
import { randomLogs } from './randomLogs.ts';

type Logs = readonly Terms[];

const MAX_FIGURES = 2_000;
const MAX_LENGTH = 6;

/** A case that is listed twice is asked twice as often. The order is part of the generator's version. */
const CASES = {
  possible: ['occurs', 'occurs', 'occurs', 'logMatching', 'termBeginsTwice', 'noMajority'],
  electable: ['longestWins', 'longestLoses'],
  safe: ['onAll', 'onMajority', 'unsafeOnMajority'],
} as const;

/** Undefined if none of the figures has the case. */
export function findFigureExercise(kind: FigureKind, seed: number, prng: Prng): FigureExercise | undefined {
  const name = pick(prng, CASES[kind]);
  const isImpossible = kind === 'possible' && name !== 'occurs';
  const memberCount = pick(prng, [3, 5]);
  for (let attempt = 0; attempt < MAX_FIGURES; attempt++) {
    const real = randomLogs(prng, memberCount, MAX_LENGTH).map(({ terms }) => terms);
    const logs = isImpossible ? withMistake(prng, real) : real;
    if (figureCaseOf(kind, logs) !== name || new Set(logs.map(String)).size < 3) continue;
    const exercise = exerciseOf(kind, seed, { logs });
    if (exercise !== undefined) return exercise;
  }
  return undefined;
}

/** For `possible`, `occurs` means only that no rule is broken at first sight. */
export function figureCaseOf(kind: FigureKind, logs: Logs): string {
  if (kind === 'possible') return findBrokenRule({ logs })?.type ?? 'occurs';
  if (kind === 'electable') {
    const longest = Math.max(...logs.map((log) => log.length));
    const candidacies = candidaciesOf(logs);
    return logs.some((log, i) => log.length === longest && !candidacies[i]?.canWin) ? 'longestLoses' : 'longestWins';
  }
  const safe = safetyOf(logs, Math.max(...logs.map(lastTerm))).prefix.length;
  if (safe < longestPrefixOn(logs, majorityOf(logs.length))) return 'unsafeOnMajority';
  return safe > longestPrefixOn(logs, logs.length) ? 'onMajority' : 'onAll';
}

function exerciseOf(kind: FigureKind, seed: number, question: Figure): FigureExercise | undefined {
  const verdict = analyzeFigure(question);
  // Logs that need a term which no entry shows are too hard to judge by hand.
  if (verdict.possible === undefined || (verdict.possible && verdict.needsLaterTerm)) return undefined;
  const common = { seed, question, verdict };
  if (kind === 'possible') {
    return { kind, ...common, options: [{ isPossible: true }, { isPossible: false }], answer: verdict.possible ? 0 : 1 };
  }
  if (verdict.safety === undefined) return undefined;
  if (kind === 'electable') {
    const options = ordinalsUpTo(question.logs.length).map((member) => ({ member }));
    return { kind, ...common, options, answer: verdict.candidacies.flatMap(({ canWin }, i) => (canWin ? [i] : [])) };
  }
  const indexes = [0, ...ordinalsUpTo(Math.max(...question.logs.map((log) => log.length)))];
  return { kind, ...common, options: indexes.map((index) => ({ index })), answer: verdict.safety.prefix.length };
}

/** Changes one log so that its terms still ascend, which would be too easy to see. */
function withMistake(prng: Prng, logs: Logs): Logs {
  const member = below(prng, logs.length);
  const log = logs[member] ?? [];
  const position = below(prng, Math.min(log.length + 1, MAX_LENGTH));
  const highest = log[position + 1] ?? Math.max(...logs.map(lastTerm)) + 1;
  const term = between(prng, log[position - 1] ?? 1, highest);
  return logs.with(member, log.toSpliced(position, 1, term));
}

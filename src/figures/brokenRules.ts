/**
 * The rules that can be checked on the logs alone, without a search. An unknown log breaks none, and grants every vote, like an
 * empty one.
 */
import { commonLength, compareLogs, lastTerm, majorityOf, startsWith } from './elections.ts';
import type { BrokenRule, Cell, Figure, Terms } from './types.ts';

interface Entry extends Cell {
  readonly term: number;
  readonly log: Terms;
  readonly command: string;
}

export function findBrokenRule(figure: Figure): BrokenRule | undefined {
  const entries = entriesOf(figure);
  const decreasing = entries.find(({ log, index, term }) => term < (log[index - 2] ?? 0));
  if (decreasing !== undefined) {
    const { member, index } = decreasing;
    return { type: 'termsDecrease', cells: cellsOf([{ member, index: index - 1 }, decreasing]) };
  }
  const above = entries.filter(({ term }) => term > (figure.term ?? term));
  if (above.length > 0) return { type: 'aboveCurrentTerm', cells: cellsOf(above) };
  return checkLogMatching(entries) ?? checkTermStarts(entries) ?? checkVoters(figure, entries) ?? checkBranches(figure, entries);
}

/** The first entry of a term, in each log that has one. */
export function firstCellsOf(figure: Figure, term: number): Cell[] {
  return cellsOf(entriesOf(figure).filter((entry) => entry.term === term && beginsTerm(entry)));
}

function checkLogMatching(entries: readonly Entry[]): BrokenRule | undefined {
  for (const a of entries) {
    for (const b of entries) {
      const { index, term } = a;
      if (b.member <= a.member || b.index !== index || b.term !== term) continue;
      const differing = commonLength(a.log, b.log) + 1;
      const earlier = differing < index ? [a, b].map(({ member }) => ({ member, index: differing })) : [];
      const commandsDiffer = a.command !== '' && b.command !== '' && a.command !== b.command;
      if (earlier.length > 0 || commandsDiffer) return { type: 'logMatching', index, term, cells: cellsOf([a, b, ...earlier]) };
    }
  }
  return undefined;
}

function checkTermStarts(entries: readonly Entry[]): BrokenRule | undefined {
  const starts = entries.filter(beginsTerm);
  for (const a of starts) {
    const b = starts.find(({ term, index }) => term === a.term && index !== a.index);
    if (b !== undefined) return { type: 'termBeginsTwice', term: a.term, cells: cellsOf([a, b]) };
  }
  return undefined;
}

/** A log that no leader of a term or a later one can have sent was already there at that term's election. */
function checkVoters({ logs, term: currentTerm }: Figure, entries: readonly Entry[]): BrokenRule | undefined {
  for (let term = currentTerm ?? 0; term > 0; term--) {
    const first = entries.find((entry) => entry.term === term);
    // The log of this term's leader is unknown, so it may have sent anything.
    if (first === undefined) return undefined;
    const candidate = first.log.slice(0, first.index - 1);
    const refusing = logs.flatMap((log, i) => {
      const canBeSent = logs.some((other) => lastTerm(other) >= term && startsWith(other, log));
      return !canBeSent && compareLogs(log, candidate) > 0 ? [{ member: i + 1, index: log.length }] : [];
    });
    if (logs.length - refusing.length < majorityOf(logs.length)) {
      return { type: 'noMajority', term, cells: cellsOf([first, ...refusing]) };
    }
  }
  return undefined;
}

/**
 * Entries of earlier terms already existed at a term's election. Each branch of them was on a member of its own, which refused the
 * candidate if the branch is more up to date.
 */
function checkBranches({ logs }: Figure, entries: readonly Entry[]): BrokenRule | undefined {
  for (const first of entries.filter(beginsTerm).sort((a, b) => a.term - b.term)) {
    const candidate = first.log.slice(0, first.index - 1);
    const earlier = logs.map((log) => log.filter((term) => term < first.term));
    const refusing = earlier.flatMap((log, i) => {
      const isContained = earlier.some((other, j) => startsWith(other, log) && (other.length > log.length || j < i));
      return !isContained && compareLogs(log, candidate) > 0 ? [{ member: i + 1, index: log.length }] : [];
    });
    if (logs.length - refusing.length < majorityOf(logs.length)) {
      return { type: 'noMajority', term: first.term, cells: cellsOf([first, ...refusing]) };
    }
  }
  return undefined;
}

function entriesOf({ logs, commands }: Figure): Entry[] {
  return logs.flatMap((log, m) =>
    log.map((term, i) => ({ member: m + 1, index: i + 1, term, log, command: commands?.[m]?.[i] ?? '' })),
  );
}

function beginsTerm({ log, index, term }: Entry): boolean {
  return log[index - 2] !== term;
}

function cellsOf(cells: readonly Cell[]): Cell[] {
  return cells.map(({ member, index }) => ({ member, index }));
}

/** Finds the first action that distinguishes two branches, as data from which their names are generated. Pure. */
import type { Action, JournalEntry } from '../../../workers/index.ts';
import type { ActionSummary, BranchDifference } from '../../core/stores/branches.ts';

/** @param from the fork time, virtual µs @returns undefined if neither branch has an action after it */
export function differenceOf(
  own: readonly JournalEntry[],
  other: readonly JournalEntry[],
  from: number,
): BranchDifference | undefined {
  const done = firstActionFrom(own, from);
  if (done !== undefined) return { done, isLeftOut: false };
  const missed = firstActionFrom(other, from);
  return missed && { done: missed, isLeftOut: true };
}

/** The first nameable action at or after `from`. */
export function firstActionFrom(entries: readonly JournalEntry[], from: number): ActionSummary | undefined {
  for (const { at, action } of entries) {
    const done = at < from ? undefined : summarize(action);
    if (done !== undefined) return { ...done, at };
  }
  return undefined;
}

function summarize(action: Action): Omit<ActionSummary, 'at'> | undefined {
  const done = (is: ActionSummary['is'], members: readonly number[] = [], text = '') => ({ is, members, text });
  switch (action.type) {
    case 'crash':
      return done('stop', [action.member]);
    case 'restart':
      return done('start', [action.member]);
    case 'pause':
    case 'resume':
      return done(action.type, [action.member]);
    case 'electionTimeout':
      return done('timeout', action.members);
    case 'cut':
      if (action.cause.startsWith('wall')) return done('split');
      if (action.cause.startsWith('isolate')) return done('isolate', [Number(action.cause.slice('isolate:'.length))]);
      return done('cut', membersOf(action.links));
    case 'heal':
      return done('heal', membersOf(action.links));
    case 'slow':
      return done('slow', membersOf(action.links));
    case 'call':
      return action.text === '' ? undefined : done('call', [], action.text);
    case 'cancel':
      return undefined;
  }
}

/** The two ends of a single link; empty if there are more links. */
function membersOf(links: readonly (readonly [number, number])[]): readonly number[] {
  const members = [...new Set(links.flat())].sort((a, b) => a - b);
  return members.length === 2 ? members : [];
}

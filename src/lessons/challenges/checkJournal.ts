/** Checks an attempt's journal without playing it: the start is unchanged, and each later action is possible and allowed. */
import { checkAction, commonPrefixLength } from '../../runs/index.ts';
import { type Action, isWorkloadCall, type JournalEntry, WORKLOAD_CLIENT } from '../../sim/index.ts';
import { forbiddenKind, kindOf } from './actionKinds.ts';
import type { Challenge } from './challenge.ts';
import type { ChallengeVerdict } from './verdict.ts';

/** Bounds the cost of a verdict. The limit also applies on the page, where a loop at the prompt can reach it. */
const MAX_ATTEMPT_ACTIONS = 2_000;

export interface JournalCheck {
  /** The number of leading entries that are in order. */
  readonly accepted: number;
  /** The verdict for the entry after those. It applies unless the attempt ends earlier. */
  readonly rejection?: ChallengeVerdict;
}

export function checkJournal({ run, allowed }: Challenge, journal: readonly JournalEntry[]): JournalCheck {
  const setup = run.journal;
  const prefixLength = commonPrefixLength(setup, journal);
  const next = journal[prefixLength]?.at ?? Number.POSITIVE_INFINITY;
  if (prefixLength < setup.length || next < run.end)
    return { accepted: prefixLength, rejection: { outcome: 'changedStart', at: Math.min(next, setup[prefixLength]?.at ?? next) } };

  const used = new Set(setup.flatMap(({ action }) => (action.type === 'call' ? [action.call] : [])));
  // Ctrl-C reaches only the calls of a console.
  const cancelable = new Set(run.consoles.tabs.flatMap(({ running }) => running?.calls ?? []));
  const isPossible = (action: Action): boolean => {
    if (checkAction(action) !== undefined) return false;
    if (action.type === 'cancel') return cancelable.has(action.call) || !(used.has(action.call) || isWorkloadCall(action.call));
    if (action.type !== 'call') return true;
    return !used.has(action.call) && !isWorkloadCall(action.call) && action.client !== WORKLOAD_CLIENT;
  };

  let latest = run.end;
  for (let accepted = prefixLength; accepted < journal.length; accepted++) {
    const { at, action } = journal[accepted] as JournalEntry; // in range
    if (!Number.isSafeInteger(at) || at < latest) return { accepted, rejection: { outcome: 'invalid', at: latest } };
    latest = at;
    if (accepted - prefixLength === MAX_ATTEMPT_ACTIONS) return { accepted, rejection: { outcome: 'tooLong', at } };
    if (!isPossible(action) || kindOf(action) === undefined) return { accepted, rejection: { outcome: 'invalid', at } };
    const kind = forbiddenKind(allowed, [action]);
    if (kind !== undefined) return { accepted, rejection: { outcome: 'forbidden', at, kind } };
    if (action.type !== 'call') continue;
    used.add(action.call);
    cancelable.add(action.call);
  }
  return { accepted: journal.length };
}

/** "Do you accept this AppendEntries, and what is your log afterwards?" Every rejection that is asked has exactly one reason. */
import { createPrng, deepEqual } from '../base/index.ts';
import { commonLength, startsWith, type Terms } from '../figures/index.ts';
import { shuffled } from '../sim/index.ts';
import type { OptionOf, QuestionOf } from './exercise.ts';
import type { RaftCase, RaftKindDefinition } from './raftKind.ts';

const CASES = {
  plain: { type: 'replication', rules: ['appendNew'] },
  overlap: { type: 'pipeline', oneEntry: false, rules: ['appendNew'] },
  conflict: { type: 'replication', logs: (leader, other) => !startsWith(leader, other), rules: ['appendConflict'] },
  delayed: { type: 'burst', memberCount: 3, oneEntry: false, rules: ['appendConflict'] },
  staleTerm: { type: 'takeover', rules: ['appendTerm'] },
  gap: { type: 'replication', rules: ['appendPrev'] },
  mismatch: {
    type: 'replication',
    logs: (leader, other) => other.length >= leader.length && !startsWith(other, leader),
    rules: ['appendPrev'],
  },
} as const satisfies Record<string, RaftCase>;

/** So that every option's log fits on a phone. */
const MAX_ENTRIES = 3;

export const APPEND: RaftKindDefinition<'append', keyof typeof CASES> = {
  cases: CASES,
  messageType: 'appendEntries',
  caseOf({ state: { currentTerm, log }, message: { term, prevLogIndex, prevLogTerm, entries } }) {
    if (log.length === 0 || prevLogIndex === 0 || entries.length === 0 || entries.length > MAX_ENTRIES) return undefined;
    const isMatching = log[prevLogIndex - 1] === prevLogTerm;
    if (term < currentTerm) return isMatching ? 'staleTerm' : undefined;
    if (!isMatching) return prevLogIndex > log.length ? 'gap' : 'mismatch';
    const rest = log.slice(prevLogIndex);
    if (rest.length === 0) return 'plain';
    if (commonLength(rest, entries) < Math.min(rest.length, entries.length)) return 'conflict';
    // With exact repeats too, the log would stay unchanged in most answers.
    if (rest.length === entries.length) return undefined;
    return rest.length > entries.length ? 'delayed' : 'overlap';
  },
  optionsOf,
  outcomeOf: ({ log }, { check }) => ({ isAccepted: check.type === 'appendAccepted', log }),
  mistakesOf(chosen, right, { state }) {
    if (chosen.isAccepted) return undefined;
    // The rejection is right, but it ends the request before anything is deleted.
    if (!right.isAccepted) return { rules: [], unchanged: ['log'] };
    return { rules: chosen.log.length < state.log.length ? ['appendPrev', 'appendConflict'] : ['appendPrev'], unchanged: [] };
  },
};

/** Always two ways to accept and two to reject, computed as if the term and prevLogTerm were in order. */
function optionsOf({ state, message }: QuestionOf<'append'>): readonly OptionOf<'append'>[] {
  const { log } = state;
  const { prevLogIndex, entries } = message;
  const truncated = [...log.slice(0, prevLogIndex), ...entries];
  const overwritten = [...truncated, ...log.slice(truncated.length)];
  const isLongerThanRequest = !deepEqual(truncated, overwritten);
  const atEnd = [...log, ...entries];
  const alternative: Terms = isLongerThanRequest ? overwritten : prevLogIndex < log.length ? atEnd : log;
  const options = [
    { isAccepted: true, log: truncated },
    { isAccepted: true, log: alternative },
    { isAccepted: false, log },
    { isAccepted: false, log: log.slice(0, Math.min(prevLogIndex, log.length) - 1) },
  ];
  return shuffled(createPrng(message.term, `${state.member} ${log} ${prevLogIndex} ${entries}`), options);
}

/** Summarizes what a member did with a Raft message, from the rules that it checked and its state before and after. */
import { deepEqual } from '../../base/index.ts';
import type { EventOf, RaftState } from '../../sim/index.ts';
import type { IndexRange, RuleUse } from '../rules/decision.ts';
import { decisionOf } from '../rules/decisionOf.ts';
import { mainUse } from '../rules/importance.ts';
import { type FieldValue, membersValue, numberValue, ROLE_OF, termValue } from './fieldValue.ts';

export interface StateField {
  readonly name: 'role' | 'term' | 'vote' | 'leader' | 'lastIndex' | 'lastTerm' | 'commit';
  readonly before: FieldValue;
  readonly value: FieldValue;
}

export interface Handling {
  /** The consistency check of an AppendEntries, or else the main rule. */
  readonly verdict: RuleUse | undefined;
  /** The other rules that decided, and the commit rule, whose numbers matter even if it only passed. */
  readonly otherUses: readonly RuleUse[];
  readonly hasThrown: boolean;
  readonly deleted: IndexRange | undefined;
  readonly appended: IndexRange | undefined;
  readonly state: readonly StateField[];
  /** The fields of `state` that changed, without those that follow from `appended`. */
  readonly changes: readonly StateField[];
}

export function handlingOf(receive: EventOf<'receive'>): Handling {
  const decision = decisionOf(receive);
  const uses = decision?.uses ?? [];
  const verdict = uses.find(({ rule }) => rule === 'appendPrev') ?? mainUse(decision);
  const appended = uses.find((use) => use.rule === 'appendNew')?.appended;
  const state = stateFields(receive);
  const isImplied = ({ name }: StateField) => appended !== undefined && (name === 'lastIndex' || name === 'lastTerm');
  return {
    verdict,
    otherUses: uses.filter(({ rule, outcome }) => rule !== verdict?.rule && (outcome === 'decided' || rule === 'leaderCommit')),
    hasThrown: receive.check.type === 'threw',
    deleted: uses.find((use) => use.rule === 'appendConflict')?.removed,
    appended,
    state,
    changes: state.filter((field) => !deepEqual(field.before, field.value) && !isImplied(field)),
  };
}

function stateFields({ before, after }: EventOf<'receive'>): readonly StateField[] {
  const field = (name: StateField['name'], read: (state: RaftState) => FieldValue) => ({
    name,
    before: read(before),
    value: read(after),
  });
  return [
    field('role', ({ role }) => ({ type: 'role', value: ROLE_OF[role] })),
    field('term', ({ term }) => termValue(term)),
    field('vote', ({ vote }) => membersValue(vote)),
    field('leader', ({ lead }) => membersValue(lead)),
    field('lastIndex', ({ lastIndex }) => numberValue(lastIndex)),
    field('lastTerm', ({ lastTerm }) => termValue(lastTerm)),
    field('commit', ({ commit }) => numberValue(commit)),
  ];
}

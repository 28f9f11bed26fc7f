/** The interface of an exercise kind about a Raft message: its cases, options and outcome. */

import type { EventOf } from '../sim/index.ts';
import type { RuleId } from '../view/index.ts';
import type { ExerciseMember, OptionOf, QuestionOf, RaftKind } from './exercise.ts';
import type { HistoryMisconception } from './history/misconceptions.ts';
import type { RandomRunPlan } from './randomRun.ts';
import type { StoreMisconception } from './store/misconceptions.ts';

export interface RaftCase extends RandomRunPlan {
  /** The rules that decide it. */
  readonly rules: readonly RuleId[];
}

/** The state that a wrong option changes, although no rule has changed it. */
export type Unchanged = 'term' | 'role' | 'votes' | 'log';

export interface Mistakes {
  /** Rules that the member used, and whose result the option contradicts. */
  readonly rules: readonly RuleId[];
  readonly unchanged: readonly Unchanged[];
  readonly misconceptions?: readonly (StoreMisconception | HistoryMisconception)[];
}

export interface RaftKindDefinition<Kind extends RaftKind, Case extends string = string> {
  /** All are asked equally often. Their order is part of the generator's version. */
  readonly cases: Readonly<Record<Case, RaftCase>>;
  /** Omitted: any. */
  readonly messageType?: QuestionOf<Kind>['message']['type'];
  /** Undefined if the question is not asked. */
  caseOf(question: QuestionOf<Kind>): Case | undefined;
  optionsOf(question: QuestionOf<Kind>): readonly OptionOf<Kind>[];
  /** The option that matches the engine's step. */
  outcomeOf(after: ExerciseMember, event: EventOf<'receive'>): OptionOf<Kind>;
  /** Those of a wrong option, if it does not just miss the rules of the case. */
  mistakesOf?(chosen: OptionOf<Kind>, right: OptionOf<Kind>, question: QuestionOf<Kind>): Mistakes | undefined;
}

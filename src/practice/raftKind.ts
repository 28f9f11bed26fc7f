/** The interface of an exercise kind about a Raft message: its cases, options and outcome. */
import type { EventOf } from '../sim/index.ts';
import type { RuleId } from '../view/index.ts';
import type { MemberState, OptionOf, QuestionOf, RaftKind } from './exercise.ts';
import type { RunPlan } from './randomRun.ts';

export interface RaftCase extends RunPlan {
  /** The rules that it is about. */
  readonly rules: readonly RuleId[];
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
  outcomeOf(after: MemberState, event: EventOf<'receive'>): OptionOf<Kind>;
  /** The rules that a wrong option overlooks, if they are not those of the case. */
  rulesMissedBy?(chosen: OptionOf<Kind>, right: OptionOf<Kind>, question: QuestionOf<Kind>): readonly RuleId[] | undefined;
}

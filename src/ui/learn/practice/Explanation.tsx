/** Explains an exercise's answer with the components of the Rules panel and of the log editor. */
import { indexesOf } from '../../../assignments/index.ts';
import { namesOf } from '../../../i18n/index.ts';
import type { Choice, FigureExercise, RaftExercise } from '../../../practice/index.ts';
import type { Decision, RuleUse } from '../../../view/index.ts';
import { SingleVerdict } from '../../features/logEditor/Verdicts.tsx';
import { DecisionSteps } from '../../regions/panels/rules/RuleList.tsx';

export function Explanation({ exercise, choice }: { readonly exercise: RaftExercise | FigureExercise; readonly choice: Choice }) {
  // Figure 2 has no rule for a reply of an older term.
  if ('decision' in exercise)
    return exercise.decision.uses.length > 0 && <DecisionSteps decision={withCommitRuleDeciding(exercise.decision)} />;
  const { kind, question: figure, verdict, answer } = exercise;
  const misjudged =
    kind === 'electable' ? exercise.options.filter((_, i) => indexesOf(choice).includes(i) !== indexesOf(answer).includes(i)) : [];
  return (
    <SingleVerdict
      kind={kind}
      analysis={{ figure, names: namesOf(figure), verdict }}
      expanded={misjudged.map(({ member }) => member)}
    />
  );
}

/** The leader's commit rule also decides that commitIndex stays. A tick would say that its condition holds. */
function withCommitRuleDeciding(decision: Decision): Decision {
  const uses = decision.uses.map((use): RuleUse => (use.rule === 'leaderCommit' ? { ...use, outcome: 'decided' } : use));
  return { ...decision, uses };
}

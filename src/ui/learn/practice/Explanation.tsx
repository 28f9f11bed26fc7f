/** Explains an exercise's answer with the components of the Rules panel and of the log editor. */
import { indexesOf } from '../../../assignments/index.ts';
import { namesOf } from '../../../i18n/index.ts';
import type { Choice, Exercise } from '../../../practice/index.ts';
import { SingleVerdict } from '../../features/logEditor/Verdicts.tsx';
import { RuleList } from '../../regions/panels/rules/RuleList.tsx';

export function Explanation({ exercise, choice }: { readonly exercise: Exercise; readonly choice: Choice }) {
  if ('decision' in exercise) return <RuleList decision={exercise.decision} sections="used" />;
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

/** Explains an exercise's answer with the components of the Rules panel and of the log editor. */
import { namesOf } from '../../../i18n/index.ts';
import type { Exercise } from '../../../practice/index.ts';
import { SingleVerdict } from '../../features/logEditor/Verdicts.tsx';

export function Explanation({ exercise }: { readonly exercise: Exercise }) {
  if (!('verdict' in exercise)) return undefined;
  const { kind, question: figure, verdict } = exercise;
  return <SingleVerdict kind={kind} analysis={{ figure, names: namesOf(figure), verdict }} />;
}

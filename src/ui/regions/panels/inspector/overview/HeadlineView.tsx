/** The inspector's view of the headline: its two sentences, and the answers that explain them. It follows the playhead. */
import { deepEqual } from '../../../../../base/index.ts';
import { headlineQuestions } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useFrame, useRun } from '../../../../core/hooks.ts';
import { useExplanation } from '../../../headline/useExplanation.ts';
import { ViewHeader } from '../parts/parts.tsx';
import { Why } from '../why/Why.tsx';

export function HeadlineView() {
  const { headline } = useMessages();
  const run = useRun();
  const explanation = useExplanation();
  const subjects = useFrame((frame) => headlineQuestions(frame, explanation, run.journal()), deepEqual);
  return (
    <>
      <ViewHeader title={headline.statement(explanation)}>{headline.why(explanation.why)}</ViewHeader>
      {subjects.map((subject) => (
        <Why key={JSON.stringify(subject)} subject={subject} />
      ))}
    </>
  );
}

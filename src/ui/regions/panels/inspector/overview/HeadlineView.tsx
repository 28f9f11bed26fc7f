/** The inspector's view of the headline: its two sentences, and the answers that explain them. It follows the playhead. */

import { deepEqual } from '../../../../../base/index.ts';
import { formatHeadline } from '../../../../../i18n/index.ts';
import { headlineQuestions } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useFrame, useRun, useRunState } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/useHistoryQuery.ts';
import { useExplanation } from '../../../headline/useExplanation.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { OptionEffects } from '../why/OptionEffects.tsx';
import { Why } from '../why/Why.tsx';

export function HeadlineView() {
  const run = useRun();
  const explanation = useExplanation();
  const { statement, reason } = formatHeadline(useMessages(), explanation);
  const subjects = useFrame((frame) => headlineQuestions(frame, explanation, run.journal()), deepEqual);
  const revision = useRunState((state) => state.revision);
  const effects = useHistoryQuery(`${revision}`, (history, now) => history.query('optionEffects', now));
  const [first, ...others] = subjects.map((subject) => <Why key={JSON.stringify(subject)} subject={subject} hidesOptionEffects />);
  return (
    <InspectorView title={statement}>
      <p>{reason}</p>
      {[first, <OptionEffects key="options" effects={effects ?? []} />, ...others]}
    </InspectorView>
  );
}

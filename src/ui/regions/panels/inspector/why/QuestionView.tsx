/** The inspector's view of a question. It opens on the answer, which stays while the playhead moves through its evidence. */

import type { ReactNode } from 'react';
import type { WhySubject } from '../../../../../view/index.ts';
import { useApp } from '../../../../core/appContext.tsx';
import { useDisclosedUntil } from '../../../../core/disclosureContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useRun, useTimedFrame } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';
import { itemOfSubject } from '../../../../core/stores/selection.ts';
import { InspectorView } from '../parts/InspectorView.tsx';
import { Pending } from '../parts/Pending.tsx';
import { InspectLink, LinkButton } from '../parts/parts.tsx';
import { seekFromInspector } from '../parts/seekFromInspector.ts';
import { AllCauses, OtherCandidates, RuleCitation } from './AllCauses.tsx';
import { EvidenceView } from './EvidenceView.tsx';
import { OptionEffects } from './OptionEffects.tsx';
import { useAnswerAt } from './useAnswer.ts';
import { useWhyTexts } from './useWhyTexts.ts';

interface QuestionProps {
  readonly subject: WhySubject;
  readonly askedAt: number;
  readonly opensCauses?: boolean | undefined;
}

export function QuestionView({ subject, askedAt, opensCauses }: QuestionProps): ReactNode {
  const texts = useWhyTexts();
  const { labels } = texts;
  const app = useApp();
  const run = useRun();
  const disclosedUntil = useDisclosedUntil();
  // Another branch may end earlier.
  const time = useTimedFrame(() => Math.min(askedAt, run.live(), disclosedUntil));
  const hasMoved = useTimedFrame((frame) => frame.time !== time);
  const answer = useAnswerAt(subject, time);
  const clusterEffects = useHistoryQuery(String(time), (history) => history.query('optionEffects', time + 1));
  if (!answer) return <Pending isMissing={answer === null} />;

  const { summary, election } = answer;
  const effects = [...answer.optionEffects, ...(clusterEffects ?? [])];
  const item = itemOfSubject(subject);
  const seek = (to: number) => seekFromInspector(app, to);
  return (
    <InspectorView
      title={texts.question(answer.question)}
      subtitle={hasMoved && <LinkButton onClick={() => seek(time)}>{labels.askedAt(formatClock(time))}</LinkButton>}
      links={item && <InspectLink item={item}>{labels.items[item.type]}</InspectLink>}
      initialFold={opensCauses ? 'causes' : undefined}
      folds={[
        {
          id: 'causes',
          title: labels.allCauses,
          content: (
            <>
              {election && <OtherCandidates election={election} time={time} />}
              <AllCauses subject={subject} time={time} />
            </>
          ),
        },
        effects.length > 0 && { id: 'paper', title: labels.unlikePaper, content: <OptionEffects effects={effects} /> },
      ]}
      trailing={<RuleCitation rule={summary[0]?.rule} />}
    >
      <p data-why={subject.type}>{texts.answer(summary)}</p>
      <EvidenceView evidence={answer.evidence} onSeek={seek} />
    </InspectorView>
  );
}

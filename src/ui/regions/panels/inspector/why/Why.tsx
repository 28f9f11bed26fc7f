/** A question and its short answer as of the playhead, within another view. It renders nothing while there is no answer. */

import { type ReactNode, useId } from 'react';
import type { WhySubject } from '../../../../../view/index.ts';
import { ChunkError } from '../../../../components/ChunkError.tsx';
import { joinSentences } from '../../../../core/announcer/announcer.ts';
import { useAnnouncement } from '../../../../core/announcer/useAnnouncement.ts';
import { useRunState } from '../../../../core/hooks.ts';
import { LinkButton } from '../parts/parts.tsx';
import { useAsk } from '../parts/useFollowCause.ts';
import { RuleCitation } from './AllCauses.tsx';
import { EvidenceView } from './EvidenceView.tsx';
import { useAnswer } from './useAnswer.ts';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

export function Why({ subject, isAnnounced = false }: { readonly subject: WhySubject; readonly isAnnounced?: boolean }): ReactNode {
  const texts = useWhyTexts();
  const headingId = useId();
  const answer = useAnswer(subject);
  const ask = useAsk(subject);
  const askForCauses = useAsk(subject, true);
  const isPartMissing = useRunState((state) => state.isPartMissing);
  useAnnouncement(isAnnounced && answer && joinSentences([texts.question(answer.question), texts.answer(answer.summary)]));
  if (answer === undefined) return isPartMissing ? <ChunkError /> : null;
  return (
    <section className={styles.why} aria-labelledby={headingId} data-why={subject.type}>
      <h4 id={headingId}>{texts.question(answer.question)}</h4>
      <p>
        {texts.answer(answer.summary)} <RuleCitation rule={answer.summary[0]?.rule} />
      </p>
      <EvidenceView evidence={answer.evidence} onSeek={ask} />
      <p>
        <LinkButton onClick={() => askForCauses()}>{texts.labels.allCauses}</LinkButton>
      </p>
    </section>
  );
}

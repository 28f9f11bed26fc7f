/** A link whose text is a question, and which opens its answer. It renders nothing while there is none. */

import type { ReactNode } from 'react';
import type { WhySubject } from '../../../../../view/index.ts';
import { LinkButton } from '../parts/parts.tsx';
import { useAsk } from '../parts/useFollowCause.ts';
import { useAnswer } from './useAnswer.ts';
import { useWhyTexts } from './useWhyTexts.ts';

export function WhyLink({ subject }: { readonly subject: WhySubject }): ReactNode {
  const texts = useWhyTexts();
  const answer = useAnswer(subject);
  const ask = useAsk(subject);
  return answer && <LinkButton onClick={() => ask()}>{texts.question(answer.question)}</LinkButton>;
}

/** Renders the current lesson step (caption, question, explanation or ending) in place of the headline. */

import { unreachable } from '../../../base/index.ts';
import { useLanguage } from '../../core/hooks.ts';
import type { StepProps } from '../../core/slots.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { LessonEnd } from './LessonEnd.tsx';
import { AnswerChoices, AnswerExplanation } from './Question.tsx';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { useLessonState } from './useLessonPlayer.ts';

export function StepContent({ page }: StepProps) {
  const language = useLanguage();
  const current = useLessonState();
  const step = current?.steps[current.at];
  if (current === undefined || step === undefined) return undefined;
  // The first step says where to look.
  const lookHint = current.at === 0 && current.lesson.look !== undefined ? localize(language, current.lesson.look) : undefined;
  switch (step.type) {
    case 'caption':
      return (
        <div className={said.current} data-marked="caption">
          <StepHeading>{localize(language, step.mark.text)}</StepHeading>
          <p className={styles.page}>{lookHint ?? page}</p>
        </div>
      );
    case 'ask':
      return (
        <div className={said.current} data-marked="question">
          <StepHeading>{localize(language, step.mark.text)}</StepHeading>
          {lookHint !== undefined && <p className={styles.page}>{lookHint}</p>}
          <AnswerChoices key={current.at} current={current} question={step.mark} />
        </div>
      );
    case 'explain':
      return (
        <div className={`${said.current} ${styles.revealed}`} data-marked="question">
          <StepHeading>{localize(language, step.mark.text)}</StepHeading>
          <AnswerExplanation key={current.at} current={current} question={step.mark} />
        </div>
      );
    case 'end':
      return <LessonEnd current={current} />;
    default:
      return unreachable(step);
  }
}

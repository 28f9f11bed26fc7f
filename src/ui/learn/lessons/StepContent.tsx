/** Renders the current lesson step (caption, question, explanation or ending) in place of the headline. */
import type { ReactNode } from 'react';
import { unreachable } from '../../../base/index.ts';
import { useLanguage } from '../../core/hooks.ts';
import said from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { LessonEnd } from './LessonEnd.tsx';
import { AnswerChoices, AnswerExplanation } from './Question.tsx';
import styles from './StepContent.module.css';
import { StepHeading } from './StepHeading.tsx';
import { useLessonState } from './useLessonPlayer.ts';

interface StepWordsProps {
  /** The normal headline. */
  readonly page: string;
  /** The action bar. */
  readonly verbs: ReactNode;
}

export function StepContent({ page, verbs }: StepWordsProps) {
  const language = useLanguage();
  const led = useLessonState();
  const step = led?.steps[led.at];
  if (led === undefined || step === undefined) return undefined;
  // The first step says where to look.
  const look = led.at === 0 && led.lesson.look !== undefined ? localize(language, led.lesson.look) : undefined;
  switch (step.type) {
    case 'say':
      return (
        <div className={said.current} data-marked="caption">
          <StepHeading of={step.mark.of}>{localize(language, step.mark.text)}</StepHeading>
          <p className={styles.page}>{look ?? page}</p>
          {verbs}
        </div>
      );
    case 'ask':
      return (
        <div className={said.current} data-marked="question">
          {/* Pointing at the quorum card would give the answer away. */}
          <StepHeading of={step.mark.of === 'needed' ? undefined : step.mark.of}>{localize(language, step.mark.text)}</StepHeading>
          {look !== undefined && <p className={styles.page}>{look}</p>}
          <AnswerChoices key={led.at} led={led} question={step.mark} />
        </div>
      );
    case 'explain':
      return (
        <div className={said.current} data-marked="question">
          <StepHeading>{localize(language, step.mark.text)}</StepHeading>
          <AnswerExplanation key={led.at} led={led} question={step.mark} />
          {verbs}
        </div>
      );
    case 'end':
      return <LessonEnd led={led} />;
    default:
      return unreachable(step);
  }
}

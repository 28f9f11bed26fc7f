/** Renders the current lesson step (caption, question, explanation or ending) in place of the headline. */
import type { ReactNode } from 'react';
import { unreachable } from '../../../base/index.ts';
import { useLanguage } from '../annotations/useLanguage.ts';
import said from '../annotations/Annotations.module.css';
import { sayIn } from '../annotations/annotationHelpers.ts';
import { Ending } from './LessonEnd.tsx';
import { Ask, Explain } from './Question.tsx';
import styles from './StepContent.module.css';
import { Text } from './StepHeading.tsx';
import { useLed } from './useLessonPlayer.ts';

interface StepWordsProps {
  /** The normal headline. */
  readonly page: string;
  /** The action bar. */
  readonly verbs: ReactNode;
}

export function StepWords({ page, verbs }: StepWordsProps) {
  const language = useLanguage();
  const led = useLed();
  const step = led?.steps[led.at];
  if (led === undefined || step === undefined) return undefined;
  // The first step says where to look.
  const look = led.at === 0 && led.lesson.look !== undefined ? sayIn(language, led.lesson.look) : undefined;
  switch (step.type) {
    case 'say':
      return (
        <div className={said.here} data-marked="caption">
          <Text of={step.mark.of}>{sayIn(language, step.mark.text)}</Text>
          <p className={styles.page}>{look ?? page}</p>
          {verbs}
        </div>
      );
    case 'ask':
      return (
        <div className={said.here} data-marked="question">
          {/* Pointing at the quorum card would give the answer away. */}
          <Text of={step.mark.of === 'needed' ? undefined : step.mark.of}>{sayIn(language, step.mark.text)}</Text>
          {look !== undefined && <p className={styles.page}>{look}</p>}
          <Ask key={led.at} led={led} question={step.mark} />
        </div>
      );
    case 'explain':
      return (
        <div className={said.here} data-marked="question">
          <Text>{sayIn(language, step.mark.text)}</Text>
          <Explain key={led.at} led={led} question={step.mark} />
          {verbs}
        </div>
      );
    case 'end':
      return <Ending led={led} />;
    default:
      return unreachable(step);
  }
}

/** The banner above a student's run. It names the attempt and leads back to the results. */

import { useEffect, useMemo, useRef } from 'react';
import { printable } from '../../../../assignments/index.ts';
import { digestOf } from '../../../../base/index.ts';
import { formatItem, formatItemResult } from '../../../../i18n/index.ts';
import styles from '../../../components/Banner.module.css';
import { Banner, BannerText } from '../../../components/Banner.tsx';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useLanguage, useStore } from '../../../core/hooks.ts';
import { useTitlePart } from '../../../core/rendering/useTitlePart.ts';
import { SCENE } from '../../../core/stores/activity.ts';
import { gradingSessionOf } from './openGrading.ts';

export function GradingBar({ submission, item: index }: { readonly submission: string; readonly item: number }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.grading;
  const language = useLanguage();
  const { chosen, graded } = useStore(gradingSessionOf(app).store);
  useTitlePart('activity', texts.title);
  const back = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each opened attempt takes the focus from the closed dialog.
  useEffect(() => back.current?.focus(), [submission, index]);
  const item = chosen?.assignment.items[index];
  // Undefined after a reload, until the teacher adds the submissions again.
  const student = useMemo(() => graded.find((each) => digestOf(each.submission) === submission), [graded, submission]);
  const result = student?.items[index];
  return (
    <Banner
      variant="compact"
      aria-label={texts.title}
      data-region="gradingBar"
      buttons={
        <Button ref={back} onClick={() => app.overlay.getState().open('grading')}>
          {texts.back}
        </Button>
      }
      close={{ label: texts.close, onClick: () => app.runs.getState().setActivity(SCENE) }}
    >
      <BannerText>
        <span className={styles.truncated}>
          {student !== undefined && item !== undefined && result !== undefined
            ? texts.viewing(
                printable(student.submission.name),
                formatItem(messages, item, index, language),
                formatItemResult(messages, result),
              )
            : texts.title}
        </span>
      </BannerText>
    </Banner>
  );
}

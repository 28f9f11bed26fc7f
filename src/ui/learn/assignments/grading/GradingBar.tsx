/** The banner above a student's run. It names the attempt and leads back to the results. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { printable } from '../../../../assignments/index.ts';
import { formatItem, formatItemResult, gradingMessages } from '../../../../i18n/index.ts';
import controls from '../../../components/controls.module.css';
import { Icon } from '../../../components/Icon.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useLanguage, useRun } from '../../../core/hooks.ts';
import type { OverlayProps } from '../../../core/stores/overlay.ts';
import styles from './Grading.module.css';
import { gradingSessionOf } from './openGrading.ts';

export function GradingBar({ run, submission, item: index }: OverlayProps['gradingBar']) {
  const app = useApp();
  const messages = useMessages();
  const texts = gradingMessages(messages);
  const language = useLanguage();
  const { chosen, graded } = useStore(gradingSessionOf(app).store);
  const isCurrent = useRun() === run;
  const back = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each opened run takes the focus from the closed dialog.
  useEffect(() => back.current?.focus(), [run]);
  const item = chosen?.assignment.items[index];
  const result = graded.find((each) => each.submission === submission)?.items[index];
  const { open, close } = app.overlay.getState();
  return (
    <section className={styles.bar} aria-label={texts.title} data-region="gradingBar">
      <p>
        {isCurrent && item !== undefined && result !== undefined
          ? texts.viewing(printable(submission.name), formatItem(item, index, language), formatItemResult(messages, result))
          : texts.title}
      </p>
      <button ref={back} type="button" className={controls.button} onClick={() => open('grading')}>
        {texts.back}
      </button>
      <button
        type="button"
        className={controls.button}
        data-kind="quiet"
        data-icon="only"
        aria-label={texts.close}
        onClick={() => close('gradingBar')}
      >
        <Icon name="close" />
      </button>
    </section>
  );
}

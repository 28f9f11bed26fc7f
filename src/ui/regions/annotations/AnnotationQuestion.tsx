/** The question of an annotation, which may be answered again. Hides the page's explanations until a correct answer is chosen. */
import { useRef } from 'react';
import type { Mark } from '../../../workers/index.ts';
import { MultipleChoice } from '../../components/question/MultipleChoice.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage, usePageState } from '../../core/hooks.ts';
import { isRevealed } from '../../core/run/annotationNavigation.ts';
import styles from './Annotations.module.css';
import { localize } from './annotationHelpers.ts';
import { useHideExplanation } from './useHideExplanation.ts';

export function AnnotationQuestion({ question }: { readonly question: Extract<Mark, { readonly type: 'question' }> }) {
  const messages = useMessages();
  const language = useLanguage();
  const { pageState } = useApp();
  const answered = usePageState((state) => state.answered);
  const tried = answered.get(question) ?? [];
  const { answers } = question;
  const last = answers[tried.at(-1) ?? -1];
  const container = useRef<HTMLDivElement>(null);
  useHideExplanation(container, isRevealed(question, answered) ? undefined : 'marks');
  const feedback = last && (
    <>
      <b>{messages.questions.verdict(last.isRight)}</b> {localize(language, last.why)}
    </>
  );
  return (
    <div ref={container} className={styles.answers}>
      <MultipleChoice
        options={answers.map(({ text, isRight }, i) => ({ text: localize(language, text), ...(tried.includes(i) && { isRight }) }))}
        chosen={tried.slice(-1)}
        status={feedback ?? messages.annotations.choose}
        onChoose={(i) => pageState.getState().answer(question, i)}
      />
    </div>
  );
}

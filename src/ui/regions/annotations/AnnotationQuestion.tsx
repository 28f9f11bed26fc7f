/** The question of an annotation, which may be answered again. */
import type { Question } from '../../../workers/index.ts';
import { MultipleChoice } from '../../components/question/MultipleChoice.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useLanguage, usePageState } from '../../core/hooks.ts';
import styles from './Annotations.module.css';
import { localize } from './annotationHelpers.ts';
import { MarkedText } from './MarkedText.tsx';

export function AnnotationQuestion({ question }: { readonly question: Question }) {
  const messages = useMessages();
  const language = useLanguage();
  const { pageState } = useApp();
  const answered = usePageState((state) => state.answered);
  // In class the right answer is revealed whatever the votes were, and "Correct" would seem to judge those.
  const isProjected = useArrangement((shown) => shown.isProjected);
  const tried = answered.get(question) ?? [];
  const { answers } = question;
  const last = answers[tried.at(-1) ?? -1];
  const why = localize(language, last?.why ?? '');
  const feedback = last && (
    <>
      {!isProjected && <b>{messages.questions.verdict(last.isRight)}</b>}{' '}
      {last.isRight ? <MarkedText isPlain>{why}</MarkedText> : why}
    </>
  );
  return (
    <div className={styles.answers}>
      <MultipleChoice
        options={answers.map(({ text, isRight }, i) => ({ text: localize(language, text), ...(tried.includes(i) && { isRight }) }))}
        chosen={tried.slice(-1)}
        status={feedback ?? messages.annotations.choose}
        onChoose={(i) => pageState.getState().answer(question, i)}
      />
    </div>
  );
}

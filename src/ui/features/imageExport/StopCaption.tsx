/**
 * The text of a lesson's stop in an image: a caption, a question with its options, or the right answers with their explanations.
 * A challenge's task is followed by its verdict and its hint.
 */
import { AnswerList } from '../../components/question/AnswerList.tsx';
import { lettersOf } from '../../components/question/answerLetters.ts';
import { useLanguage, usePageState } from '../../core/hooks.ts';
import type { LessonStop } from '../../core/stores/pageState.ts';
import { localize, plainText } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { MarkedText } from '../../regions/annotations/MarkedText.tsx';
import styles from './StopCaption.module.css';

interface StopCaptionProps {
  readonly stop: LessonStop;
  /** The picture does not mark what the text names, as in a challenge. */
  readonly isUnmarked?: boolean;
}

export function StopCaption({ stop: { type, mark }, isUnmarked = type === 'explain' }: StopCaptionProps) {
  const language = useLanguage();
  const remarks = usePageState((page) => page.challengeRemarks);
  const markup = (text: typeof mark.text, Text = MarkedText) => <Text>{withPlainCommands(localize(language, text))}</Text>;
  const answers = (mark.type === 'question' ? mark.answers : []).map((answer) => ({
    ...answer,
    text: plainText(language, answer.text),
  }));
  const letters = lettersOf(answers.map(({ text }) => text));
  const listed =
    type === 'ask'
      ? answers.map(({ text }, i) => ({ text, letter: letters[i] }))
      : answers
          .filter(({ isRight }) => isRight)
          .map((answer) => ({ ...answer, why: localize(language, answer.why) && markup(answer.why) }));
  return (
    <header className={styles.caption} data-step={type}>
      <h2>{markup(mark.text, isUnmarked ? InlineMarkup : MarkedText)}</h2>
      {listed.length > 0 && <AnswerList answers={listed} />}
      {remarks.map(({ title, text = '' }) => (
        <p key={title ?? text}>
          <b>{title}</b> <InlineMarkup>{withPlainCommands(text)}</InlineMarkup>
        </p>
      ))}
    </header>
  );
}

/** A proposed command is a button, which an image would hide. */
function withPlainCommands(markup: string): string {
  return markup.replaceAll('`{prompt}', '`');
}

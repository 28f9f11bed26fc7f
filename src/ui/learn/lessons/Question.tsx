/** A lesson question: the user locks in an answer, playback shows the result, and only then is it explained. */

import type { CSSProperties } from 'react';
import { estimateTextWidth } from '../../../base/index.ts';
import type { Question } from '../../../workers/index.ts';
import { AnswerList } from '../../components/question/AnswerList.tsx';
import { lettersOf } from '../../components/question/answerLetters.ts';
import { MultipleChoice } from '../../components/question/MultipleChoice.tsx';
import { announce } from '../../core/announcer/announcer.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import styles from '../../regions/annotations/Annotations.module.css';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { MarkedText } from '../../regions/annotations/MarkedText.tsx';
import { answerAt, answersToExplain, type LessonState } from './player/lessonState.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

/** The characters that fit above the Next button in the smallest type, and those that a paragraph's last line leaves unused. */
const EXPLANATION_ROOM = 480;
const LAST_LINE = 20;

interface QuestionProps {
  readonly current: LessonState;
  readonly question: Question;
}

export function AnswerChoices({ current, question }: QuestionProps) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const texts = question.answers.map(({ text }) => stripMarkup(localize(language, text)));
  const chosen = answerAt(current);
  const isFinal = current.assigned !== undefined && chosen !== undefined;
  const prompt = current.assigned ? messages.firstCounts : messages.choose;
  /** The lesson plays on, so the options leave before a screen reader has spoken the choice. */
  function choose(index: number): void {
    announce(messages.recorded(lettersOf(texts)[index] ?? texts[index] ?? ''));
    player.choose(index);
  }
  return (
    <div className={styles.answers}>
      <MultipleChoice
        options={texts.map((text) => ({ text }))}
        chosen={chosen === undefined ? [] : [chosen]}
        isFinal={isFinal}
        status={isFinal ? messages.recorded(lettersOf(texts)[chosen] ?? texts[chosen] ?? '') : prompt}
        onChoose={choose}
      />
    </div>
  );
}

/** Explains only the chosen answer and the correct ones. The shorter the text, the larger its type. */
export function AnswerExplanation({ current, question }: QuestionProps) {
  const language = useLanguage();
  const answers = answersToExplain(question.answers, answerAt(current)).map((i) => {
    const { text = '', why = '', isRight } = question.answers[i] ?? {};
    return { text: stripMarkup(localize(language, text)), isRight, why: localize(language, why) };
  });
  const paragraphs = [localize(language, question.text), ...answers.map(({ text, why }) => text + why)];
  const length = paragraphs.reduce((sum, text) => sum + estimateTextWidth(stripMarkup(text)) + LAST_LINE, 0);
  const style = { '--enlargement': Math.sqrt(EXPLANATION_ROOM / length) } as CSSProperties; // the type omits custom properties
  return (
    <div style={style}>
      <AnswerList
        answers={answers.map((answer) => {
          const Text = answer.isRight ? MarkedText : InlineMarkup;
          return { ...answer, why: answer.why && <Text>{answer.why}</Text> };
        })}
      />
    </div>
  );
}

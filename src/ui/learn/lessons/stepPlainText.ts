/** The text of a lesson step as one string, for screen readers and for estimating reading time. */
import { unreachable } from '../../../base/index.ts';
import type { Language, Messages } from '../../../i18n/index.ts';
import { lettersOf } from '../../components/question/answerLetters.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { resultOf } from './player/lessonResult.ts';
import { answerAt, answersToExplain, type LessonState } from './player/lessonState.ts';

export function stepPlainText(
  current: Pick<LessonState, 'lesson' | 'steps' | 'at' | 'chosen' | 'doneTaskCount'>,
  messages: Messages,
  language: Language,
  hasScore: boolean,
): string {
  const step = current.steps[current.at];
  if (step === undefined) return '';
  const translate = (text: Parameters<typeof localize>[1]) => localize(language, text);
  switch (step.type) {
    case 'caption':
      return translate(step.mark.text);
    case 'ask': {
      const texts = step.mark.answers.map(({ text }) => translate(text));
      const letters = lettersOf(texts);
      return [translate(step.mark.text), ...texts.map((text, i) => (letters[i] ? `${letters[i]}: ${text}.` : `${text}.`))].join(
        ' ',
      );
    }
    case 'explain': {
      const { answers } = step.mark;
      const chosen = answerAt(current);
      return answersToExplain(answers, chosen)
        .map((i) => {
          const { text = '', why = '', isRight = false } = answers[i] ?? {};
          return `${i !== chosen ? `${translate(text)}.` : messages.questions.verdict(isRight)} ${translate(why)}`;
        })
        .join(' ');
    }
    case 'end': {
      const { lesson, doneTaskCount } = current;
      const task = lesson.try?.[doneTaskCount];
      if (task?.done !== undefined) return `${messages.lessons.tasks(doneTaskCount, lesson.try?.length ?? 0)}. ${translate(task)}`;
      const result = resultOf(current);
      const score = hasScore && result.answeredCount > 0 ? messages.lessons.score(result) : '';
      return [messages.lessons.ended(translate(lesson.title)), translate(lesson.summary ?? ''), score].filter(Boolean).join(' ');
    }
    default:
      return unreachable(step);
  }
}

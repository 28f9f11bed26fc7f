/** The text of a lesson step as one string, for screen readers and for estimating reading time. */
import { unreachable } from '../../../base/index.ts';
import type { Language, lessonMessages } from '../../../i18n/index.ts';
import { answerLetter, localize } from '../../regions/annotations/annotationHelpers.ts';
import { answerAt, answersToExplain, type LessonState } from './lessonState.ts';

type LessonMessages = ReturnType<typeof lessonMessages>;

export function stepPlainText(
  current: Pick<LessonState, 'lesson' | 'steps' | 'at' | 'chosen'>,
  messages: LessonMessages,
  language: Language,
): string {
  const step = current.steps[current.at];
  if (step === undefined) return '';
  const translate = (text: Parameters<typeof localize>[1]) => localize(language, text);
  switch (step.type) {
    case 'caption':
      return translate(step.mark.text);
    case 'ask':
      return [translate(step.mark.text), ...step.mark.answers.map(({ text }, i) => `${answerLetter(i)}: ${translate(text)}.`)].join(
        ' ',
      );
    case 'explain': {
      const { answers } = step.mark;
      const chosen = answerAt(current);
      return answersToExplain(answers, chosen)
        .map((i) => {
          const { text = '', why = '', isRight = false } = answers[i] ?? {};
          return `${i !== chosen ? `${translate(text)}.` : isRight ? messages.right : messages.wrong} ${translate(why)}`;
        })
        .join(' ');
    }
    case 'end':
      return messages.ended(translate(current.lesson.title));
    default:
      return unreachable(step);
  }
}

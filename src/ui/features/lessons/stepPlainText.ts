/** The text of a lesson step as one string, for screen readers and for estimating reading time. */
import { unreachable } from '../../../base/index.ts';
import type { Language, lessonWords } from '../../../i18n/index.ts';
import { letterOf, sayIn } from '../annotations/annotationHelpers.ts';
import { answerAt, type Led, toExplain } from './lessonState.ts';

type LessonMessages = ReturnType<typeof lessonWords>;

export function textOf(led: Pick<Led, 'lesson' | 'steps' | 'at' | 'chosen'>, messages: LessonMessages, language: Language): string {
  const step = led.steps[led.at];
  if (step === undefined) return '';
  const translate = (text: Parameters<typeof sayIn>[1]) => sayIn(language, text);
  switch (step.type) {
    case 'say':
      return translate(step.mark.text);
    case 'ask':
      return [translate(step.mark.text), ...step.mark.answers.map(({ text }, i) => `${letterOf(i)}: ${translate(text)}.`)].join(
        ' ',
      );
    case 'explain': {
      const { answers } = step.mark;
      const chosen = answerAt(led);
      return toExplain(answers, chosen)
        .map((i) => {
          const { text = '', why = '', isRight = false } = answers[i] ?? {};
          return `${i !== chosen ? `${translate(text)}.` : isRight ? messages.right : messages.wrong} ${translate(why)}`;
        })
        .join(' ');
    }
    case 'end':
      return messages.ended(translate(led.lesson.title));
    default:
      return unreachable(step);
  }
}

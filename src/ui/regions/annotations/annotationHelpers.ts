/** Helpers for annotations: localized text and ordered insertion. */
import type { Language } from '../../../i18n/index.ts';
import type { Mark, MarkText } from '../../../workers/index.ts';
import { stripMarkup } from './InlineMarkup.tsx';

export function localize(language: Language, text: MarkText): string {
  return typeof text === 'string' ? text : text[language];
}

/** Localizes a text and removes its markup. */
export function plainText(language: Language, text: MarkText): string {
  return stripMarkup(localize(language, text));
}

/** Inserts `mark` in time order, after any others at the same time. Replaces `before`, if given. */
export function withAnnotation(marks: readonly Mark[], mark: Mark, before?: Mark): readonly Mark[] {
  // A reveal cannot precede its question.
  if (mark.type === 'question' && (mark.reveal ?? mark).at < mark.at)
    return withAnnotation(marks, { ...mark, reveal: undefined }, before);
  if (before?.at === mark.at) return marks.map((other) => (other === before ? mark : other));
  const others = marks.filter((other) => other !== before);
  const later = others.findIndex(({ at }) => at > mark.at);
  return later === -1 ? [...others, mark] : others.toSpliced(later, 0, mark);
}

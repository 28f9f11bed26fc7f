/**
 * The lazy entry to the glossary. A dynamic import of glossary.ts itself, which the help imports statically, can make the bundler
 * put its runtime into the glossary's chunk, and with it that chunk into the first view.
 */
import type { Language } from '../../../i18n/index.ts';
import { attachPunctuation, createTermFinder, type PunctuatedSegment } from './glossary.ts';

export type TermFinder = (text: string, userTexts?: readonly string[]) => readonly PunctuatedSegment[];

export function createPunctuatedFinder(language: Language): TermFinder {
  const find = createTermFinder(language);
  return (text, userTexts) => attachPunctuation(find(text, userTexts));
}

/** Typed translations. Each language is a lazy-loaded chunk. */
import type { Messages } from './en/messages.ts';

export type Language = 'en' | 'zh';
export { describeHelp } from './describeHelp.ts';
export type { ClientName } from './en/clientName.ts';
/** For the command line. A chunk of the page that imports it loads English in any language. */
export { en as ENGLISH } from './en/index.ts';
export { plural } from './en/lists.ts';
export { formatRange } from './en/ruleUseParts.ts';
export type { NamedEntry } from './en/stepWording.ts';
export * from './figureQuestions.ts';
export { formatAction } from './formatAction.ts';
export { formatDiagnosis } from './formatDiagnosis.ts';
export { formatEvent, mermaidLabels } from './formatEvent.ts';
export { describeExercise, describeMistakes, describeOptions } from './formatExercise.ts';
export * from './formatFigure.ts';
export * from './formatGrades.ts';
export {
  formatChangeRow,
  formatHeadline,
  formatNow,
  formatResultLines,
  type HeadlineTexts,
} from './formatHeadline.ts';
export { formatHint, formatRichHint } from './formatHint.ts';
export { formatNetwork, formatNetworkEffect, nameLinks } from './formatNetwork.ts';
export { explainPick } from './formatPick.ts';
export { formatResult, nameClients, type ResultTexts } from './formatResult.ts';
export { explainUse, ruleName, withNeutralRules } from './formatRule.ts';
export { formatRunReadError } from './formatRunReadError.ts';
export { formatStep } from './formatStep.ts';
export { formatViolation, type ViolationTexts } from './formatViolation.ts';
export { formatWhy, type WhyTexts } from './formatWhy.ts';
export { OPENING_NOTICES } from './openingNotices.ts';
export type { Messages };

/** The supported languages with their native names. */
export const LANGUAGES: readonly { readonly language: Language; readonly name: string }[] = [
  { language: 'en', name: 'English' },
  { language: 'zh', name: '中文' },
];

/** Loads a language's messages. Rejects if its chunk fails to load. */
export async function loadMessages(language: Language): Promise<Messages> {
  return language === 'en' ? (await import('./en/index.ts')).en : (await import('./zh/index.ts')).zh;
}
export { duration } from './en/whyWording.ts';
export { describeKeyOperation, explainValue, labelKeyOperation } from './formatHistoryExercise.ts';
export { partsOf, type RichText } from './richText/proposals.ts';

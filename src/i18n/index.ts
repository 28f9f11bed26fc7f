/** Typed translations. English is in the main bundle; every other language is a lazy-loaded chunk. */
import { en } from './en/index.ts';
import type { Messages } from './en/messages.ts';

export type Language = 'en' | 'zh';
export { annotationMessages } from './annotations.ts';
export { branchMessages } from './branches.ts';
export { classroomMessages } from './classroom.ts';
export { compareMessages } from './compare.ts';
export { describeHelp } from './describeHelp.ts';
export { externalClientsMessages } from './externalClients.ts';
export { externalClientsBarMessages } from './externalClientsBar.ts';
export { formatCurrentDiagnosis } from './formatDiagnosis.ts';
export { formatHint } from './formatHint.ts';
export { type FormattedRunReadError, formatRunReadError } from './formatRunReadError.ts';
export { goCodeMessages } from './goCode.ts';
export { imageExportMessages } from './imageExport.ts';
export { lessonMessages } from './lessons.ts';
export { liveMessages } from './live.ts';
export { savedRunsMessages } from './savedRuns.ts';
export { shareMessages } from './share.ts';
export { tutorialMessages } from './tutorial.ts';
export type { Messages };

/** Available synchronously. */
export const ENGLISH: Messages = en;

/** The supported languages with their native names. */
export const LANGUAGES: readonly { readonly language: Language; readonly name: string }[] = [
  { language: 'en', name: 'English' },
  { language: 'zh', name: '中文' },
];

/** Loads a language's messages. Rejects if its chunk fails to load. */
export async function loadMessages(language: Language): Promise<Messages> {
  return language === 'en' ? en : (await import('./zh/index.ts')).zh;
}

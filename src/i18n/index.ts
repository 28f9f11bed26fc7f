/** Typed translations. English is in the main bundle; every other language is a lazy-loaded chunk. */
import { en } from './en/index.ts';
import type { Words } from './en/messages.ts';

export type Language = 'en' | 'zh';
export { besideWords } from './compare.ts';
export { branchWords } from './branches.ts';
export { classWords } from './classroom.ts';
export { describeHelp } from './describeHelp.ts';
export { goCodeWords } from './goCode.ts';
export { lessonWords } from './lessons.ts';
export { libraryWords } from './savedRuns.ts';
export { liveWords } from './live.ts';
export { marksWords } from './annotations.ts';
export { outsideWords } from './externalClients.ts';
export { outsideBarWords } from './externalClientsBar.ts';
export { pictureWords } from './imageExport.ts';
export { sayHint } from './formatHint.ts';
export { type SaidRefusal, sayRunRefusal } from './formatRunReadError.ts';
export { sayTroubleNow } from './formatDiagnosis.ts';
export { sendingWords } from './share.ts';
export { tutorialWords } from './tutorial.ts';
export type { Words };

/** Available synchronously. */
export const ENGLISH: Words = en;

/** The supported languages with their native names. */
export const LANGUAGES: readonly { readonly language: Language; readonly name: string }[] = [
  { language: 'en', name: 'English' },
  { language: 'zh', name: '中文' },
];

/** Loads a language's messages. Rejects if its chunk fails to load. */
export async function loadWords(language: Language): Promise<Words> {
  return language === 'en' ? en : (await import('./zh/index.ts')).zh;
}

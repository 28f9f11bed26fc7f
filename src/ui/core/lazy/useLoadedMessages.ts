/** Applies a language to the document and lazy-loads its messages. */
import { useEffect } from 'react';
import { type Language, loadMessages, type Messages } from '../../../i18n/index.ts';
import { applyLanguage } from '../theme/applyTheme.ts';
import { useLazyValue } from './useLazyValue.ts';

/** @param language undefined: not known yet @param initial shown until the first language has loaded */
export function useLoadedMessages(language: Language | undefined, initial: Messages): Messages {
  useEffect(() => {
    if (language !== undefined) applyLanguage(document.documentElement, language);
  }, [language]);
  return useLazyValue(language, loadMessages, initial);
}

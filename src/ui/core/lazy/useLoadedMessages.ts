/** Applies a language to the document and lazy-loads its messages. */
import { useInsertionEffect } from 'react';
import { type Language, loadMessages, type Messages } from '../../../i18n/index.ts';
import { applyLanguage } from '../theme/applyTheme.ts';
import { useLazyValue } from './useLazyValue.ts';

/**
 * @param language undefined: not known yet
 * @param initial shown until the first language has loaded
 */
export function useLoadedMessages(language: Language | undefined, initial: Messages): Messages {
  const loaded = useLazyValue<Language, Translation | undefined>(language, loadTranslation, undefined);
  // A change of `lang` lays out the whole page, as the new texts do, so both are in one commit, before any effect measures.
  useInsertionEffect(() => {
    if (loaded !== undefined) applyLanguage(document.documentElement, loaded.language);
  }, [loaded]);
  return loaded?.messages ?? initial;
}

interface Translation {
  readonly language: Language;
  readonly messages: Messages;
}

async function loadTranslation(language: Language): Promise<Translation> {
  return { language, messages: await loadMessages(language) };
}

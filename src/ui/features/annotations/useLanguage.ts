/** Hook that returns the selected language, used to pick the text of bilingual annotations. */
import type { Language } from '../../../i18n/index.ts';
import { useSettings } from '../../core/hooks.ts';

export function useLanguage(): Language {
  return useSettings((settings) => settings.language);
}

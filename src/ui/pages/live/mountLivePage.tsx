/** Entry point of the live page (`etcdscope live`), which shows a real cluster and starts no simulation. */
import type { Root } from 'react-dom/client';
import { ENGLISH, loadWords } from '../../../i18n/index.ts';
import { loadFaces } from '../../core/fonts/loadFontFaces.ts';
import { LETTERS } from '../../core/fonts/webFonts.ts';
import { wearTheme } from '../../core/theme/applyTheme.ts';
import { createTokens } from '../../core/theme/cssTokens.ts';
import { browserShelf, readKept } from '../../core/stores/settings.ts';
import { openLive } from './liveCluster.ts';
import { Live } from './LivePage.tsx';

/** @param root created by the caller, so that React and the styles loaded with it stay in one chunk */
export function showLive(root: Root): void {
  const page = document.documentElement;
  const { theme = 'system', language = navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en' } = readKept(browserShelf());
  wearTheme(page, { theme, hall: false }, createTokens(page));
  void loadFaces(LETTERS).then((fonts) => fonts.forEach((font) => void document.fonts.add(font)));
  const live = openLive(ENGLISH);
  const show = (messages: typeof ENGLISH) => root.render(<Live live={live} language={language} first={messages} />);
  // Fall back to English if the language chunk fails to load.
  loadWords(language).then(show, () => show(ENGLISH));
}

/** Entry point of the live page (`etcdscope live`), which shows a real cluster and starts no simulation. */
import type { Root } from 'react-dom/client';
import { ENGLISH, loadMessages } from '../../../i18n/index.ts';
import { parseSettings } from '../../core/stores/settings.ts';
import { applyPlainTheme } from '../../core/theme/applyTheme.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { LivePage } from './LivePage.tsx';
import { createLiveCluster } from './liveCluster.ts';

/** @param root created by the caller, so that React and the styles loaded with it stay in one chunk */
export function mountLivePage(root: Root): void {
  const page = document.documentElement;
  const { theme = 'system', language = navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en' } = parseSettings(
    WEB_STORAGE.settings.read(),
  );
  applyPlainTheme(page, theme);
  const live = createLiveCluster(ENGLISH);
  const show = (messages: typeof ENGLISH) => root.render(<LivePage live={live} language={language} initialMessages={messages} />);
  // Fall back to English if the language chunk fails to load.
  loadMessages(language).then(show, () => show(ENGLISH));
}

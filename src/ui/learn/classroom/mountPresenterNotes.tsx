/** The entry point of the presenter notes window (`?notes=`), which has no cluster of its own. */
import { createRoot } from 'react-dom/client';
import '../../components/styles/tokens.css';
import '../../components/styles/base.css';
import { ENGLISH } from '../../../i18n/index.ts';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { MessagesProvider } from '../../core/appContext.tsx';
import { loadFontFaces } from '../../core/fonts/loadFontFaces.ts';
import { WEB_FONTS } from '../../core/fonts/webFonts.ts';
import { parseSettings } from '../../core/stores/settings.ts';
import { applyLanguage, applyPlainTheme } from '../../core/theme/applyTheme.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { PresenterNotes } from './PresenterNotes.tsx';

/** @param name the class's channel name */
export function mountPresenterNotes(element: HTMLElement, name: string): void {
  const page = document.documentElement;
  const { theme = 'system', language = 'en' } = parseSettings(WEB_STORAGE.settings.read());
  applyPlainTheme(page, theme);
  applyLanguage(page, language);
  void loadFontFaces(WEB_FONTS).then((faces) => faces.forEach((face) => void document.fonts.add(face)));
  createRoot(element).render(
    <MessagesProvider messages={ENGLISH}>
      <ErrorBoundary>
        <PresenterNotes name={name} />
      </ErrorBoundary>
    </MessagesProvider>,
  );
}

/** The entry point of the presenter notes window (`?notes=`), which has no cluster of its own. */
import { createRoot } from 'react-dom/client';
import '../../components/styles/tokens.css';
import '../../components/styles/base.css';
import { ENGLISH } from '../../../i18n/index.ts';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { MessagesProvider } from '../../core/appContext.tsx';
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
  createRoot(element).render(
    <MessagesProvider messages={ENGLISH}>
      <ErrorBoundary>
        <PresenterNotes name={name} />
      </ErrorBoundary>
    </MessagesProvider>,
  );
}

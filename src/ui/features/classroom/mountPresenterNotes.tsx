/** The entry point of the presenter notes window (`?notes=`), which has no cluster of its own. */
import { createRoot } from 'react-dom/client';
import '../../components/styles/tokens.css';
import '../../components/styles/base.css';
import { loadFaces } from '../../core/fonts/loadFontFaces.ts';
import { LETTERS } from '../../core/fonts/webFonts.ts';
import { wearLanguage, wearTheme } from '../../core/theme/applyTheme.ts';
import { createTokens } from '../../core/theme/cssTokens.ts';
import { browserShelf, readKept } from '../../core/stores/settings.ts';
import { Notes } from './PresenterNotes.tsx';

/** @param name the class's channel name */
export function showNotes(element: HTMLElement, name: string): void {
  const page = document.documentElement;
  const { theme = 'system', language = 'en' } = readKept(browserShelf());
  wearTheme(page, { theme, hall: false }, createTokens(page));
  wearLanguage(page, language);
  void loadFaces(LETTERS).then((faces) => faces.forEach((face) => void document.fonts.add(face)));
  createRoot(element).render(<Notes name={name} />);
}

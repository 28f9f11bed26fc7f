/** The entry point of the presenter notes window (`?notes=`), which has no cluster of its own. */
import { createRoot } from 'react-dom/client';
import '../styles/tokens.css';
import '../styles/base.css';
import { loadFaces } from '../frame/faces.ts';
import { LETTERS } from '../frame/letters.ts';
import { wearLanguage, wearTheme } from '../frame/look.ts';
import { createTokens } from '../frame/tokens.ts';
import { browserShelf, readKept } from '../stores/settings.ts';
import { Notes } from './Notes.tsx';

/** @param name the class's channel name */
export function showNotes(element: HTMLElement, name: string): void {
  const page = document.documentElement;
  const { theme = 'system', language = 'en' } = readKept(browserShelf());
  wearTheme(page, { theme, hall: false }, createTokens(page));
  wearLanguage(page, language);
  void loadFaces(LETTERS).then((faces) => faces.forEach((face) => void document.fonts.add(face)));
  createRoot(element).render(<Notes name={name} />);
}

/**
 * The web fonts: Inter and JetBrains Mono, Latin only, one variable file each; Chinese uses system fonts. Nothing waits for them.
 * The browser swaps them in when they arrive, and code that measures text subscribes to `fontStore` to measure again.
 */
import inter from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';
import { fontStore } from './fontStore.ts';
import { loadFontFaces, type WebFont } from './loadFontFaces.ts';

export const WEB_FONTS: readonly WebFont[] = [
  { family: 'Inter Variable', url: new URL(inter, document.baseURI).href, weight: '100 900' },
  { family: 'JetBrains Mono Variable', url: new URL(mono, document.baseURI).href, weight: '100 800' },
];

/** `index.html` does not preload the fonts, because they would then delay the scripts. */
export async function installFonts(): Promise<void> {
  await loadFontFaces(document.fonts, WEB_FONTS);
  fontStore.setState({ isSettled: true });
}

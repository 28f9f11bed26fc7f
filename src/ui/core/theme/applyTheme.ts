/** Applies theme, language and region sizes to the root element, where the style sheets read them. */
import type { Language } from '../../../i18n/index.ts';
import { RESIZABLE_REGIONS, type ResizableRegion, type Settings } from '../stores/settings.ts';
import type { Tokens } from './cssTokens.ts';
import { isPhoneWindow } from './isPhoneWindow.ts';
import { DARK, FORCED_COLORS } from './mediaQueries.ts';

/** Applies the theme and presentation mode, and clears the token cache. */
export function applyTheme(
  root: HTMLElement,
  { theme, isPresentationMode }: Pick<Settings, 'theme' | 'isPresentationMode'>,
  tokens: Tokens,
): void {
  // Forced colours replace the page's background but not the diagrams' colours, so the two must agree.
  const followsSystem = theme === 'system' || matchMedia(FORCED_COLORS).matches;
  const systemTheme = () => (matchMedia(DARK).matches ? 'dark' : 'light');
  const resolved = followsSystem ? systemTheme() : theme;
  root.dataset.theme = resolved === 'black' ? 'dark' : resolved;
  root.dataset.stage = resolved === 'black' ? 'black' : 'paper';
  root.dataset.mode = isPresentationMode && !isPhoneWindow() ? 'projector' : 'desktop';
  tokens.refresh();
}

/** Sets `--char-width-ratio` to the measured width factor of the UI font. Measuring takes a moment. */
export function applyFontWidth(root: HTMLElement, tokens: Tokens): void {
  root.style.setProperty('--char-width-ratio', tokens.fontWidthFactor().toFixed(3));
}

/** `lang` selects Chinese rather than Japanese glyph forms. */
export function applyLanguage(root: HTMLElement, language: Language): void {
  const tag = language === 'zh' ? 'zh-CN' : 'en';
  // Setting it restyles every element, even if the value is the same.
  if (root.lang !== tag) root.lang = tag;
}

/** Applies the sizes of the regions that the user has resized. */
export function applyRegionSizes(root: HTMLElement, sizes: Settings['sizes']): void {
  for (const region of RESIZABLE_REGIONS) applyRegionSize(root, region, sizes[region]);
}

/** @param size px; undefined restores the default */
export function applyRegionSize({ style }: HTMLElement, region: ResizableRegion, size: number | undefined): void {
  if (size === undefined) style.removeProperty(`--size-${region}`);
  else style.setProperty(`--size-${region}`, `${size}px`);
}

/** Applies theme, scale, language and region sizes to the root element, where the style sheets read them. */
import type { Language } from '../../../i18n/index.ts';
import { RESIZABLE_REGIONS, type ResizableRegion, type Settings } from '../stores/settings.ts';
import { createTokens, type Tokens } from './cssTokens.ts';
import { DARK, FORCED_COLORS } from './mediaQueries.ts';
import { applyWindowSize, measureWindow, onWindowChange } from './windowSize.ts';

/** The tokens that are rounded after scaling, so that text is sharp and lists show whole lines. */
const WHOLE_PIXEL_TOKENS = [
  '--fs-0',
  '--fs-1',
  '--fs-2',
  '--fs-3',
  '--fs-4',
  '--fs-5',
  '--hit',
  '--control-height',
  '--top-bar-height',
  '--prompt-height',
  '--console-line-height',
  '--list-line-height',
  '--data-row-height',
] as const;

/** Applies the theme, presentation mode and the window's size, and clears the token cache. */
export function applyTheme(
  root: HTMLElement,
  { theme, isPresentationMode }: Pick<Settings, 'theme' | 'isPresentationMode'>,
  tokens: Tokens,
): void {
  const size = measureWindow(root);
  // Forced colours replace the page's background but not the diagrams' colours, so the two must agree.
  const followsSystem = theme === 'system' || matchMedia(FORCED_COLORS).matches;
  const systemTheme = () => (matchMedia(DARK).matches ? 'dark' : 'light');
  const resolved = followsSystem ? systemTheme() : theme;
  root.dataset.theme = resolved === 'black' ? 'dark' : resolved;
  root.dataset.stage = resolved === 'black' ? 'black' : 'paper';
  root.dataset.mode = isPresentationMode && size.form === 'desktop' ? 'projector' : 'desktop';
  applyWindowSize(root, size);
  for (const name of WHOLE_PIXEL_TOKENS) root.style.removeProperty(name);
  tokens.refresh();
  if (size.scale !== 1) roundTokens(root, tokens);
}

function roundTokens(root: HTMLElement, tokens: Tokens): void {
  // All are read before the first is written, because each write would restyle the page.
  const sizes = WHOLE_PIXEL_TOKENS.map((name) => ({ name, px: Math.round(tokens.px(name)) }));
  for (const { name, px } of sizes) root.style.setProperty(name, `${px}px`);
  tokens.refresh();
}

/** For a page that has no simulation, and so no presentation mode: applies the theme, and keeps the page fitted to its window. */
export function applyPlainTheme(root: HTMLElement, theme: Settings['theme']): void {
  const apply = () => applyTheme(root, { theme, isPresentationMode: false }, createTokens(root));
  apply();
  onWindowChange(apply);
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

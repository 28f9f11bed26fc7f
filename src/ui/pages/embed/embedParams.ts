/** Parses the URL parameters of embed mode: `embed`, `theme` and `language`. */
import type { Language } from '../../../i18n/index.ts';
import type { ThemeChoice } from '../../core/stores/settings.ts';

/** The regions that can be embedded, in display order. */
const EMBED_PARTS = ['statement', 'stage', 'store', 'log', 'changes', 'timeline', 'console'] as const;
export type EmbedPart = (typeof EMBED_PARTS)[number];

export interface EmbedOptions {
  readonly parts: readonly EmbedPart[];
  /** From `theme=` and `language=`. If absent, the user's own settings apply. */
  readonly theme?: ThemeChoice;
  readonly language?: Language;
}

/**
 * Returns undefined without an `embed` parameter. Ignores unknown region names and defaults to the stage if none is left. `needed`
 * is another name for `changes`.
 */
export function parseEmbedParams(params: URLSearchParams): EmbedOptions | undefined {
  const named = params.get('embed');
  if (named === null) return undefined;
  const names = named.split(',').map((name) => (name === 'needed' ? 'changes' : name));
  const parts = EMBED_PARTS.filter((part) => names.includes(part));
  const theme = (['light', 'dark', 'black', 'system'] as const).find((each) => each === params.get('theme'));
  const language = (['en', 'zh'] as const).find((each) => each === params.get('language'));
  return { parts: parts.length === 0 ? ['stage'] : parts, ...(theme && { theme }), ...(language && { language }) };
}

/** A drill also needs the headline, which has its task and verdict, and the console, where it is solved. */
export function withDrillParts(parts: readonly EmbedPart[]): readonly EmbedPart[] {
  return EMBED_PARTS.filter((part) => part === 'statement' || part === 'console' || parts.includes(part));
}

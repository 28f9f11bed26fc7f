/** The media queries that scripts evaluate. None concerns the window's size, which `windowSize.ts` judges. */

/** Followed by the theme `system`. */
export const DARK = '(prefers-color-scheme: dark)';

export const FORCED_COLORS = '(forced-colors: active)';

export const REDUCED_MOTION = '(prefers-reduced-motion: reduce)';

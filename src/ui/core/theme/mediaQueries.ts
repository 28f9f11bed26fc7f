/**
 * The media queries that scripts evaluate. The build also writes the layouts' queries into the style sheets, as in
 * `@media (--phone)`.
 */

/** The window has room for all regions together. */
const DESKTOP = '(((min-width: 720px) and (min-height: 560px)) or ((min-width: 900px) and (min-height: 460px)))';

/** Any other window gets the tabbed phone layout. */
export const PHONE = `(not ${DESKTOP})`;

/** The phone layout with the cluster beside the text. */
export const LANDSCAPE = `(${PHONE} and (min-width: 560px) and (max-height: 559px))`;

/** The phone layout with everything in one column. */
const PORTRAIT = `(${PHONE} and (not ${LANDSCAPE}))`;

export const CUSTOM_MEDIA: Readonly<Record<string, string>> = {
  '--phone': PHONE,
  '--landscape': LANDSCAPE,
  '--portrait': PORTRAIT,
};

/** Followed by the theme `system`. */
export const DARK = '(prefers-color-scheme: dark)';

export const FORCED_COLORS = '(forced-colors: active)';

export const REDUCED_MOTION = '(prefers-reduced-motion: reduce)';

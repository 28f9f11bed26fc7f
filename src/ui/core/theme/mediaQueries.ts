/** The media queries that scripts evaluate. */

/** The window is too small for all regions and gets the tabbed phone layout. The style sheets use the same query. */
export const PHONE = '(max-width: 719px), (max-height: 559px)';

/** The phone layout with everything in one column, in which the console's sheet has a slot of its own (App.module.css). */
export const PORTRAIT = '(max-width: 639px), (max-width: 719px) and (min-height: 560px)';

/** Followed by the theme `system`. */
export const DARK = '(prefers-color-scheme: dark)';

export const FORCED_COLORS = '(forced-colors: active)';

export const REDUCED_MOTION = '(prefers-reduced-motion: reduce)';

/** The media queries that scripts evaluate. */

/** The window is too small for all regions and gets the tabbed phone layout. The style sheets use the same query. */
export const PHONE = '(max-width: 719px), (max-height: 559px)';

/** Followed by the theme `system`. */
export const DARK = '(prefers-color-scheme: dark)';

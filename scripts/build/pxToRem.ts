/**
 * A PostCSS plugin that rewrites px as rem, in declarations and container queries, so that the root element's font size scales the
 * whole page (`src/ui/core/theme/pageScale.ts`). The sources keep px, which are the lengths at scale 1.
 */
import { REM } from '../../src/ui/core/theme/pageScale.ts';

/** Hairlines and outlines up to this width keep it, so that they stay sharp; px. */
const MAX_LINE_WIDTH = 2;
/** A length in px, or else a string or URL, which must stay as it is. */
const LENGTH = /"[^"]*"|'[^']*'|url\([^)]*\)|(?<![\w.])(\d*\.?\d+)px\b/g;

export function toRem(value: string): string {
  return value.replace(LENGTH, (text, px = '0') => (Number(px) > MAX_LINE_WIDTH ? `${Number(px) / REM}rem` : text));
}

export const pxToRem = {
  postcssPlugin: 'px-to-rem',
  Declaration(declaration: { value: string }): void {
    declaration.value = toRem(declaration.value);
  },
  AtRule: {
    container(rule: { params: string }): void {
      rule.params = toRem(rule.params);
    },
  },
};

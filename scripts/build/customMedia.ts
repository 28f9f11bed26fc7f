/**
 * A PostCSS plugin that expands custom media queries such as `(--phone)`, so that scripts and style sheets share one definition.
 */
import { CUSTOM_MEDIA } from '../../src/ui/core/theme/mediaQueries.ts';

export const customMedia = {
  postcssPlugin: 'custom-media',
  AtRule: {
    media(rule: { params: string }): void {
      rule.params = rule.params.replaceAll(/\((--[\w-]+)\)/g, (_, name: string) => {
        const query = CUSTOM_MEDIA[name];
        if (query === undefined) throw new Error(`unknown custom media query ${name}`);
        return query;
      });
    },
  },
};

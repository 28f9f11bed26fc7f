/**
 * Vite plugin that asks Chromium to compile all functions of a chunk in the background, while it loads. That suits a chunk which
 * loads before it is needed: compiling the popups at the first click would take half of that click's time.
 */
import type { Plugin } from 'vite';

/** It counts only as the first line of a script. */
const HINT = '//# allFunctionsCalledOnLoad\n';

/** @param chunkName a name in `chunkTable.ts` */
export function compileHint(chunkName: string): Plugin {
  return {
    name: 'compile-hint',
    apply: 'build',
    generateBundle: {
      // Vite puts its list of preloads above any banner.
      order: 'post',
      handler(_, bundle) {
        const chunk = Object.values(bundle).find(({ type, name }) => type === 'chunk' && name === chunkName);
        if (chunk?.type !== 'chunk') this.error(`the build has no chunk named ${chunkName}`);
        else chunk.code = HINT + chunk.code;
      },
    },
  };
}

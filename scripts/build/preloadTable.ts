/** Lists the files that the first-paint script may preload (`src/ui/app/firstPaint/preloadChunks.ts`). */
import type { Rolldown } from 'vite';
import { withImports } from './chunkGroupsPlugin.ts';

/** The chunks that are listed by their name. Built-in content is listed by its path, as in `lessons/l05`. */
const NAMES: readonly string[] = ['autosave', 'lessons', 'openDocument', 'TaskListDialog', 'AssignmentBar', 'en', 'zh'];

/** @returns the scripts and styles that each chunk needs besides those of the page */
export function preloadTable(bundle: Rolldown.OutputBundle): Record<string, readonly string[]> {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const entries = chunks.filter(({ isEntry }) => isEntry);
  const page = withImports(chunks, entries);
  return Object.fromEntries(
    chunks.flatMap((chunk) => {
      const content = /\/lessons\/compiled\/(.*)\.json$/.exec(chunk.facadeModuleId ?? '')?.[1]?.toLowerCase();
      const key = NAMES.includes(chunk.name) ? chunk.name : content;
      if (key === undefined) return [];
      const needed = withImports(chunks, [chunk]).filter((each) => !page.includes(each));
      return [[key, needed.flatMap(({ fileName, viteMetadata }) => [fileName, ...(viteMetadata?.importedCss ?? [])])]];
    }),
  );
}

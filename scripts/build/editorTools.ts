/** The lesson editor's tools in a site's build: one chunk and one worker script, which students never download. */
import type { Plugin, Rolldown } from 'vite';

export const EDITOR_TOOLS_ENTRY = 'src/ui/learn/editor/tools/index.ts';
const TOOLS_MODULE = /\/src\/(compiler|ui\/learn\/editor\/tools)\//;
const WORKER_FILE = /\bcompilerWorker[.-][^/]*$/;

/** Inlines the compiler worker's dynamic imports, so that a compilation never waits for the network. */
export function unsplitCompilerWorker(): Plugin {
  let isCompiler = false;
  return {
    name: 'unsplit-compiler-worker',
    options({ input }) {
      isCompiler = typeof input === 'string' && WORKER_FILE.test(input);
    },
    outputOptions: (options) => (isCompiler ? { ...options, codeSplitting: false } : undefined),
  };
}

type BuiltFile = Pick<Rolldown.OutputChunk, 'fileName'> & Partial<Pick<Rolldown.OutputChunk, 'facadeModuleId' | 'moduleIds'>>;

/** Throws if a module of the tools is in another chunk. */
export function editorFilesOf(files: readonly BuiltFile[]): readonly string[] {
  return files.flatMap(({ fileName, facadeModuleId, moduleIds = [] }) => {
    if (WORKER_FILE.test(fileName) || facadeModuleId?.endsWith(EDITOR_TOOLS_ENTRY)) return [fileName];
    const misplaced = moduleIds.find((id) => TOOLS_MODULE.test(id));
    if (misplaced !== undefined) throw new Error(`${misplaced} is in ${fileName}: import it only through ${EDITOR_TOOLS_ENTRY}`);
    return [];
  });
}

/**
 * Vite plugin that puts all modules of the first view into one chunk. By default every set of modules shared with a lazy chunk gets
 * its own file: fifty files, which delay the first paint and add 10% to the download. A throwaway build finds the modules.
 */
import { build, type InlineConfig, type Plugin } from 'vite';

/** @param shared creates the configuration that both builds have in common */
export function firstViewChunk(shared: () => InlineConfig): Plugin {
  return {
    name: 'first-view-chunk',
    apply: 'build',
    async config({ root = process.cwd() }) {
      const first = await modulesOfFirstView({ ...shared(), root });
      const page = { name: 'page', test: (id: string) => first.has(id) };
      const codeSplitting = { groups: [page], includeDependenciesRecursively: false };
      return { build: { rolldownOptions: { output: { codeSplitting } } } };
    },
  };
}

async function modulesOfFirstView(shared: InlineConfig): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  const plugins = [shared.plugins, withoutWorkers()];
  const output = { write: false, minify: false, cssMinify: false, reportCompressedSize: false };
  const built = await build({
    ...shared,
    plugins,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { ...shared.build, ...output },
  });
  const files = 'output' in built ? built.output.filter((file) => file.type === 'chunk') : [];
  const reached = new Set(files.filter((file) => file.isEntry).map((file) => file.fileName));
  // Iterating a Set also visits the elements that are added meanwhile.
  for (const name of reached) {
    const file = files.find(({ fileName }) => fileName === name);
    for (const id of file?.moduleIds ?? []) found.add(id);
    for (const next of file?.imports ?? []) reached.add(next);
  }
  return found;
}

/** Keeps the throwaway build from bundling the workers, which are not part of the first view's chunk. */
function withoutWorkers(): Plugin {
  return {
    name: 'without-workers',
    enforce: 'pre',
    transform: { filter: { code: 'new Worker(' }, handler: (code) => code.replaceAll('import.meta.url', 'location.href') },
  };
}

/**
 * Vite plugin that makes one chunk of each group of modules that are loaded together. By default every set of modules that lazy
 * chunks share gets its own file, and a lesson then takes 170 requests. A throwaway build finds what each group imports, because
 * the module graph does not tell which re-exports of an index.ts are used.
 */
import { resolve } from 'node:path';
import { build, type InlineConfig, normalizePath, type Plugin, type Rolldown } from 'vite';

export interface Tier {
  /** The entry modules of each chunk, relative to the project. A chunk also gets their imports, unless an earlier tier has them. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** The chunk for the modules that several of these groups import, so that no group depends on another. */
  readonly shared?: string;
}

/**
 * Modules that no group imports are split as usual.
 *
 * @param input the entry of the build; a build with another entry is left alone
 * @param baseConfig creates the configuration that the build and the throwaway build have in common
 */
export function chunkGroups(input: string, tiers: readonly Tier[], baseConfig: () => InlineConfig): Plugin {
  let root = '';
  let chunkNames: ReadonlyMap<string, string> = new Map();
  const idOf = (file: string) => normalizePath(resolve(root, file));
  return {
    name: 'chunk-groups',
    apply: 'build',
    configResolved(config) {
      root = config.root;
    },
    async buildStart(options) {
      if (!Object.values(options.input).map(idOf).includes(idOf(input))) return;
      const chunks = await defaultChunks({ ...baseConfig(), root }, idOf(input));
      chunkNames = assignModules(tiers, (entries) => importedModules(chunks, entries.map(idOf)));
    },
    outputOptions: (options) => ({
      ...options,
      codeSplitting: { groups: [{ debugName: 'groups', name: (id) => chunkNames.get(id) }], includeDependenciesRecursively: false },
    }),
  };
}

/** @returns the name of each module's chunk */
export function assignModules(
  tiers: readonly Tier[],
  modulesOf: (entries: readonly string[]) => readonly string[],
): ReadonlyMap<string, string> {
  const assigned = new Map<string, string>();
  for (const { groups, shared = 'shared' } of tiers) {
    const earlier = new Set(assigned.keys());
    for (const [name, entries] of Object.entries(groups))
      for (const id of modulesOf(entries)) if (!earlier.has(id)) assigned.set(id, assigned.has(id) ? shared : name);
  }
  return assigned;
}

/** The chunks and the chunks that they import statically. */
export function withImports(
  chunks: readonly Rolldown.OutputChunk[],
  from: readonly Rolldown.OutputChunk[],
): Rolldown.OutputChunk[] {
  const reached = new Set(from);
  // Iterating a Set also visits the elements that are added meanwhile.
  for (const { imports } of reached) for (const chunk of chunks) if (imports.includes(chunk.fileName)) reached.add(chunk);
  return [...reached];
}

function importedModules(chunks: readonly Rolldown.OutputChunk[], entries: readonly string[]): readonly string[] {
  const entryChunks = entries.map((id) => {
    const chunk = chunks.find(({ facadeModuleId, moduleIds }) => facadeModuleId === id || moduleIds.includes(id));
    if (chunk === undefined) throw new Error(`${id} is in a chunk group, but not in the build`);
    return chunk;
  });
  return [...new Set([...entries, ...withImports(chunks, entryChunks).flatMap(({ moduleIds }) => moduleIds)])];
}

async function defaultChunks(config: InlineConfig, input: string): Promise<readonly Rolldown.OutputChunk[]> {
  const built = await build({
    ...config,
    plugins: [config.plugins, withoutWorkers()],
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: { ...config.build, write: false, minify: false, cssMinify: false, rolldownOptions: { input } },
  });
  return 'output' in built ? built.output.filter((file) => file.type === 'chunk') : [];
}

/** Keeps the throwaway build from bundling the workers that it starts. */
function withoutWorkers(): Plugin {
  return {
    name: 'without-workers',
    enforce: 'pre',
    // Vite's plugin builds a worker when it loads this id. The module stays in the graph, so that it is assigned to a group.
    load: { filter: { id: /\?worker&url$/ }, handler: () => 'export default String(location);' },
  };
}

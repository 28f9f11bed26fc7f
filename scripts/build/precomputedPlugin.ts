/** Vite plugin that replaces modules by their exported values, which keeps the engine out of the page's bundle. */
import { type Plugin, runnerImport } from 'vite';

type Exports = Readonly<Record<string, unknown>>;

const ENTRY = 'virtual:precomputed';

/** The modules are evaluated once, however many builds share the plugin. @param files absolute paths */
export function precomputed(files: readonly string[]): Plugin {
  let modules: Promise<readonly Exports[]> | undefined;
  return {
    name: 'precomputed',
    apply: 'build',
    load: {
      filter: { id: [...files] },
      async handler(id) {
        modules ??= evaluate(files);
        const exports = (await modules)[files.indexOf(id)];
        if (exports === undefined) throw new Error(`${id} is not among the precomputed modules`);
        return Object.entries(exports)
          .map(([name, value]) => `export const ${name} = ${sourceOf(value)};`)
          .join('\n');
      },
    },
  };
}

/** Imports the files through one entry module, so that their common imports are compiled once. */
async function evaluate(files: readonly string[]): Promise<readonly Exports[]> {
  const imports = files.map((file) => `await import(${JSON.stringify(file)})`);
  const entry: Plugin = {
    name: 'precomputed-entry',
    resolveId: (id) => (id === ENTRY ? ENTRY : undefined),
    load: (id) => (id === ENTRY ? `export const modules = [${imports}];` : undefined),
  };
  const { module } = await runnerImport<{ modules: readonly Exports[] }>(ENTRY, { plugins: [entry] });
  return module.modules;
}

/** Serializes plain data and typed arrays as JavaScript source. */
function sourceOf(value: unknown): string {
  if (ArrayBuffer.isView(value)) return `new ${value.constructor.name}([${value}])`;
  if (Array.isArray(value)) return `[${value.map(sourceOf)}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  return `{${Object.entries(value).map(([key, each]) => `${JSON.stringify(key)}:${sourceOf(each)}`)}}`;
}

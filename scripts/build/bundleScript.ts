/** Bundles an entry with all of its imports into one classic script, in memory. */
import { build, type InlineConfig, mergeConfig } from 'vite';

export interface ScriptBundle {
  readonly script: string;
  /** The CSS that its modules import. */
  readonly style: string;
}

export async function bundleScript(input: string, config: InlineConfig): Promise<ScriptBundle> {
  const base: InlineConfig = {
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      write: false,
      cssCodeSplit: false,
      modulePreload: false,
      rolldownOptions: { input, output: { format: 'iife', strict: true } },
    },
  };
  const files = [await build(mergeConfig(base, config))].flat().flatMap((built) => ('output' in built ? built.output : []));
  const script = files.find((file) => file.type === 'chunk')?.code;
  if (script === undefined) throw new Error(`the build of ${input} produced no script`);
  return {
    script,
    style: files.map((file) => (file.type === 'asset' && file.fileName.endsWith('.css') ? file.source : '')).join(''),
  };
}

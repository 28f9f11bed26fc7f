/** Puts the service worker beside the built page, with the names of all that belongs to it. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { build, type Plugin } from 'vite';

/** @param source the worker's @param target browsers */
export function offline(source: string, target: readonly string[]): Plugin {
  let folder = '';
  return {
    name: 'offline',
    apply: 'build',
    configResolved({ root, build: { outDir } }) {
      folder = resolve(root, outDir);
    },
    async closeBundle() {
      const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((file) => statSync(join(folder, file)).isFile())
        .map((file) => file.replaceAll(sep, '/'))
        .filter((file) => file !== 'sw.js' && !file.endsWith('.txt'))
        .toSorted();
      const hash = createHash('sha256');
      for (const file of files) hash.update(`${file}\0`).update(readFileSync(join(folder, file)));
      const version = hash.digest('base64url').slice(0, 12);
      const built = await build({
        configFile: false,
        logLevel: 'error',
        publicDir: false,
        define: { VERSION: JSON.stringify(version), FILES: JSON.stringify(files) },
        build: { write: false, target: [...target], rolldownOptions: { input: source, output: { format: 'iife' } } },
      });
      const [output] = [built].flat();
      const script = output && 'output' in output ? output.output.find((file) => file.type === 'chunk') : undefined;
      if (script === undefined) throw new Error('the service worker is one script');
      writeFileSync(join(folder, 'sw.js'), script.code);
    },
  };
}

/** Vite plugin that builds the service worker after the page, with the list of files to precache and a hash of them. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import type { Plugin } from 'vite';
import { bundleScript } from './bundleScript.ts';
import { editorFilesOf } from './editorTools.ts';
import { GUIDE_FOLDER } from './guidePlugin.ts';
import { SINGLE_FILE_NAME } from './singleFilePlugin.ts';

/**
 * @param source the service worker's entry file
 * @param target the build's browser targets
 */
export function offline(source: string, target: readonly string[]): Plugin {
  let folder = '';
  let editorFiles: readonly string[] = [];
  return {
    name: 'offline',
    apply: 'build',
    configResolved({ root, build: { outDir } }) {
      folder = resolve(root, outDir);
    },
    writeBundle(_, bundle) {
      editorFiles = editorFilesOf(Object.values(bundle));
    },
    async closeBundle() {
      const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((file) => statSync(join(folder, file)).isFile())
        .map((file) => file.replaceAll(sep, '/'))
        .filter((file) => file !== 'sw.js' && file !== SINGLE_FILE_NAME && !file.endsWith('.txt'))
        // The guide's text works offline. Its pictures are too large to download on every first visit.
        .filter((file) => !file.startsWith(`${GUIDE_FOLDER}/images/`))
        .toSorted();
      const hash = createHash('sha256');
      for (const file of files) hash.update(`${file}\0`).update(readFileSync(join(folder, file)));
      const version = hash.digest('base64url').slice(0, 12);
      const { script } = await bundleScript(source, {
        define: {
          VERSION: JSON.stringify(version),
          FILES: JSON.stringify(files.filter((file) => !editorFiles.includes(file))),
          EDITOR_FILES: JSON.stringify(editorFiles),
        },
        build: { target: [...target] },
      });
      writeFileSync(join(folder, 'sw.js'), script);
    },
  };
}

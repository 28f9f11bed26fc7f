/** Vite plugin that writes a gzip and a brotli copy beside each text file of the build, for the servers that can send them. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Plugin } from 'vite';
import { SINGLE_FILE_NAME } from './singleFilePlugin.ts';

const TEXT_FILE = /\.(css|html|js|json|svg|txt|webmanifest)$/;
/** Bytes. A smaller file fits into one packet anyway. */
const MIN_SIZE = 1_000;
/** Every test run builds, and the highest quality, 11, takes more than ten times as long. */
const BROTLI_QUALITY = 9;

export function compress(): Plugin {
  let folder = '';
  return {
    name: 'compress',
    apply: 'build',
    configResolved({ root, build: { outDir } }) {
      folder = resolve(root, outDir);
    },
    closeBundle: {
      // After the service worker is built: it is compressed too, and its list of files has no copies.
      order: 'post',
      sequential: true,
      async handler() {
        const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
          (file) => TEXT_FILE.test(file) && file !== SINGLE_FILE_NAME,
        );
        await Promise.all(files.map((file) => writeCopies(join(folder, file))));
      },
    },
  };
}

async function writeCopies(file: string): Promise<void> {
  const content = readFileSync(file);
  if (content.length < MIN_SIZE) return;
  const params = { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  writeFileSync(`${file}.gz`, await promisify(gzip)(content, { level: 9 }));
  writeFileSync(`${file}.br`, await promisify(brotliCompress)(content, { params }));
}

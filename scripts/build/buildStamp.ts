/**
 * Tells whether `dist/` is a complete build of the current sources. Every build ends by writing a stamp: a hash of its inputs, and
 * a listing of its output. So a build that was interrupted, or changed afterwards, never matches.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

const STAMP = '.cache/build-stamp';
const OUTPUT = 'dist';
const INPUTS = ['src', 'public', 'docs', 'scripts/build', 'index.html', 'GLOSSARY.md', 'LICENSE'];
const CONFIGURATION = /^(package(-lock)?\.json|tsconfig.*\.json|vite\.config\.ts)$/;
/** Files of those folders that the page does not contain, and those that file managers and editors leave there. */
const NOT_AN_INPUT = /^src[\\/](cli[\\/]|.*README\.md$)|^docs[\\/]dev[\\/]|\.DS_Store$|Thumbs\.db$|\.swp$/;

const LAST = { order: 'post', sequential: true } as const;

export function isBuildCurrent(): boolean {
  return existsSync(STAMP) && readFileSync(STAMP, 'utf8') === stampOf(hashOfInputs());
}

/** Must be the last plugin. */
export function buildStamp(): Plugin {
  let inputs = '';
  let isWritten = false;
  return {
    name: 'build-stamp',
    apply: (config, { command }) => command === 'build' && (config.build?.outDir ?? OUTPUT) === OUTPUT,
    // Before any source is read, so that an edit during the build counts as a change.
    configResolved() {
      inputs = hashOfInputs();
    },
    writeBundle: {
      ...LAST,
      handler() {
        isWritten = true;
      },
    },
    // This hook also runs after a failed build.
    closeBundle: {
      ...LAST,
      handler() {
        if (!isWritten) return;
        mkdirSync(dirname(STAMP), { recursive: true });
        writeFileSync(STAMP, stampOf(inputs));
      },
    },
  };
}

function stampOf(inputs: string): string {
  const outputs = filesUnder(OUTPUT).map((file) => {
    const { size, mtimeMs } = statSync(file);
    return `${file} ${size} ${mtimeMs}`;
  });
  return [inputs, ...outputs].join('\n');
}

/** Hashes contents, because git gives new times to unchanged files. */
function hashOfInputs(): string {
  const { ETCDSCOPE_PUBLISHED = '', NODE_ENV } = process.env;
  const hash = createHash('sha256').update(`${ETCDSCOPE_PUBLISHED}\0${NODE_ENV || 'production'}\0`);
  const files = [...INPUTS, ...readdirSync('.').filter((name) => CONFIGURATION.test(name))].flatMap(filesUnder);
  for (const file of files) if (!NOT_AN_INPUT.test(file)) hash.update(`${file}\0`).update(readFileSync(file));
  return hash.digest('hex');
}

function filesUnder(path: string): readonly string[] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  return stats.isDirectory()
    ? readdirSync(path)
        .toSorted()
        .flatMap((name) => filesUnder(join(path, name)))
    : [path];
}

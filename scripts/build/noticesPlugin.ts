/** Writes THIRD-PARTY-NOTICES.txt into a build: the licence text of every npm package that has code or fonts in it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

/** just-bash ships one minified file with further libraries inside, which are not installed: their licences are kept here. */
const INSIDE_JUST_BASH = new URL('just-bash-notices.txt', import.meta.url);

/** `collect` goes into each worker build and into the main build, `emit` into the main build, after it. */
export function thirdPartyNotices(): { readonly collect: () => Plugin; readonly emit: Plugin } {
  const packages = new Set<string>();
  return {
    collect: () => ({
      name: 'collect-packages',
      apply: 'build',
      generateBundle(_options, bundle) {
        const sources = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : file.originalFileNames));
        for (const source of sources) {
          const folder = /^[^\0]*node_modules\/(@[^/]+\/)?[^/]+/.exec(source.replaceAll('\\', '/'))?.[0];
          if (folder !== undefined) packages.add(folder);
        }
      },
    }),
    emit: {
      name: 'third-party-notices',
      apply: 'build',
      generateBundle() {
        const notices = [...new Set([...packages].map(noticeOf))].toSorted();
        if ([...packages].some((folder) => folder.endsWith('/just-bash'))) notices.push(readFileSync(INSIDE_JUST_BASH, 'utf8'));
        const source = ['etcdscope includes the following third-party software.\n', ...notices].join('\n');
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source });
      },
    },
  };
}

/** Fails the build for a package without a licence file. */
function noticeOf(folder: string): string {
  // These fields are strings in npm's format.
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<string, string>;
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)/i.test(file));
  if (files.length === 0) throw new Error(`${name} is bundled and has no licence file`);
  const texts = files.map((file) => readFileSync(join(folder, file), 'utf8').trim());
  return `==== ${name} ${version} (${license}) ====\n\n${texts.join('\n\n')}\n`;
}

/**
 * Bundles the npm scripts that run a file of `src/cli`, for tests that start many processes: a bundle starts several times faster
 * than tsx. Unlike the package's `bin/`, it behaves like the checkout. Writes `NAME.js` for each script, and an `npm` that runs
 * them.
 *
 *     tsx scripts/test/bundleCommands.ts FOLDER
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import project from '../../package.json' with { type: 'json' };
import { NODE_TARGET } from '../build/nodeTarget.ts';

const [outDir] = process.argv.slice(2);
if (outDir === undefined) throw new Error('usage: bundleCommands.ts FOLDER');

const input = Object.fromEntries(
  Object.entries(project.scripts)
    .filter(([, script]) => /^tsx src\/cli\/\w+\.ts$/.test(script))
    .map(([name, script]) => [name, script.slice('tsx '.length)]),
);

/** The CLI finds its files, and tells a checkout from an installed package, by the URLs of its modules. */
const sourceUrls: Plugin = {
  name: 'source-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, id) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)),
  },
};

const NPM = `#!/bin/sh
[ "$1 $2" = 'run -s' ] || { echo "npm: only run -s is bundled, not $*" >&2; exit 127; }
script="\${0%/*}/$3.js"
shift 3
[ "$1" = -- ] && shift
exec node "$script" "$@"
`;

await build({
  configFile: false,
  publicDir: false,
  logLevel: 'error',
  plugins: [sourceUrls],
  build: { ssr: true, outDir, target: NODE_TARGET, rolldownOptions: { input } },
});
writeFileSync(join(outDir, 'package.json'), '{ "type": "module" }\n');
writeFileSync(join(outDir, 'npm'), NPM, { mode: 0o755 });

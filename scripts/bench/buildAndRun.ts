/**
 * Bundles one module with Vite, like the page, and runs it in Node with an 8 GB heap and `gc()` exposed. Run by `npm run bench`.
 *
 *     tsx scripts/bench/buildAndRun.ts MODULE [NODE OPTION...]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { BENCH_NODE_FLAGS } from '../../src/cli/bench/subprocess.ts';

const [module, ...options] = process.argv.slice(2);
if (module === undefined) throw new Error('usage: buildAndRun.ts MODULE [NODE OPTION...]');

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-bench-'));
try {
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { ssr: module, outDir: folder, target: 'es2022' },
  });
  const [file] = readdirSync(folder).filter((name) => name.endsWith('.js') || name.endsWith('.mjs'));
  if (file === undefined) throw new Error(`building ${module} produced no script`);
  const node = [...BENCH_NODE_FLAGS, ...options, join(folder, file)];
  process.exitCode = spawnSync(process.execPath, node, { stdio: 'inherit' }).status ?? 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}

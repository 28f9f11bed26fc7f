/**
 * Bundles the CLI and its npm dependencies into `bin/`.
 *
 *     tsx scripts/build/buildCli.ts
 */
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { NODE_TARGET } from './nodeTarget.ts';
import { thirdPartyNotices } from './noticesPlugin.ts';

const input = {
  etcdscope: 'src/cli/etcdscope.ts',
  raft: 'src/cli/bench/measured/raft.ts',
  kv: 'src/cli/bench/measured/kv.ts',
  sim: 'src/cli/bench/measured/sim.ts',
};

export async function buildCli(): Promise<void> {
  const notices = thirdPartyNotices();
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [notices.collect(), notices.emit],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: 'bin',
      target: NODE_TARGET,
      minify: true,
      rolldownOptions: { input, output: { banner: (chunk) => (chunk.name === 'etcdscope' ? '#!/usr/bin/env node' : '') } },
    },
  });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) await buildCli();

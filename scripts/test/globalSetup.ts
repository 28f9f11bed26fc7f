/** Prepares the page that all browser tests share. */
import { build } from 'vite';
import { serve } from '../../src/cli/page/staticServer.ts';
import { buildCli } from '../build/buildCli.ts';

/** Builds the page and the CLI (unless `npm test` just did), and serves the page on a free port, at ETCDSCOPE_URL. */
// biome-ignore lint/style/noDefaultExport: Playwright takes the default export of this file and no other
export default async function globalSetup(): Promise<() => Promise<void>> {
  if (process.env.ETCDSCOPE_BUILT !== '1') {
    await build({ mode: 'single', logLevel: 'warn' });
    await buildCli();
  }
  const server = await serve({ root: 'dist' });
  process.env.ETCDSCOPE_URL = server.url;
  return () => server.close();
}

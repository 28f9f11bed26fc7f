import { build } from 'vite';
import { serve } from '../../src/cli/page/staticServer.ts';
import { buildCli } from '../build/buildCli.ts';

/**
 * Builds the page and the CLI (unless `npm test` just did), serves the page on a free port, and sets ETCDSCOPE_URL for the tests.
 */
// biome-ignore lint/style/noDefaultExport: Playwright takes the default export of this file and no other
export default async function globalSetup(): Promise<() => Promise<void>> {
  if (process.env.ETCDSCOPE_BUILT !== '1') {
    await build({ logLevel: 'warn' });
    await buildCli();
  }
  const server = await serve({ root: 'dist' });
  process.env.ETCDSCOPE_URL = server.url;
  return server.close;
}

import { appendFileSync, cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { serve } from '../../src/cli/page/staticServer.ts';
import { buildCli } from '../build/buildCli.ts';

/**
 * Builds the page and the CLI (unless `npm test` just did), and serves the page on two free ports: as it is built at ETCDSCOPE_URL,
 * and with its members in the bus worker at ETCDSCOPE_INLINE_URL.
 */
// biome-ignore lint/style/noDefaultExport: Playwright takes the default export of this file and no other
export default async function globalSetup(): Promise<() => Promise<void>> {
  if (process.env.ETCDSCOPE_BUILT !== '1') {
    await build({ logLevel: 'warn' });
    await buildCli();
  }
  const copy = copyWithInlineMembers('dist');
  const [asBuilt, inline] = await Promise.all([serve({ root: 'dist' }), serve({ root: copy })]);
  process.env.ETCDSCOPE_URL = asBuilt.url;
  process.env.ETCDSCOPE_INLINE_URL = inline.url;
  return async () => {
    await Promise.all([asBuilt.close(), inline.close()]);
    rmSync(copy, { recursive: true });
  };
}

/**
 * Replaces `Worker` in the bus worker with one that fails to load, so that the bus runs the members itself, with the same results.
 * A member that resumes from a checkpoint has no such fallback, and gets a real worker.
 */
const FAILING_WORKER = `
{
  const RealWorker = self.Worker;
  self.Worker = class {
    constructor(...args) { this.args = args; }
    postMessage(request) {
      if (request.type === 'resume')
        this.real = Object.assign(new RealWorker(...this.args), { onmessage: this.onmessage, onerror: this.onerror });
      if (this.real === undefined) queueMicrotask(() => this.onerror(new Event('error')));
      else this.real.postMessage(request);
    }
    terminate() { this.real?.terminate(); }
  };
}
`;

/** Copies the build to a temporary folder, and returns it. Init scripts do not reach workers, so the bus's chunk is patched. */
function copyWithInlineMembers(dist: string): string {
  const copy = mkdtempSync(join(tmpdir(), 'etcdscope-inline-'));
  cpSync(dist, copy, { recursive: true });
  const bus = readdirSync(join(copy, 'assets')).find((file) => /^bus-.*\.js$/.test(file));
  if (bus === undefined) throw new Error('the build has no chunk of the bus');
  appendFileSync(join(copy, 'assets', bus), FAILING_WORKER);
  return copy;
}

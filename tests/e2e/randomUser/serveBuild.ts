/** Serves a copy of a build whose dynamic imports report to `window.work`, because an init script cannot intercept `import()`. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { serve } from '../../../src/cli/page/staticServer.ts';

/** The server has files only, so the page cannot ask it to open ports. The single file has no imports, and is opened from disk. */
export async function serveBuild(build: string): Promise<{ readonly url: string; close(): Promise<void> }> {
  if (build.endsWith('.html')) return { url: pathToFileURL(build).href, close: () => Promise.resolve() };
  const root = mkdtempSync(join(tmpdir(), 'random-user-'));
  cpSync(build, root, { recursive: true, filter: (path) => !/\.(br|gz)$/.test(path) });
  for (const name of readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((each) => each.endsWith('.js'))) {
    const source = readFileSync(join(root, name), 'utf8');
    writeFileSync(join(root, name), source.replace(/\bimport\(([`"']\.[^`"']+.)\)/g, '(self.work?.track($&,$1)??$&)'));
  }
  const server = await serve({ root });
  return { url: server.url, close: () => server.close().finally(() => rmSync(root, { recursive: true })) };
}

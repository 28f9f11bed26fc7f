/**
 * Records a release's results from a built checkout of it: runs the lines of `RELEASE/commands.txt` and writes their output below
 * them, and runs `RELEASE/page.js` on its page to produce `page.json`.
 *
 *     npx tsx tests/released/record.ts CHECKOUT RELEASE
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright';
import { CHROMIUM_ARGS, obtainChromium } from '../../scripts/test/findChromium.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { readPrograms, runLine, writePrograms } from './programs.ts';

const [checkout, release] = process.argv.slice(2);
if (checkout === undefined || release === undefined) throw new Error('usage: record.ts CHECKOUT RELEASE');
const files = fileURLToPath(new URL(`recorded/${release}/`, import.meta.url));

const programs = readPrograms(readFileSync(`${files}commands.txt`, 'utf8'));
writeFileSync(`${files}commands.txt`, writePrograms(programs.map(({ line }) => ({ line, ...runLine(line, checkout, files) }))));

const server = await serve({ root: join(checkout, 'dist') });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
const page = await browser.newPage();
await page.goto(`${server.url}?seed=7`);
await page.waitForFunction(() => window.etcdscope !== undefined);
const answer = await page.evaluate(readFileSync(`${files}page.js`, 'utf8'));
writeFileSync(`${files}page.json`, `${JSON.stringify(answer, null, 2)}\n`);
await browser.close();
await server.close();

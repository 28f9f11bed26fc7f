/** `npm run random-user`: runs a range of seeds against a build, or replays printed steps. CONTRIBUTING.md has the options. */
import { createHash } from 'node:crypto';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import config from '../../../playwright.config.ts';
import { randomSteps, type StepSource } from './chooseSteps.ts';
import { serveBuild } from './serveBuild.ts';
import type { Step } from './steps.ts';
import { describeFindings, visit } from './visit.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '0-9' },
    steps: { type: 'string', default: '100' },
    build: { type: 'string', default: 'dist' },
    ignore: { type: 'string' },
    replay: { type: 'string' },
    screenshot: { type: 'string' },
  },
});
if (!/^\d+(-\d+)?(,\d+(-\d+)?)*$/.test(values.seeds)) throw new Error('--seeds takes numbers and ranges, as in 3,10-19');
if (!/^\d+$/.test(values.steps)) throw new Error('--steps takes a whole number');

function* sources(): Generator<readonly [name: string, source: StepSource]> {
  if (values.replay !== undefined) {
    const steps: Step[] = JSON.parse(values.replay);
    yield ['replay', () => steps.shift()];
    return;
  }
  for (const range of values.seeds.split(',')) {
    const [first = 0, last = first] = range.split('-').map(Number);
    for (let seed = first; seed <= last; seed++) yield [`seed ${seed}`, randomSteps(seed, Number(values.steps))];
  }
}

const server = await serveBuild(values.build);
const browser = await chromium.launch(config.use?.launchOptions);
let stepCount = 0;
let findingCount = 0;
try {
  for (const [name, source] of sources()) {
    const startMs = performance.now();
    const result = await visit(browser, server.url, source, values);
    const digest = createHash('sha256')
      .update(JSON.stringify([result.steps, result.positions]))
      .digest('hex')
      .slice(0, 8);
    console.log(`${name}: ${result.steps.length} steps, digest ${digest}, ${Math.round((performance.now() - startMs) / 1_000)} s`);
    if (result.findings.length > 0) console.log(describeFindings(result));
    stepCount += result.steps.length;
    findingCount += result.findings.length;
  }
} finally {
  await browser.close();
  await server.close();
}
console.log(`${stepCount} steps, ${findingCount} findings`);
process.exitCode = findingCount > 0 || stepCount === 0 ? 1 : 0;

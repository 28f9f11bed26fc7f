/**
 * Tests `etcdscope serve` with real clients: etcdctl replays recorded sessions, and Go, Python and Java programs survive a leader
 * failure. The programs and some sessions also run against a cluster in a tab. Needs Go and takes minutes, so it is not part of
 * `npm test`.
 *
 *     npm run test:clients [-- NAME…]             sessions with these name prefixes, or only `programs` or `tab`
 *     npm run test:clients -- drills              only the drills' runbooks, on a real etcd that it builds;
 *                                                 CASES=REGEXP selects by name
 *     npm run test:clients -- suite [NAME…]       etcd's own client and API tests: packages, or test name prefixes
 *     ETCD=PATH npm run test:clients -- live      the console's etcdctl against a real etcd, also with TLS and auth
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { build } from 'vite';
import { type Server, startServer } from '../../src/cli/serve/server.ts';
import { exampleGoProgram } from '../../src/console/index.ts';
import { ENGLISH } from '../../src/i18n/index.ts';
import { NODE_TARGET } from '../build/nodeTarget.ts';
import { buildEtcd, buildGo, buildOthers, type Client } from './buildTestClients.ts';
import { runDrills } from './drills/runDrills.ts';
import { addressesFrom } from './loopbackEndpoints.ts';
import { startTab } from './openClusterInTab.ts';
import { runSuite } from './suite/suite.ts';

const SESSIONS = 'tests/recorded/etcdctl/sessions';
/** Sessions that use only their own cluster's addresses and do not depend on process startup time (Node is slower than Go). */
const LIVE = ['txn.json', 'auth.json', 'revisions.json', 'watch_progress.json', 'put_options.json'];
/** etcd 3.4 has no such method. */
const SINCE_3_5 = 'auth status';
/** The sessions mostly wait. */
const CONCURRENCY = 4;
/** Sessions that also run in a tab, one at a time, as each needs a browser. */
const IN_TAB = ['txn.json', 'auth.json', 'leader_lost.3.json', 'membership_cluster.3.json'];
/** A literal address; the session's own cluster is written `{{ep0}}`, … */
const LITERAL_ADDRESS = /(?:^|,|--endpoints=)\d+(?:\.\d+){3}:\d+/;

interface Step {
  readonly endpoints?: string | number;
  readonly args?: readonly string[];
}

const wanted = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'etcdscope-clients-'));
const tally = { passed: 0, failed: 0 };

process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
if (wanted.includes('live')) {
  await testLive();
  finish();
}
if (wanted[0] === 'suite') {
  const { passed, failed, leftOut } = await runSuite(folder, wanted.slice(1));
  console.log(`${leftOut} left out`);
  Object.assign(tally, { passed, failed });
  finish();
}
const go = buildGo(folder);
if (go === undefined) process.exit(1);
const isWanted = (part: string) => wanted.length === 0 || wanted.includes(part);
if (isWanted('drills')) {
  if (buildEtcd(folder)) await runDrills(folder, (line) => count(line, /^ok /g, /^FAIL /g), process.env.CASES);
  else tally.failed++;
}
const clients = isWanted('programs') || isWanted('tab') ? [go, ...buildOthers(folder)] : [];
if (isWanted('programs')) await runPrograms(clients, await startServer({ members: 3, port: 0, seed: 1 }));
if (isWanted('tab')) {
  if (!existsSync('dist/index.html')) await build({ logLevel: 'warn' });
  console.log('in a tab:');
  await runPrograms(clients, await startTab());
  for (const name of IN_TAB) await replay(name, 'replayWithRealEtcdctl.ts tab');
}
const names = readdirSync(SESSIONS)
  .filter((name) => wanted.length === 0 || wanted.some((each) => name.startsWith(each)))
  .filter(usesOnlyOwnCluster);
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (let name = names.shift(); name !== undefined; name = names.shift()) await replay(name);
  }),
);
finish();

function finish(): never {
  console.log(`${tally.passed} passed, ${tally.failed} failed`);
  process.exit(tally.failed === 0 ? 0 : 1);
}

async function runPrograms(clients: readonly Client[], server: Pick<Server, 'endpoints' | 'control' | 'close'>): Promise<void> {
  const env = {
    ...process.env,
    NO_PROXY: '127.0.0.1',
    ETCDCTL_ENDPOINTS: addressesFrom(server),
    ETCDSCOPE_CONTROL: server.control,
  };
  await runGoExample(env.ETCDCTL_ENDPOINTS.split(','));
  for (const { language, command } of clients) {
    console.log(`${language}:`);
    const [program, ...words] = command;
    const running = spawn(program, words, { env, stdio: ['ignore', 'pipe', 'ignore'] });
    const [output] = await Promise.all([text(running.stdout), once(running, 'exit')]);
    count(output, /^ok /gm, /^FAIL /gm);
  }
  await server.close();
}

/** Compiles and runs the commented program that the page shows. It exits with 0 once it has watched its lease expire. */
async function runGoExample(endpoints: readonly string[]): Promise<void> {
  const file = join(folder, 'example.go');
  writeFileSync(file, exampleGoProgram(ENGLISH.exhibits.goProgram.comments, endpoints));
  const env = { ...process.env, NO_PROXY: '127.0.0.1' };
  const [code] = await once(spawn('go', ['run', file], { cwd: 'scripts/clients/go', env, stdio: 'inherit' }), 'exit');
  count(`${code === 0 ? 'ok' : 'FAIL'} the page's Go example\n`, /^ok /gm, /^FAIL /gm);
}

/** Some sessions dial a port that was closed when they were recorded. It may be open on this machine, so they are skipped. */
function usesOnlyOwnCluster(name: string): boolean {
  const { steps } = JSON.parse(readFileSync(join(SESSIONS, name), 'utf8')) as { readonly steps: readonly Step[] };
  const isOwn = steps.every(({ endpoints, args = [] }) => ![endpoints, ...args].some((word) => LITERAL_ADDRESS.test(String(word))));
  if (!isOwn) console.log(`left out: ${name} connects to an address outside its cluster`);
  return isOwn;
}

async function testLive(): Promise<void> {
  if (process.env.ETCD === undefined) {
    console.log('set ETCD to the path of etcd');
    process.exit(1);
  }
  // npm has left the user's folder. A name without a slash is looked up in PATH.
  if (process.env.ETCD.includes('/')) process.env.ETCD = resolve(process.env.INIT_CWD ?? '.', process.env.ETCD);
  const input = { console: 'scripts/clients/consoleEtcdctl.ts' };
  const outputOptions = { entryFileNames: '[name].mjs', banner: '#!/usr/bin/env node' };
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: false,
      target: NODE_TARGET,
      rolldownOptions: { input, output: outputOptions },
    },
  });
  const program = join(folder, 'console.mjs');
  chmodSync(program, 0o755);
  const isOld = execFileSync(process.env.ETCD, ['--version'], { encoding: 'utf8' }).startsWith('etcd Version: 3.4.');
  for (const name of LIVE) await replay(name, 'replayAgainstRealEtcd.ts', program, isOld ? withoutNewerCommands(name) : undefined);
  console.log('with TLS and users:');
  const tlsTest = spawn(process.execPath, ['--import', 'tsx', 'scripts/clients/liveTlsAndAuth.ts'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [output, [code]] = await Promise.all([text(tlsTest.stdout), once(tlsTest, 'exit')]);
  count(output, /^ok /gm, /^FAIL /gm);
  if (code !== 0) tally.failed++;
}

/** Writes a copy of a session without the steps that etcd 3.4 does not support, and returns its path. */
function withoutNewerCommands(name: string): string {
  const session = JSON.parse(readFileSync(join(SESSIONS, name), 'utf8')) as { steps: Step[]; records: (Step & { n: number })[] };
  const isOld = ({ args = [] }: Step) => !args.join(' ').endsWith(SINCE_3_5);
  const records = session.records.filter(isOld).map((record, i) => ({ ...record, n: i + 1 }));
  const path = join(folder, name);
  writeFileSync(path, JSON.stringify({ ...session, steps: session.steps.filter(isOld), records }));
  return path;
}

/** Replays one session in its own process, and adds its step counts to the tally. */
async function replay(
  name: string,
  replayScript = 'replayWithRealEtcdctl.ts',
  etcdctl = join(folder, 'etcdctl'),
  session = join(SESSIONS, name),
): Promise<void> {
  const run = `${process.execPath} --import tsx scripts/clients/${replayScript}`;
  const words = ['tests/recorded/etcdctl/compare.mjs', '--run', run, '-v', session];
  const env = { ...process.env, ETCDCTL: etcdctl, LIMIT: '600' };
  const compare = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const [output] = await Promise.all([text(compare.stdout), once(compare, 'exit')]);
  const [, passed = 0, failed = 1] = /(\d+) passed, (\d+) failed\s*$/.exec(output) ?? [];
  tally.passed += Number(passed);
  tally.failed += Number(failed);
  process.stdout.write(output.replace(/\d+ passed, \d+ failed\s*$/, ''));
}

function count(output: string, ok: RegExp, failed: RegExp): void {
  process.stdout.write(output);
  tally.passed += output.match(ok)?.length ?? 0;
  tally.failed += output.match(failed)?.length ?? 0;
}

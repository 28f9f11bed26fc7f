/**
 * Replays one recorded session with a real etcdctl against a served cluster or a tab, for `tests/recorded/etcdctl/compare.mjs`.
 *
 *     ETCDCTL=PATH tsx scripts/clients/replayWithRealEtcdctl.ts [tab] FILE
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startServer } from '../../src/cli/serve/server.ts';
import { addressesFrom } from './loopbackEndpoints.ts';
import { startTab } from './openClusterInTab.ts';

const { ETCDCTL: etcdctl } = process.env;
if (etcdctl === undefined) throw new Error('set ETCDCTL to the path of etcdctl');
const { members, quota, authToken, steps } = JSON.parse(readFileSync(process.argv.at(-1) ?? '', 'utf8')) as {
  readonly members: number;
  readonly quota?: number;
  readonly authToken?: string;
  readonly steps: readonly unknown[];
};
const folder = mkdtempSync(join(tmpdir(), 'etcdscope-session-'));
const file = (name: string, content: object) => {
  writeFileSync(join(folder, name), JSON.stringify(content));
  return join(folder, name);
};
const server =
  process.argv[2] === 'tab' ? await startTab(tabPlan()) : await startServer({ members, port: 0, seed: 1, run: writeRunFile() });
const out = join(folder, 'out.json');
const recorder = spawn(
  process.execPath,
  [
    'tests/recorded/etcdctl/record.mjs',
    ...['--etcdctl', etcdctl, '--endpoints', addressesFrom(server)],
    ...['--control', server.control, '--steps', file('steps.json', { groups: [{ name: 'session', steps }] }), '--out', out],
  ],
  // `consoleEtcdctl.ts` connects only to the addresses in REACH.
  { stdio: ['ignore', 'inherit', 'inherit'], env: { ...process.env, REACH: server.endpoints.join(',') } },
);
const [code] = (await once(recorder, 'exit')) as [number | null];
if (code === 0) process.stdout.write(readFileSync(out));
await server.close();
rmSync(folder, { recursive: true });
process.exit(code ?? 1);

/** Writes a run file with single-machine latencies (in seconds) and the names and addresses of the recording. */
function writeRunFile(): string {
  const scenario = { ...cluster(), latency: 0.00005, jitter: 0.00001, diskSync: 0.00005 };
  return file('run.json', { format: 'etcdscope run 1', scenario, place: { at: 10 } });
}

/** The same scenario for the page, in microseconds. */
function tabPlan(): object {
  return { scenario: { ...cluster(), boot: 'etcd', latency: 50, jitter: 10, diskSync: 50 }, openAt: 10_000_000 };
}

function cluster(): object {
  const options = authToken === undefined ? {} : { options: { authToken } };
  return { members, quotaBytes: quota ?? 0, naming: 'loopback', ...options };
}

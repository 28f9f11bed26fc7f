/**
 * Replays one recorded session with the console's etcdctl (`consoleEtcdctl.ts`) against a real etcd, for
 * `tests/recorded/etcdctl/compare.mjs`.
 *
 *     ETCD=PATH ETCDCTL=PATH tsx scripts/clients/replayAgainstRealEtcd.ts FILE
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './freePorts.ts';

const { ETCD: etcd, ETCDCTL: etcdctl } = process.env;
if (etcd === undefined || etcdctl === undefined) throw new Error('set ETCD and ETCDCTL to the paths of the executables');
const { members, quota, authToken, steps } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')) as {
  readonly members: number;
  readonly quota?: number;
  readonly authToken?: string;
  readonly steps: readonly unknown[];
};

const first = await freePorts(2 * members);
const folder = mkdtempSync(join(tmpdir(), 'etcdscope-real-'));
const stepsFile = join(folder, 'steps.json');
const out = join(folder, 'out.json');
writeFileSync(stepsFile, JSON.stringify({ groups: [{ name: 'session', steps }] }));
const { status } = spawnSync(
  process.execPath,
  [
    'tests/recorded/etcdctl/record.mjs',
    ...['--etcdctl', etcdctl, '--etcd', etcd, '--start', `${members}`, '--base-port', `${first}`, '--work', folder],
    ...['--steps', stepsFile, '--out', out],
    ...(quota === undefined ? [] : ['--quota', `${quota}`]),
    ...(authToken === undefined ? [] : ['--auth-token', authToken]),
  ],
  {
    env: { ...process.env, REACH: Array.from({ length: members }, (_, i) => `127.0.0.1:${first + 2 * i}`).join(',') },
    stdio: ['ignore', 'ignore', 'inherit'],
  },
);
if (status === 0) process.stdout.write(readFileSync(out));
rmSync(folder, { recursive: true });
process.exit(status ?? 1);

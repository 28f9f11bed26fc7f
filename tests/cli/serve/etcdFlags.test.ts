// Command lines that were written for etcd: each flag is applied, translated, reported as having no effect, or refused with the
// alternative.
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ETCD_OPTIONS, translateEtcdFlags } from '../../../src/cli/serve/etcdFlags.ts';
import { clusterSettingsOf, memberOptionsOf } from '../../../src/cli/serve/memberFlags.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import { parseCommandLine } from '../../../src/cli/shared/parseArguments.ts';

function read(line: string | readonly string[]) {
  const warnings: string[] = [];
  const known = { ...ETCD_OPTIONS, values: [...ETCD_OPTIONS.values, 'port', 'keep'] };
  const typed = parseCommandLine(typeof line === 'string' ? line.split(' ') : line, known);
  const words = translateEtcdFlags(typed, (warning) => warnings.push(warning));
  expect(words.operands).toEqual([]);
  return {
    ...memberOptionsOf(words),
    ...clusterSettingsOf(words),
    port: words.values.get('port'),
    keep: words.values.get('keep'),
    warnings,
  };
}

test.each<[string, object]>([
  ['--strict-reconfig-check', { strictReconfigCheck: true }],
  ['--strict-reconfig-check --max-learners 2', { strictReconfigCheck: true, maxLearners: 2 }],
  ['--strict-reconfig-check false', { strictReconfigCheck: false }],
  ['--strict-reconfig-check=0 --pre-vote=F', { strictReconfigCheck: false, 'pre-vote': 'false' }],
  ['-pre-vote -max-txn-ops=5 -snapshot-count 7', { 'pre-vote': 'true', maxTxnOps: 5, 'snapshot-count': '7' }],
  ['--quota-backend-bytes -1 --auth-token-ttl 5', { 'quota-backend-bytes': '-1', authTokenTtl: 5 }],
  ['--experimental-watch-progress-notify-interval=1s', { watchProgressNotifyInterval: 1_000_000 }],
  ['--feature-gates=LeaseCheckpoint=true,InitialCorruptCheck=true', { featureGates: ['LeaseCheckpoint'] }],
  ['--listen-client-urls http://127.0.0.1:4001', { port: '4001' }],
  ['--listen-client-urls=http://localhost:0,http://127.0.0.1:0', { port: '0' }],
  ['--client-cert-auth=false --force-new-cluster=false', {}],
])('%s is applied', (line, expected) => {
  expect(read(line)).toEqual({ ...expected, warnings: [] });
});

test.each([
  ['--name infra0 --log-level warn', 'no effect here: --name, --log-level'],
  ['--unsafe-no-fsync --logger=zap', 'no effect here: --unsafe-no-fsync, --logger'],
  ['--initial-cluster a=http://h:1,a=http://h:2 --initial-cluster-state new', 'no effect here: --initial-cluster,'],
  ['--experimental-initial-corrupt-check=true', 'no effect here: --experimental-initial-corrupt-check'],
  ['--listen-client-urls http://0.0.0.0:2379', '127.0.0.1 only'],
])('%s is accepted with a warning', (line, warning) => {
  expect(read(line).warnings).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['--initial-cluster a=http://h:1,b=http://h:2', '--members N'],
  ['--initial-cluster-state existing', '--members N'],
  ['--discovery-srv example.org', '--members N'],
  ['--listen-client-urls https://127.0.0.1:2379', '--port N'],
  ['--listen-client-urls http://192.0.2.7:2379', '--port N'],
  ['--listen-client-urls http://127.0.0.1:1,http://127.0.0.1:2', '--port N'],
  ['--listen-client-urls http://127.0.0.1:1 --port 2', 'either --listen-client-urls or --port'],
  ['--auto-tls', 'there is no TLS'],
  ['--log-level loud', 'the levels are'],
  ['--pre-vote=yes', '--pre-vote is true or false'],
  ['--feature-gates Nothing=true', '--feature-gates knows'],
])('%s is refused', (line, text) => {
  expect(() => read(line)).toThrow(text);
});

test('--data-dir holds a keep file, unless it belongs to a real etcd', () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-flags-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const data = join(folder, 'new', 'data');
  expect(read(['--data-dir', data]).keep).toBe(join(data, 'etcdscope.keep'));
  expect(existsSync(data)).toBe(true);
  mkdirSync(join(data, 'member', 'snap'), { recursive: true });
  writeFileSync(join(data, 'member', 'snap', 'db'), '');
  expect(() => read(['--data-dir', data])).toThrow('--keep FILE');
});

test('cluster settings reach the members, and a required port is not replaced', { tags: 'long' }, async () => {
  const server = await startServer({ members: 1, port: 0, seed: 1, settings: { 'quota-backend-bytes': '123456' } });
  onTestFinished(server.close);
  const [endpoint = ''] = server.endpoints;
  expect(await (await fetch(`http://${endpoint}/metrics`)).text()).toContain('etcd_server_quota_backend_bytes 123456');
  const port = Number(endpoint.split(':')[1]);
  await expect(startServer({ members: 1, port, seed: 1, isPortRequired: true })).rejects.toThrow(`cannot listen at port ${port}`);
});

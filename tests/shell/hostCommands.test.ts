/** Commands, flags and ports of a real host: none is ignored silently, and each hint names the right member. */
import { expect, test } from 'vitest';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { SETTING_FLAGS } from '../../src/console/commands/etcd.ts';
import { ENGLISH, formatHint, loadMessages } from '../../src/i18n/index.ts';
import { parseFaultLine } from '../../src/runs/faults/text.ts';
import { SETTINGS } from '../../src/runs/settings/table.ts';
import { SECOND } from '../../src/sim/index.ts';
import { openPrompt } from './support.ts';

const CHINESE = await loadMessages('zh');
const CLUSTER = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';

async function hintsOf(text: string): Promise<string[]> {
  const hints: string[] = [];
  const terminal = new Terminal({
    members: 1,
    onHint: (hint) => {
      expect(formatHint(CHINESE, hint)).toMatch(/[\u4e00-\u9fff]/);
      hints.push(formatHint(ENGLISH, hint));
    },
  });
  await terminal.enter(text, 2 * SECOND);
  return hints;
}

test.each([
  ['docker stop -t 5 etcd1', 'shutdown 1'],
  ['docker stop etcd1 etcd3 > /dev/null 2>&1', 'shutdown 1,3'],
  ['docker kill app-etcd3-1', 'stop 3'],
  ['docker kill --signal=SIGSTOP n3', 'pause 3'],
  ['docker compose restart etcd-3', 'shutdown 3;start 3'],
  ['docker compose up -d etcd3', 'start 3'],
  ['podman unpause node3', 'resume 3'],
  ['docker network disconnect net etcd2', 'isolate 2'],
  ['docker network connect net1 etcd3', 'rejoin 3'],
  ['docker volume rm etcd3-data', 'wipe 3'],
  ['docker exec -u root n3 kill -9 1', 'stop 3'],
  ['kubectl -n db delete pod etcd-0', 'shutdown 1;start 1'],
  ['systemctl start etcd', 'start N'],
  ['sudo systemctl stop etcd@n3.service', 'shutdown 3'],
  ['ssh n3 sudo systemctl stop etcd', 'shutdown 3'],
  ['ssh -i n1.pem -p 22 root@n3 service etcd start', 'start 3'],
  ['ssh n3 rm -rf /var/lib/etcd', 'wipe 3'],
  ['ssh n3 "sudo systemctl stop etcd && sudo mv /var/lib/etcd/member /tmp/old"', 'shutdown 3;wipe 3'],
  ['ssh n3 mv /etc/kubernetes/manifests/etcd.yaml /tmp', 'shutdown 3'],
  ['ssh n3 sudo reboot', 'shutdown 3;start 3'],
  ['ssh 10.0.0.3 pkill etcd', 'shutdown N'],
  ['ssh n3 iptables -A INPUT -s n1 -j DROP', 'cut 1>3'],
  ['ssh n3 iptables -F', 'heal 3'],
  ['ssh n3 tc qdisc add dev eth0 root netem delay 200ms', 'slow 3 200ms'],
  ['sudo rm -rf /var/lib/etcd/*', 'wipe N'],
  ['pkill -CONT -f "etcd --name n3"', 'resume 3'],
  ['kill -9 $(pgrep -f n3)', 'stop 3'],
  ['for n in n3; do ssh $n killall -s KILL etcd; done', 'stop 3'],
  [`etcd ${CLUSTER} --name n3 --data-dir n3.etcd`, 'start 3'],
  [`nohup etcd --name=n3 ${CLUSTER} --initial-cluster-state existing > log 2>&1 &`, 'start 3 --initial-cluster-state existing'],
  ['/usr/local/bin/etcd --data-dir n2.etcd --force-new-cluster &', 'start 2 --force-new-cluster'],
  ['export ETCD_NAME=n3\nETCD_INITIAL_CLUSTER_STATE=existing etcd', 'start 3 --initial-cluster-state existing'],
  ['env ETCD_NAME=n3 etcd', 'start 3'],
  ['ssh n2 "ETCD_FORCE_NEW_CLUSTER=true nohup etcd &"', 'start 2 --force-new-cluster'],
])('%s proposes %s', async (text, faults) => {
  const lines = faults.split(';');
  expect((await hintsOf(text)).map((hint) => hint.split(': fault ')[1])).toEqual([lines.join(', then fault ')]);
  for (const line of lines) expect(parseFaultLine(line.replace('N', '1'))).toMatchObject({ ok: true });
});

test.each([
  ['docker exec n3 etcdctl put k v', /name is ignored.*--endpoints=n3:2379$/],
  ['kubectl exec etcd-1 -- sh -c "etcdctl put a 1; etcdctl put b 2"', /name is ignored.*=n2:2379$/],
  ['docker compose exec etcd etcdctl put k v | cat\necho a | cat', /name is ignored/],
  ['docker exec n3 etcdctl watch k | grep k', /name is ignored/],
  ['alias e="docker exec n3 etcdctl"\ne put k v', /name is ignored.*n3/],
  ['ssh n3 sudo etcdctl get k', /: etcdctl --endpoints=n3:2379 get k$/],
  ['ssh n3 "curl localhost:2379/health"', /: curl n3:2379\/health$/],
  ['ssh n3', /curl n3:2379\/metrics/],
  ['ssh n3 iostat -x 1', /n3:2379\/metrics \| grep wal_fsync$/],
  ['ssh n3 tail /var/log/etcd.log', /^Each member’s log/],
  ['ping n3', /^Hosts are not simulated. endpoint health/],
  ['docker ps', /^endpoint status/],
  ['curl -s n1:2380/version', /^Peer ports/],
  ['ssh n1 curl http://n3:2380/version', /^Peer ports/],
  ['get k --endpoints=http://n1:2380 --command-timeout=100ms', /^Peer ports/],
  ['endpoint health --endpoints=n1:2380 --command-timeout=100ms', /^Peer ports/],
  ['kubectl delete pod etcd-1', /etcd-0 stands for n1.*shutdown 2/],
  ['member add n2 --peer-urls=http://n2:2380 --learner', /^The simulation starts n2 for you/],
  ['get k --max-request-bytes=1', /^The client did not send/],
  ['for i in 1 2; do put k v --keepalive-time=0 --keepalive-timeout 1s; done', /^--keepalive-time, --keepalive-timeout are/],
  ['export ETCDCTL_KEEPALIVE_TIME=1s\nput a 1\nput b 2', /^ETCDCTL_KEEPALIVE_TIME is/],
  ['ETCDCTL_COMMAND_TIMEOUT=1s put a 1', /Use --command-timeout/],
  ['while true; do sleep 1; done; echo done', /interrupted .* --wait/],
])('%s gets one hint', async (text, hint) => {
  expect(await hintsOf(text)).toEqual([expect.stringMatching(hint)]);
});

test('a restore names the flags that it ignores', async () => {
  const flags = `--name n1 ${CLUSTER} --initial-advertise-peer-urls http://n1:2380 --initial-cluster-token t --skip-hash-check`;
  const restore = `etcdutl snapshot restore s.db ${flags} --data-dir`;
  expect((await hintsOf(`snapshot save s.db\nfor d in a b; do ${restore} $d; done`)).filter((hint) => hint.includes('--'))).toEqual(
    [
      expect.stringMatching(/--initial-cluster-token changes .* Here it does not/),
      '--skip-hash-check is accepted, but its effect is not simulated.',
    ],
  );
  expect(await hintsOf('etcdutl snapshot restore s.db --name other')).toEqual([]);
});

test('etcd points only to cluster settings that exist', () => {
  expect(SETTINGS.map(({ flag }) => flag)).toEqual(expect.arrayContaining([...SETTING_FLAGS]));
});

test('a CORRUPT alarm is disarmed after the repair', () => {
  expect(formatHint(ENGLISH, { code: 'refused', error: 'corrupt' })).toMatch(/Repair or replace .* first.*alarm disarm/);
});

test.each([
  ['etcdctl txn -i\n\nvalue("m") = "1"\n\nput m 2\n\ndel m\n\n', { m: '1' }],
  ['txn -i\n\n\nvalue("m") = "1"\n\nput m 2\n\ndel m\netcdctl put z 1', { m: '1', z: '1' }],
  ['etcdctl txn\nvalue("m") = "1"\n\nput m 2\n\n\ndel m\n\n', { m: '2' }],
  ['txn\nvalue("m") = "1"\n\nput m 2\n\n\nput z 1\n\n', { m: '2', z: '1' }],
])('only commands run after the pasted %j', async (text, store) => {
  const prompt = openPrompt();
  await prompt.paste('put m 1');
  await prompt.paste(text);
  expect(await prompt.store()).toEqual(store);
});

test('the child of a lock runs on after its lease is revoked', async () => {
  const child = `etcdctl lease revoke $\{ETCD_LOCK_KEY#job/}; sleep 3; echo working`;
  const [result] = await openPrompt().paste(`etcdctl lock --ttl=2 job -- sh -c '${child}'; echo done`);
  expect(result?.out).toMatch(/revoked\nworking\ndone\n$/);
});

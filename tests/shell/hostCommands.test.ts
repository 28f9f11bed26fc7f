/**
 * Commands, flags and ports of a real host: none is ignored silently, and each hint names the right member.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { Terminal } from '../../src/cli/shell/terminal.ts';
import { SETTING_FLAGS } from '../../src/console/commands/etcd.ts';
import { compileLine } from '../../src/console/index.ts';
import { ENGLISH, formatHint, loadMessages } from '../../src/i18n/index.ts';
import { parseFaultLine } from '../../src/runs/faults/text.ts';
import { SETTINGS } from '../../src/runs/settings/table.ts';
import { SECOND } from '../../src/sim/index.ts';
import { openPrompt } from './support.ts';

const CHINESE = await loadMessages('zh');
const CLUSTER = '--initial-cluster n1=http://n1:2380,n2=http://n2:2380,n3=http://n3:2380';

async function hintsOf(text: string, members = 3): Promise<string[]> {
  const hints: string[] = [];
  const terminal = new Terminal({
    members,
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
  ['ssh n3 mv /var/lib/etcd /var/lib/etcd.bak', 'wipe 3'],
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
  ['docker exec n3 etcdctl put k v', /^Containers are not simulated.* n3 as localhost/],
  ['kubectl exec etcd-1 -- sh -c "etcdctl put a 1; etcdctl put b 2"', /n2 as localhost/],
  ['docker compose exec etcd etcdctl put k v | cat\necho a | cat', /name is ignored/],
  ['docker exec n3 etcdctl watch k | grep k', /n3 as localhost/],
  ['alias e="docker exec n3 etcdctl"\ne put k v', /n3 as localhost/],
  ['docker stop etcd7', /^There is no n7\. .*number for N, enter: fault shutdown N$/],
  ['docker restart etcd1 etcd7', /^There is no n7\. .*shutdown N, then fault start N$/],
  ['ssh n2 iptables -A INPUT -s n7 -j DROP', /^There is no n7\. .*cut N>2$/],
  ['ssh n7', /--endpoints=n1:2379/],
  ['ssh n3 sudo etcdctl get k', /: etcdctl --endpoints=n3:2379 get k$/],
  ['ssh n3 "curl localhost:2379/health"', /: curl n3:2379\/health$/],
  ['ssh n3', /curl n3:2379\/metrics/],
  ['ssh n3 iostat -x 1', /n3:2379\/metrics \| grep wal_fsync$/],
  ['ssh n3 tail /var/log/etcd.log', /^Each member’s log/],
  ['ping n3', /^Hosts are not simulated. endpoint health/],
  ['http PUT localhost:2379/v2/keys/a', /^The only HTTP client here is curl/],
  ['https n2:2379/health | jq .', /: curl n2:2379\/version/],
  ['wget -qO- localhost:2379/version', /^The only HTTP client/],
  ['Invoke-RestMethod http://localhost:2379/version', /^The only HTTP client/],
  ['docker ps', /^endpoint status/],
  ['curl -s n1:2380/version', /^Peer ports/],
  ['ssh n1 curl http://n3:2380/version', /^Peer ports/],
  ['get k --endpoints=http://n1:2380 --command-timeout=100ms', /^Peer ports/],
  ['endpoint health --endpoints=n1:2380 --command-timeout=100ms', /^Peer ports/],
  ['kubectl delete pod etcd-1', /etcd-0 stands for n1.*shutdown 2/],
  ['get k --max-request-bytes=1', /^The client did not send/],
  ['for i in 1 2; do put k v --keepalive-time=0 --keepalive-timeout 1s; done', /^--keepalive-time, --keepalive-timeout are/],
  ['export ETCDCTL_KEEPALIVE_TIME=1s\nput a 1\nput b 2', /^ETCDCTL_KEEPALIVE_TIME is/],
  ['ETCDCTL_COMMAND_TIMEOUT=1s put a 1', /Use --command-timeout/],
  ['while true; do sleep 1; done; echo done', /interrupted .* --wait/],
])('%s gets one hint', async (text, hint) => {
  expect(await hintsOf(text)).toEqual([expect.stringMatching(hint)]);
});

test('the members’ data folder can be given an owner, and another missing folder cannot', async () => {
  expect(await hintsOf('chown -R etcd:etcd /var/lib/etcd || ping n1')).toEqual([]);
  expect(await hintsOf('chown etcd /etc/etcd/etcd.conf')).toEqual(await hintsOf('chmod 600 /etc/etcd/etcd.conf'));
  expect(await hintsOf('chown etcd /etc/etcd/etcd.conf')).toHaveLength(1);
});

test('a new member is started by the simulation', async () => {
  expect(await hintsOf('member add n2 --peer-urls=http://n2:2380 --learner', 1)).toEqual([
    expect.stringMatching(/^The simulation starts n2 for you/),
  ]);
});

test.each(['docker ps', 'df -h', 'ping n2', 'iptables -L'])('the command proposed for %s needs no quorum', async (text) => {
  const [hint = ''] = await hintsOf(text);
  const prompt = openPrompt(3);
  await prompt.paste('fault stop 2,3');
  const [result] = await prompt.paste(`${/endpoint \w+ \S+/.exec(hint)?.[0]} --command-timeout=100ms`);
  for (const name of ['n1', 'n2', 'n3'])
    expect(`${result?.out}${result?.err}`).toMatch(new RegExp(`^(Failed.*)?${name}:2379`, 'm'));
});

describe('etcdctl in a container', () => {
  const prompt = openPrompt(3);
  /** The members that answered. A status has only the ID, which `member list` translates. */
  const askedBy = async (text: string) => {
    const [list] = await prompt.paste('unset ETCDCTL_ENDPOINTS; member list');
    const out = (await prompt.paste(text.replace('CMD', 'endpoint status'))).map((result) => result.out).join('');
    return [...out.matchAll(/^\S+, (\w+),/gm)]
      .map(([, id]) => new RegExp(`${id}, started, (\\w+)`).exec(list?.out ?? '')?.[1])
      .join();
  };

  test.each([
    ['docker exec etcd-2 etcdctl CMD', 'n2'],
    ['sudo docker exec -it -w /data/n3.etcd app_etcd2_1 /usr/local/bin/etcdctl CMD', 'n2'],
    ['docker compose -f etcd3.yml exec -T etcd2 env A=1 etcdctl CMD', 'n2'],
    ['kubectl exec -n n3 pod/my-etcd-1 -c etcd -- etcdctl CMD', 'n2'],
    ['docker exec etcd-2 etcdctl --endpoints=http://127.0.0.1:2379,localhost:2379,n3:2379 CMD', 'n2,n2,n3'],
    ['docker exec etcd-2 etcdctl --endpoints=http://etcd-3:2379 CMD', 'n3'],
    ['kubectl exec etcd-1 -- etcdctl --endpoints=etcd-0.etcd:2379 CMD', 'n1'],
    ['docker exec -e ETCDCTL_ENDPOINTS=n3:2379 etcd-2 etcdctl CMD', 'n3'],
    ['export ETCDCTL_ENDPOINTS=n3:2379\ndocker exec etcd-2 etcdctl CMD', 'n2'],
    ['docker exec etcd etcdctl CMD', 'n1'],
    ['docker run --rm --name etcd-2 etcd3 etcdctl CMD', 'n1'],
  ])('%s asks %s, with and without the shell', async (text, members) => {
    expect(await askedBy(text)).toBe(members);
    expect(await askedBy(`${text} | cat`)).toBe(members);
  });

  test.each([
    ['docker exec etcd-3 sh -c "etcdctl CMD; etcdctl --endpoints=:2379 endpoint status"; etcdctl endpoint status', 'n3,n3,n1'],
    ['for i in 3 2; do docker exec etcd-$i etcdctl CMD; done', 'n3,n2'],
    ['for i in 0 1; do kubectl exec "etcd-$((i + 1))" -- etcdctl CMD; done', 'n2,n3'],
    ['e() { docker exec "$1" etcdctl CMD; }; e etcd2', 'n2'],
  ])('%s asks %s', async (text, members) => {
    expect(await askedBy(text)).toBe(members);
  });

  test('fails if that member is down, and the hint is about that member', async () => {
    const hints = await hintsOf(
      'fault shutdown 2\ndocker exec etcd-2 etcdctl get k --endpoints=localhost:2379 --command-timeout=1s',
    );
    expect(hints.at(-1)).toMatch(/^n2 /);
    const stopped = openPrompt(3);
    const results = await stopped.paste('fault shutdown 2\ndocker exec etcd-2 etcdctl endpoint health', 8);
    expect(results.at(-1)).toMatchObject({ exit: 1, err: expect.stringContaining('n2:2379 is unhealthy') });
  });

  test('keeps the endpoints of a real cluster', () => {
    const { program } = compileLine('docker exec etcd-2 etcdctl get k', { env: {}, endpoints: ['a:1'], isReal: true });
    expect(program.next().value).toEqual({ type: 'hint', hint: { code: 'ignoredContainer', member: 0 } });
    expect(program.next().value).toMatchObject({ connection: { endpoints: ['a:1'] } });
  });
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

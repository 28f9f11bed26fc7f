/** Causes each drill's incident on a real cluster that n1 leads. */
import assert from 'node:assert/strict';
import type { Machines } from './machines.ts';

export interface Incident {
  /** The founding members. The default is n1 to n3. */
  readonly before?: readonly number[];
  /** The voters after the repair. The default is n1 to n3. */
  readonly after?: readonly number[];
  readonly flags?: string;
  readonly cause?: (machines: Machines) => Promise<void>;
  /** Checks the result that is particular to this drill. */
  readonly check?: (machines: Machines) => Promise<void>;
}

export const THREE_MEMBERS: readonly number[] = [1, 2, 3];

export function etcdctl(member: number, command: string): string {
  return `etcdctl --endpoints=n${member}:2379 ${command}`;
}

export function bootstrapCommand(member: number, founders: readonly number[], flags = ''): string {
  return [
    `etcd --name n${member} --data-dir n${member}.etcd ${flags}`,
    `--listen-peer-urls http://N${member}_IP:2380 --listen-client-urls http://N${member}_IP:2379`,
    `--advertise-client-urls http://n${member}:2379 --initial-advertise-peer-urls http://n${member}:2380`,
    `--initial-cluster ${founders.map((each) => `n${each}=http://n${each}:2380`).join(',')} &`,
  ].join(' ');
}

/** A client that has seen revision 5000 must get an error, and not wait for events. */
async function checkOldWatchFails(machines: Machines): Promise<void> {
  await assert.rejects(machines.run(etcdctl(1, 'watch /config/db --rev=5000')), /required revision has been compacted/);
}

export const INCIDENTS: Readonly<Record<string, Incident>> = {
  wipedMember: {
    async cause(machines) {
      machines.ids.set('OLD_N3_ID', machines.ids.get('N3_ID') ?? '');
      await machines.crash([3]);
      await machines.run(`rm -r n3.etcd\n${bootstrapCommand(3, THREE_MEMBERS)}`);
      await machines.whenExited(3);
      assert.match(machines.log(3), /has already been bootstrapped/);
    },
  },
  noSpace: {
    flags: '--quota-backend-bytes 2097152',
    async cause(machines) {
      await machines.run(`while printf '%0100000d' 0 | ${etcdctl(1, 'put /report')}; do :; done`);
      await assert.rejects(machines.run(etcdctl(1, 'put /status ok')), /database space exceeded/);
    },
    async check(machines) {
      await machines.run(`printf '%0200000d' 0 | ${etcdctl(3, 'put /report')}`);
      assert.equal(await machines.run(etcdctl(1, 'alarm list')), '');
    },
  },
  // A slow disk and a cut link need privileges, so these two runbooks run on a healthy cluster.
  slowDisk: { after: [2, 3, 4] },
  oneWayPartition: {},
  pausedLockHolder: {
    async cause(machines) {
      const [, lease = ''] = (await machines.run(etcdctl(1, 'lease grant 3600'))).split(' ');
      machines.ids.set('LEASE_ID', lease);
      await machines.run(etcdctl(1, `put /locks/billing/${lease} '' --lease=${lease}`));
    },
    check: async (machines) => assert.equal(await machines.run(etcdctl(2, 'lock /locks/billing echo locked')), 'locked\n'),
  },
  quorumLost: {
    before: [1, 2, 3, 4, 5],
    after: [1, 2, 6],
    async cause(machines) {
      await machines.run(etcdctl(1, 'move-leader N3_ID'));
      await machines.run(etcdctl(2, 'put /orders/3 paid'));
      await machines.crash([3, 4, 5]);
      await assert.rejects(machines.run(etcdctl(2, 'put /status ok')));
    },
    async check(machines) {
      assert.match(await machines.run(etcdctl(1, 'get /orders/3')), /paid/);
      await checkOldWatchFails(machines);
    },
  },
  restoreBackup: {
    async cause(machines) {
      for (const command of ['snapshot save backup.db', 'del --prefix /', 'compaction 3']) await machines.run(etcdctl(1, command));
    },
    check: checkOldWatchFails,
  },
};

/** Causes each drill's incident on a real cluster that n1 leads, also on one that has been used. */
import assert from 'node:assert/strict';
import { copyFileSync, readdirSync, renameSync } from 'node:fs';
import { etcdctl, idOf, memberFlags, startCluster, startMember, statusField, THREE_MEMBERS } from './cluster.ts';
import { type Machines, WORKSTATION } from './machines.ts';
import { type Decisions, followRunbook, type Mishap, type Paste } from './operator.ts';

/** Checks the result that is particular to an incident. */
export type Check = () => Promise<void>;

export interface Incident extends Decisions {
  /** The founding members. The default is n1 to n3. */
  readonly before?: readonly number[];
  /** The voters after the repair. The default is n1 to n3. */
  readonly after?: readonly number[];
  readonly flags?: (member: number) => string;
  readonly hasAuth?: boolean;
  /** @param steps the runbook's commands */
  readonly cause?: (machines: Machines, steps: readonly string[]) => Promise<Check | undefined>;
}

export interface FailedRepair extends Incident, Mishap {
  /** The hosts on which the runbook still starts etcd. Each has restored data, or joins a cluster that has the data. */
  readonly starts: readonly number[];
}

const FIVE_MEMBERS: readonly number[] = [1, 2, 3, 4, 5];
const QUOTA_BYTES = 2 * 1024 * 1024;
const MOVE = /\bmv /;

/** Notes what a client has seen. After the restore, its watch must get an error, and the cluster must have a new ID. */
async function expectRestore(machines: Machines): Promise<Check> {
  const seen = Number(await statusField(machines, 2, 'Revision'));
  const clusterId = await statusField(machines, 2, 'ClusterID');
  return async () => {
    const revision = Number(await statusField(machines, 1, 'Revision'));
    assert(revision > seen, `the revision fell from ${seen} to ${revision}`);
    await assert.rejects(machines.run(etcdctl(1, `watch /config/db --rev=${seen + 1}`)), /required revision has been compacted/);
    assert.notEqual(await statusField(machines, 1, 'ClusterID'), clusterId);
  };
}

const wipedMember: Incident = {
  async cause(machines) {
    // The runbook's endpoint is a follower, which must forward the promotion.
    await machines.run(etcdctl(1, `move-leader ${await idOf(machines, 2)}`));
    await machines.crash([3]);
    await machines.run('rm -r n3.etcd', 3);
    await startMember(machines, 3, THREE_MEMBERS);
    await machines.whenExited(3);
    assert.match(machines.log(3), /has already been bootstrapped/);
    return undefined;
  },
};

async function fillStore(machines: Machines): Promise<Check> {
  await machines.run(`while printf '%0100000d' 0 | ${etcdctl(1, 'put /report')}; do :; done`);
  await assert.rejects(machines.run(etcdctl(1, 'put /status ok')), /database space exceeded/);
  return async () => {
    for (const member of THREE_MEMBERS) {
      const size = Number(await statusField(machines, member, 'DBSize'));
      assert(size < QUOTA_BYTES / 8, `n${member} was defragmented too early, and has ${size} bytes`);
    }
    await machines.run(`printf '%0200000d' 0 | ${etcdctl(3, 'put /report')}`);
    assert.equal(await machines.run(etcdctl(1, 'alarm list')), '');
  };
}

/** Leaves few free pages, so that defragmenting alone does not repair it. */
async function fillStoreDensely(machines: Machines): Promise<Check> {
  for (let round = 0; round < 3; round++) {
    await fillStore(machines);
    await machines.run(`${etcdctl(1, 'defrag --cluster')} && ${etcdctl(1, 'alarm disarm')}`);
  }
  return fillStore(machines);
}

const noSpace: Incident = {
  flags: () => `--quota-backend-bytes ${QUOTA_BYTES}`,
  cause: fillStore,
  expects: { block: /for ep .*compaction/s, error: /required revision has been compacted/ },
};

/** With about 20 versions, n1 and n2 compact for 10 s, and n3 for 20 s. etcdctl's default timeout is 5 s. */
const slowCompaction: Incident = {
  ...noSpace,
  flags: (member) =>
    `--quota-backend-bytes ${QUOTA_BYTES} --compaction-batch-limit 1 --compaction-sleep-interval ${member === 3 ? '1s' : '500ms'}`,
};

async function loseQuorum(machines: Machines): Promise<Check> {
  await machines.run(etcdctl(1, `move-leader ${await idOf(machines, 3)}`));
  await machines.run(etcdctl(2, 'put /orders/3 paid'));
  const checkRestore = await expectRestore(machines);
  await machines.crash([3, 4, 5]);
  await assert.rejects(machines.run(etcdctl(2, 'put /status ok')));
  return async () => {
    assert.match(await machines.run(etcdctl(1, 'get /orders/3')), /paid/);
    await checkRestore();
  };
}

const quorumLost: Incident = { before: FIVE_MEMBERS, after: [1, 2, 6], cause: loseQuorum, skips: /copy\.db/ };

const survivorDoesNotAnswer: Incident = {
  ...quorumLost,
  expects: { block: /n1:2379,n2:2379 endpoint status/, error: /context deadline exceeded/ },
  skips: /snapshot (?:status|restore) s\.db/,
};

async function saveBackup(machines: Machines, members: readonly number[], file: string): Promise<void> {
  await machines.run(etcdctl(1, `snapshot save ${file}`));
  for (const member of members) copyFileSync(machines.path(WORKSTATION, file), machines.path(member, file));
}

async function deleteKeys(machines: Machines): Promise<Check> {
  await machines.run(etcdctl(1, 'del --prefix /'));
  await machines.run(etcdctl(1, `compaction ${await statusField(machines, 1, 'Revision')}`));
  return expectRestore(machines);
}

const restoreBackup: Incident = {
  async cause(machines) {
    await saveBackup(machines, THREE_MEMBERS, 'backup.db');
    return deleteKeys(machines);
  },
};

/**
 * Pastes a restore with a mistake, which leaves no data directory. A database file is also tried with the hash check, which leaves
 * half of one.
 */
async function failRestore(machines: Machines, lines: string, host: number): Promise<void> {
  if (!lines.includes('snapshot restore')) return;
  await assert.rejects(machines.run(lines.replace('--name n', '--name typo'), host), /couldn't find local name/);
  if (lines.includes('--skip-hash-check'))
    await assert.rejects(machines.run(lines.replace('--skip-hash-check', ''), host), /snapshot missing hash/);
}

/** Pastes a block on a host whose member runs. It must say so, and neither move the data nor start a second etcd. */
async function assertRefused(machines: Machines, { lines, host }: Paste): Promise<void> {
  await machines.run(`until curl -s http://n${host}:2380/version; do sleep 1; done`);
  const state = () => ({ files: readdirSync(machines.path(host)), starts: machines.starts() });
  const before = state();
  const stderr = await machines.run(lines, host).then(
    () => '',
    (error: { readonly stderr?: string }) => error.stderr ?? '',
  );
  assert.deepEqual(state(), before, `the block ran although n${host} was running`);
  assert.match(stderr, new RegExp(`^FAILED: n${host} is still running`));
}

/** Pastes each block that moves a data directory a second time. */
const repeatMove: Decisions['beforePaste'] = async (machines, _lines, _host, earlier) => {
  const last = earlier.at(-1);
  if (last !== undefined && MOVE.test(last.lines)) await assertRefused(machines, last);
};

/** @param damage a command that runs on each of the hosts */
function withDamagedBackup(hosts: readonly number[], damage: string): FailedRepair {
  return {
    async cause(machines) {
      await saveBackup(machines, THREE_MEMBERS, 'backup.db');
      for (const host of hosts) await machines.run(damage, host);
      return deleteKeys(machines);
    },
    starts: THREE_MEMBERS.filter((host) => !hosts.includes(host)),
  };
}

/** Leaves a file from before the last order on n2. */
function withEarlierFile(file: string): (machines: Machines) => Promise<Check> {
  return async (machines) => {
    await saveBackup(machines, [2], file);
    return loseQuorum(machines);
  };
}

const slowDisk: Incident = { after: [2, 3, 4] };

/** Every drill's incident. Each also runs with password auth. */
export const INCIDENTS: Readonly<Record<string, Incident>> = {
  wipedMember,
  noSpace,
  // A slow disk and a cut link need privileges, so these two runbooks run on a healthy cluster.
  slowDisk,
  oneWayPartition: {},
  pausedLockHolder: {
    async cause(machines) {
      const [, lease = ''] = (await machines.run(etcdctl(1, 'lease grant 3600'))).split(' ');
      await machines.run(etcdctl(1, `put /locks/billing/${lease} '' --lease=${lease}`));
      return async () => assert.equal(await machines.run(etcdctl(2, 'lock /locks/billing echo locked')), 'locked\n');
    },
  },
  quorumLost,
  restoreBackup,
};

/** Incidents on a cluster that has been used, by drill and circumstance. */
export const VARIANTS: Readonly<Record<string, Readonly<Record<string, Incident>>>> = {
  wipedMember: {
    'with the start repeated': { ...wipedMember, beforePaste: repeatMove },
    'without a data directory': {
      async cause(machines) {
        await machines.crash([3]);
        await machines.run('rm -r n3.etcd', 3);
        return undefined;
      },
    },
  },
  noSpace: {
    'with a slow compaction': slowCompaction,
    'after a compaction has timed out': {
      ...slowCompaction,
      async cause(machines) {
        const check = await fillStore(machines);
        const compaction = `compaction --physical ${await statusField(machines, 1, 'Revision')}`;
        await assert.rejects(machines.run(etcdctl(1, compaction)), /context deadline exceeded/);
        return check;
      },
    },
  },
  slowDisk: {
    'with the start repeated': { ...slowDisk, beforePaste: repeatMove },
  },
  quorumLost: {
    'with each start repeated': { ...quorumLost, beforePaste: repeatMove },
    'with the database file restored after the snapshot': {
      ...quorumLost,
      skips: undefined,
      expects: { block: /snapshot restore copy\.db/, error: /^FAILED: n2 is still running/ },
      async beforePaste(machines, lines) {
        if (lines.startsWith('cp n2')) await machines.run(`until ${etcdctl(2, 'endpoint health')}; do sleep 1; done`);
      },
    },
    // A login needs the quorum.
    'with password auth': { ...survivorDoesNotAnswer, hasAuth: true },
    'after a failed restore': { ...quorumLost, beforePaste: failRestore },
    'after failed restores of the database file': { ...survivorDoesNotAnswer, hasAuth: true, beforePaste: failRestore },
    'with a restarted survivor': {
      ...survivorDoesNotAnswer,
      async cause(machines) {
        const check = await loseQuorum(machines);
        await machines.crash([2]);
        await startMember(machines, 2, FIVE_MEMBERS);
        return check;
      },
    },
    'restored before': {
      ...quorumLost,
      async cause(machines) {
        await saveBackup(machines, FIVE_MEMBERS, 's.db');
        await machines.crash();
        for (const member of FIVE_MEMBERS) {
          const flags = `${memberFlags(member, FIVE_MEMBERS)} --bump-revision 1000000000 --mark-compacted`;
          await machines.run(`mv n${member}.etcd n${member}.bak\netcdutl snapshot restore s.db ${flags}`, member);
        }
        await startCluster(machines, FIVE_MEMBERS);
        const check = await loseQuorum(machines);
        return async () => {
          await check();
          assert.deepEqual(readdirSync(machines.path(2, 'n2.bak')), ['member'], 'the data was moved into the earlier n2.bak');
        };
      },
    },
  },
  restoreBackup: {
    'after a failed restore': { ...restoreBackup, beforePaste: failRestore },
    'with the restore repeated on all hosts after it failed on n3': {
      ...restoreBackup,
      async beforePaste(machines, lines, host, earlier) {
        if (host !== 3 || !MOVE.test(lines)) return;
        const backup = machines.path(3, 'backup.db');
        const elsewhere = machines.path(WORKSTATION, 'backup.db');
        renameSync(backup, elsewhere);
        await assert.rejects(machines.run(lines, host), /no such file/);
        renameSync(elsewhere, backup);
        for (const paste of earlier) if (MOVE.test(paste.lines)) await assertRefused(machines, paste);
      },
    },
    'with a password that changed after the backup': {
      hasAuth: true,
      async cause(machines) {
        await saveBackup(machines, THREE_MEMBERS, 'backup.db');
        await machines.run(`echo changed | ${etcdctl(1, 'user passwd root --interactive=false')}`);
        machines.env.ETCDCTL_PASSWORD = 'changed';
        return deleteKeys(machines);
      },
      async beforePaste(machines, lines) {
        if (lines.includes('endpoint health')) machines.env.ETCDCTL_PASSWORD = 'secret';
      },
    },
    'restored before': {
      async cause(machines, steps) {
        await saveBackup(machines, THREE_MEMBERS, 'backup.db');
        await followRunbook(machines, steps);
        await machines.run(`for i in $(seq 25); do ${etcdctl(1, 'put /jobs/$i done')}; done`);
        return deleteKeys(machines);
      },
    },
  },
};

const KILL = /kill /;
const MEMBER_ADD = /etcdctl \S+ member add/;
const MEMBER_REMOVE = /etcdctl \S+ member remove/;
const PROMOTE = /etcdctl \S+ member promote/;
const SAVE = /etcdctl \S+ snapshot save/;

/** Repairs in which something fails and the operator goes on, by drill and failure. */
export const FAILED_REPAIRS: Readonly<Record<string, Readonly<Record<string, FailedRepair>>>> = {
  wipedMember: {
    'a failed mv': { ...wipedMember, fails: MOVE, starts: [] },
    'a failed member remove': { ...wipedMember, fails: MEMBER_REMOVE, starts: [] },
    'a failed member add': { ...wipedMember, fails: MEMBER_ADD, starts: [] },
    'a failed promotion': { ...wipedMember, fails: PROMOTE, starts: [3] },
  },
  noSpace: {
    'a failed compaction': { ...noSpace, cause: fillStoreDensely, fails: /etcdctl \S+ compaction/, starts: [] },
  },
  slowDisk: {
    'a failed snapshot': { ...slowDisk, fails: SAVE, starts: [] },
    'a failed member remove': { ...slowDisk, fails: MEMBER_REMOVE, starts: [] },
    'a failed member add': { ...slowDisk, fails: MEMBER_ADD, starts: [] },
    'a failed promotion': { ...slowDisk, fails: PROMOTE, starts: [4] },
  },
  quorumLost: {
    'a failed snapshot beside an earlier one': { ...quorumLost, cause: withEarlierFile('s.db'), fails: SAVE, starts: [] },
    "a failed copy of n2's database beside an earlier one": {
      ...survivorDoesNotAnswer,
      cause: withEarlierFile('copy.db'),
      fails: /cp n2/,
      starts: [],
    },
    'a failed restore': { ...quorumLost, fails: /etcdutl snapshot restore/, starts: [] },
    'a failed restore of the database file': { ...survivorDoesNotAnswer, fails: /etcdutl snapshot restore/, starts: [] },
    'a failed kill': { ...quorumLost, fails: KILL, starts: [] },
    'a failed kill on n1': { ...quorumLost, fails: KILL, failsOn: 1, starts: [2] },
    'a failed mv on n1': { ...quorumLost, fails: /mv n1/, starts: [2] },
    'a failed member add of n6': { ...quorumLost, fails: /etcdctl \S+ member add n6/, starts: [2, 1] },
    'a failed promotion of n6': { ...quorumLost, fails: /etcdctl \S+ member promote N6/, starts: [2, 1, 6] },
    'skipping n1': { ...quorumLost, skipsHost: 1, starts: [2] },
  },
  restoreBackup: {
    'a missing backup': withDamagedBackup(THREE_MEMBERS, 'rm backup.db'),
    // Only the restore checks the hash at the end of the file, and it leaves half a data directory.
    'a damaged backup': withDamagedBackup(
      THREE_MEMBERS,
      'printf damaged | dd of=backup.db bs=1 seek=$(($(wc -c < backup.db) - 7))',
    ),
    'a failed copy to n3': withDamagedBackup([3], ': > backup.db'),
    'another backup on n3': {
      ...withDamagedBackup([3], `${etcdctl(1, 'put /config/db db2.internal')} && ${etcdctl(1, 'snapshot save backup.db')}`),
      starts: THREE_MEMBERS,
    },
    'a backup without the keys': {
      async cause(machines) {
        const check = await deleteKeys(machines);
        await saveBackup(machines, THREE_MEMBERS, 'backup.db');
        return check;
      },
      starts: THREE_MEMBERS,
    },
    // The old cluster answers the last step.
    'a failed kill, with a key written again': {
      async cause(machines, steps) {
        const check = await restoreBackup.cause?.(machines, steps);
        await machines.run(etcdctl(1, 'put /config/db other'));
        return check;
      },
      fails: KILL,
      starts: [],
    },
    'a failed kill on n3': { ...restoreBackup, fails: KILL, failsOn: 3, starts: [1, 2] },
    'a failed mv': { ...restoreBackup, fails: MOVE, starts: [] },
    'skipping n3': { ...restoreBackup, skipsHost: 3, starts: [1, 2] },
  },
};

/** Runs the commands of each drill's "On a real cluster" on a real etcd, and checks that they leave one intact cluster. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DRILLS, loadDrill } from '../../../src/lessons/index.ts';
import { freePorts } from '../freePorts.ts';
import { bootstrapCommand, etcdctl, INCIDENTS, THREE_MEMBERS } from './incidents.ts';
import { Machines, PORT_COUNT } from './machines.ts';

/** Without the membership flags, each member becomes a healthy cluster of its own. */
const RESTORE_WITHOUT_MEMBERSHIP = THREE_MEMBERS.map(
  (member) => `etcdutl snapshot restore backup.db --data-dir=n${member}.etcd --bump-revision=1000 --mark-compacted`,
).join('\n');

/** @param folder has etcd, etcdctl and etcdutl @param report gets a line `ok …` or `FAIL …` for each case */
export async function runDrills(folder: string, report: (line: string) => void): Promise<void> {
  const record = (name: string, result: Promise<void>) =>
    result.then(
      () => report(`ok   ${name}\n`),
      (error: Error) => report(`FAIL ${name}: ${error.message}\n`),
    );
  for (const { id } of DRILLS) await record(`the runbook of ${id}`, repair(folder, id, await commandsOf(id)));
  const wrong = (await commandsOf('restoreBackup')).map((step) =>
    step.includes('snapshot restore') ? RESTORE_WITHOUT_MEMBERSHIP : step,
  );
  await record(
    'a restore without the membership flags fails the check, with three leaders',
    assert.rejects(repair(folder, 'restoreBackup', wrong), /not one cluster: .*"leaders":3/),
  );
}

async function commandsOf(id: string): Promise<readonly string[]> {
  const { runbook } = (await loadDrill(id)).challenge;
  assert(runbook !== undefined, `${id} has no runbook`);
  return runbook.steps.flatMap(({ commands }) => commands ?? []);
}

async function repair(programs: string, id: string, steps: readonly string[]): Promise<void> {
  const { before = THREE_MEMBERS, after = THREE_MEMBERS, flags, cause, check } = INCIDENTS[id] ?? assert.fail('no incident');
  const folder = mkdtempSync(join(programs, `${id}-`));
  const machines = new Machines(programs, folder, await freePorts(PORT_COUNT));
  try {
    await bootstrap(machines, before, flags);
    await cause?.(machines);
    for (const commands of steps) await machines.run(commands);
    await checkOneCluster(machines, after);
    await check?.(machines);
  } finally {
    await machines.crash();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function bootstrap(machines: Machines, members: readonly number[], flags: string | undefined): Promise<void> {
  for (const member of members) await machines.run(bootstrapCommand(member, members, flags));
  const all = `etcdctl --endpoints=${members.map((member) => `n${member}:2379`).join(',')}`;
  // etcd refuses membership changes until its peers have been connected for 5 s.
  await machines.run(`until ${all} endpoint health; do sleep 1; done; sleep 6`);
  for (const [, id = '', member] of (await machines.run(`${all} member list`)).matchAll(/^(\w+), started, n(\d)/gm))
    machines.ids.set(`N${member}_ID`, id);
  await machines.run(`${all} move-leader N1_ID\n${etcdctl(1, 'put /config/db db1.internal')}`);
}

/** Asks each member separately. Clusters that were restored with the same default flags even share their cluster id. */
async function checkOneCluster(machines: Machines, members: readonly number[]): Promise<void> {
  const ask = (command: string) => Promise.all(members.map((member) => machines.run(etcdctl(member, command))));
  const distinct = (outputs: readonly string[], name: string) => new Set(outputs.map((output) => fieldOf(output, name))).size;
  // A linearizable read also waits until the member has applied every write.
  const values = await ask('get /config/db --print-value-only');
  const statuses = await ask('endpoint status -w fields');
  const found = {
    clusterIds: distinct(statuses, 'ClusterID'),
    leaders: statuses.filter((status) => fieldOf(status, 'Leader') === fieldOf(status, 'MemberID')).length,
    hashes: distinct(await ask('endpoint hashkv -w fields'), 'Hash'),
    // A learner or an unstarted member keeps its whole line, and so differs from a name.
    memberLists: (await ask('member list')).map((list) =>
      list
        .replace(/^\w+, started, (\w+),.*, false$/gm, '$1')
        .trim()
        .split('\n')
        .sort(),
    ),
    values,
  };
  const names = members.map((member) => `n${member}`);
  const expected = {
    clusterIds: 1,
    leaders: 1,
    hashes: 1,
    memberLists: names.map(() => names),
    values: names.map(() => 'db1.internal\n'),
  };
  assert.deepEqual(found, expected, `not one cluster: ${JSON.stringify(found)}`);
}

/** Reads `-w fields`, because the 64-bit ids of `-w json` do not fit a number. */
function fieldOf(output: string, name: string): string {
  return new RegExp(`^"${name}" : (.+)$`, 'm').exec(output)?.[1] ?? assert.fail(`no ${name} in ${output}`);
}

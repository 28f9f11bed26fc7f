/** Runs the commands of each drill's "On a real cluster" on a real etcd, and checks that they leave one intact cluster. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DRILLS, loadDrill } from '../../../src/lessons/index.ts';
import { freePorts } from '../freePorts.ts';
import { checkOneCluster, enableAuth, etcdctl, startCluster, THREE_MEMBERS } from './cluster.ts';
import { INCIDENTS, type Incident, VARIANTS } from './incidents.ts';
import { Machines, PORT_COUNT } from './machines.ts';
import { followRunbook } from './operator.ts';

/** Without these, each member becomes a healthy cluster of its own. */
const MEMBERSHIP_FLAGS = /--(?:name|initial-cluster|initial-advertise-peer-urls) \S+/g;

/** @param folder has etcd, etcdctl and etcdutl @param report gets a line `ok …` or `FAIL …` for each case */
export async function runDrills(folder: string, report: (line: string) => void): Promise<void> {
  const record = (name: string, result: Promise<void>) =>
    result.then(
      () => report(`ok   ${name}\n`),
      (error: Error) => report(`FAIL ${name}: ${error.message}\n`),
    );
  for (const { id } of DRILLS) {
    const incident = incidentOf(id);
    const cases = { 'on a new cluster': incident, 'with password auth': { ...incident, hasAuth: true }, ...VARIANTS[id] };
    for (const [name, each] of Object.entries(cases))
      await record(`the runbook of ${id}, ${name}`, repair(folder, each, await commandsOf(id)));
  }
  const wrong = (await commandsOf('restoreBackup')).map((step) =>
    step.includes('snapshot restore') ? step.replace(MEMBERSHIP_FLAGS, '') : step,
  );
  await record(
    'a restore without the membership flags fails the check, with three leaders',
    assert.rejects(repair(folder, incidentOf('restoreBackup'), wrong), /not one cluster: .*"leaders":3/),
  );
}

function incidentOf(id: string): Incident {
  return INCIDENTS[id] ?? assert.fail(`${id} has no incident`);
}

async function commandsOf(id: string): Promise<readonly string[]> {
  const { runbook } = (await loadDrill(id)).challenge;
  assert(runbook !== undefined, `${id} has no runbook`);
  return runbook.steps.flatMap(({ commands }) => commands ?? []);
}

async function repair(programs: string, incident: Incident, steps: readonly string[]): Promise<void> {
  const { before = THREE_MEMBERS, after = THREE_MEMBERS, flags, hasAuth, cause } = incident;
  const folder = mkdtempSync(join(programs, 'drill-'));
  const machines = new Machines(programs, folder, await freePorts(PORT_COUNT));
  try {
    await startCluster(machines, before, flags);
    await machines.run(etcdctl(1, 'put /config/db db1.internal'));
    if (hasAuth) await enableAuth(machines);
    const check = await cause?.(machines, steps);
    await followRunbook(machines, steps, incident);
    machines.hangUp();
    await checkOneCluster(machines, after);
    await check?.();
  } finally {
    await machines.crash();
    rmSync(folder, { recursive: true, force: true });
  }
}

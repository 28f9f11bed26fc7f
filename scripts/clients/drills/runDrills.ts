/** Runs the commands of each drill's "On a real cluster" on a real etcd, and checks that they leave one intact cluster or fail. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DRILLS, loadDrill } from '../../../src/lessons/index.ts';
import { freePorts } from '../freePorts.ts';
import { checkOneCluster, enableAuth, etcdctl, startCluster, THREE_MEMBERS } from './cluster.ts';
import { type Check, FAILED_REPAIRS, type FailedRepair, INCIDENTS, type Incident, VARIANTS } from './incidents.ts';
import { Machines, PORT_COUNT } from './machines.ts';
import { followBlindly, followRunbook } from './operator.ts';

/** Without these, each member becomes a healthy cluster of its own. */
const MEMBERSHIP_FLAGS = /--(?:name|initial-cluster|initial-advertise-peer-urls) \S+/g;

/** The cases mostly wait. */
const CONCURRENCY = 3;

interface Case {
  readonly name: string;
  readonly run: (machines: Machines) => Promise<void>;
}

/**
 * @param programs the folder of etcd, etcdctl and etcdutl
 * @param report gets a line `ok …` or `FAIL …` for each case
 * @param only selects cases by name
 */
export async function runDrills(programs: string, report: (line: string) => void, only = ''): Promise<void> {
  const all = [...(await Promise.all(DRILLS.map(({ id }) => casesOf(id)))).flat(), await withoutMembershipFlags()];
  const cases = all.filter(({ name }) => new RegExp(only).test(name));
  if (cases.length === 0) report(`FAIL no case matches ${only}\n`);
  const firstPort = await freePorts(CONCURRENCY * PORT_COUNT);
  await Promise.all(
    Array.from({ length: CONCURRENCY }, async (_, worker) => {
      for (let next = cases.shift(); next !== undefined; next = cases.shift()) {
        const folder = mkdtempSync(join(programs, 'drill-'));
        const machines = new Machines(programs, folder, firstPort + worker * PORT_COUNT);
        const error = await next.run(machines).catch((thrown: Error) => thrown);
        await machines.crash();
        rmSync(folder, { recursive: true, force: true });
        report(error ? `FAIL ${next.name}: ${error.message}\n` : `ok   ${next.name}\n`);
      }
    }),
  );
}

async function casesOf(id: string): Promise<readonly Case[]> {
  const incident = incidentOf(id);
  const steps = await commandsOf(id);
  const repairs = { 'on a new cluster': incident, 'with password auth': { ...incident, hasAuth: true }, ...VARIANTS[id] };
  return [
    ...Object.entries(repairs).map(
      ([name, each]): Case => ({
        name: `the runbook of ${id}, ${name}`,
        run: (machines) => repair(machines, each, steps),
      }),
    ),
    ...Object.entries(FAILED_REPAIRS[id] ?? {}).map(
      ([name, each]): Case => ({
        name: `the runbook of ${id} fails after ${name}`,
        run: (machines) => failToRepair(machines, each, steps),
      }),
    ),
  ];
}

async function withoutMembershipFlags(): Promise<Case> {
  const steps = (await commandsOf('restoreBackup')).map((step) =>
    step.replace(/snapshot restore [^&]+/g, (restore) => restore.replace(MEMBERSHIP_FLAGS, '')),
  );
  const incident = { ...incidentOf('restoreBackup'), expects: { block: /runbook-probe/, error: /^FAILED/ } };
  return {
    name: 'a restore without the membership flags fails the runbook and the check, with three leaders',
    run: (machines) => assert.rejects(repair(machines, incident, steps), /not one cluster: .*"leaders":3/),
  };
}

function incidentOf(id: string): Incident {
  return INCIDENTS[id] ?? assert.fail(`${id} has no incident`);
}

async function commandsOf(id: string): Promise<readonly string[]> {
  const { runbook } = (await loadDrill(id)).challenge;
  assert(runbook !== undefined, `${id} has no runbook`);
  return runbook.steps.flatMap(({ commands }) => commands ?? []);
}

async function repair(machines: Machines, incident: Incident, steps: readonly string[]): Promise<void> {
  const check = await causeIncident(machines, incident, steps);
  await followRunbook(machines, steps, incident);
  machines.hangUp();
  await checkOneCluster(machines, incident.after ?? THREE_MEMBERS);
  await check?.();
}

async function failToRepair(machines: Machines, failure: FailedRepair, steps: readonly string[]): Promise<void> {
  await causeIncident(machines, failure, steps);
  const earlier = machines.starts().length;
  const { hasFailed, stdout } = await followBlindly(machines, steps, failure);
  const found = { starts: machines.starts().slice(earlier), hasFailed, printsOk: /^OK$/m.test(stdout) };
  assert.deepEqual(found, { starts: failure.starts, hasFailed: true, printsOk: false }, JSON.stringify(found));
}

async function causeIncident(machines: Machines, incident: Incident, steps: readonly string[]): Promise<Check | undefined> {
  const { before = THREE_MEMBERS, flags, hasAuth, cause } = incident;
  await startCluster(machines, before, flags);
  await machines.run(etcdctl(1, 'put /config/db db1.internal'));
  if (hasAuth) await enableAuth(machines);
  return cause?.(machines, steps);
}

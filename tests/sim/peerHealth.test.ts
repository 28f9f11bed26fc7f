/**
 * Server logs and metrics tell a dead process, a dead network and a pause apart as in `tests/recorded/peers`.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatHex } from '../../src/base/index.ts';
import { controlContextOf } from '../../src/runs/faults/controlContext.ts';
import { applySettings, faultsOfLine, parseFaultLine } from '../../src/runs/index.ts';
import { hostLines } from '../../src/sim/host/index.ts';
import { actInline, freshScenario, SECOND, traceDigest } from '../../src/sim/index.ts';
import { openTerminal, outputOf, pass, type Terminal } from '../console/terminal.ts';
import { summarizeLine, summarizeMetrics } from '../recorded/peers/summarize.mjs';

type Log = readonly (readonly [seconds: number, text: string])[];

interface Observations {
  /** By look and member; null if the member did not respond. */
  readonly looks: readonly (readonly ({ readonly metrics: readonly string[] } | null)[])[];
  readonly responses: readonly (readonly [step: string, response: string])[];
  readonly logs: readonly Log[];
}

const read = (name: string) => JSON.parse(readFileSync(new URL(`../recorded/peers/${name}`, import.meta.url), 'utf8'));
const CASES: Readonly<Record<string, readonly string[]>> = read('cases.json');
const RECORDED: Readonly<Record<string, Observations & { readonly times: readonly number[] }>> = read('recorded.json');
const MEMBERS = [1, 2, 3];

/** Responses that differ from etcd's, as docs/compatibility.md lists them. */
const OUR_RESPONSES: Readonly<Record<string, string>> = {
  'cut: add at n1': 'Error: etcdserver: unhealthy cluster',
  'stalled leader: keep-alive at n1': 'OK',
};

/** Three members, of which n1 has led for 8 s. */
function openCluster(): Terminal {
  const terminal = openTerminal(3, { boot: 'etcd', electionTimeouts: { 1: [10], 2: [15], 3: [19] } });
  pass(terminal, 5);
  return terminal;
}

function inject({ driver: { run } }: Terminal, text: string): void {
  const line = parseFaultLine(text);
  const faults = line?.ok === true ? faultsOfLine(line.value, controlContextOf(run)) : line;
  if (faults?.ok !== true) throw new Error(`not a fault: ${text}`);
  for (const fault of faults.value) actInline(run, fault);
}

/** Takes each step at the time at which it was recorded. */
function play(steps: readonly string[], times: readonly number[]): Observations {
  const terminal = openCluster();
  const { kernel, hosts } = terminal.driver.run;
  const begin = kernel.now;
  const names = new Map(kernel.members.map(({ id, ordinal }) => [formatHex(id), `n${ordinal}`]));
  const looks: Observations['looks'][number][] = [];
  const responses: [string, string][] = [];
  const observe = (n: number) => {
    const { out, exit } = terminal.type(`curl -s n${n}:2379/metrics`, 0.1);
    return exit === 0 ? { metrics: summarizeMetrics(out, names) } : null;
  };
  const respond = (step: string, n: number, command: string) => {
    const text = outputOf(terminal, `etcdctl --endpoints=n${n}:2379 ${command}`);
    responses.push([`${step} at n${n}`, text.startsWith('Error') ? text : 'OK']);
  };
  const logs = MEMBERS.map((): Log[number][] => []);
  let collectedUntil = begin;
  function collectLines(): void {
    for (const [n, host] of hosts) {
      for (const { time, line } of hostLines(host, collectedUntil, kernel.now)) {
        const text = 'fields' in line ? summarizeLine(line.message, Object.fromEntries(line.fields), names) : undefined;
        if (text !== undefined) logs[n - 1]?.push([(time - begin) / SECOND, text]);
      }
    }
    collectedUntil = kernel.now;
  }
  let lease = '';
  for (const [i, step] of [...steps, 'look'].entries()) {
    const until = Math.max(kernel.now + 1, begin + Math.round((times[i] ?? 0) * SECOND));
    // A member retains only its latest lines.
    while (kernel.now < until) {
      terminal.driver.advanceTo(Math.min(until, kernel.now + 100 * SECOND));
      collectLines();
    }
    if (step === 'look') looks.push(MEMBERS.map(observe));
    else if (step === 'add') respond(step, 1, 'member add n4 --learner --peer-urls=http://n4:2380');
    else if (step === 'put') respond(step, 1, 'put a 1');
    else if (step === 'grant') lease = outputOf(terminal, 'etcdctl lease grant 600').split(' ')[1] ?? '';
    else if (step === 'keep-alive') for (const n of [1, 2]) respond(step, n, `lease keep-alive --once ${lease}`);
    else if (!step.startsWith('wait')) inject(terminal, step);
  }
  return { looks, responses, logs };
}

/** The times of each line before `end`, without the lines that depend on a race or concern the added member. */
function timesByLine(log: Log, end: number): Map<string, number[]> {
  const times = new Map<string, number[]>();
  for (const [time, line] of log) {
    if (time >= end || /^n4|ROUND_TRIPPER_\w+$|with remote peer$/.test(line)) continue;
    const text = line.replace('MsgApp v2', 'Message').replace(/:\d{5}\b/, '');
    times.set(text, [...(times.get(text) ?? []), time]);
  }
  return times;
}

const medianGap = (times: readonly number[]) =>
  times
    .slice(1)
    .map((time, i) => time - (times[i] ?? 0))
    .sort((a, b) => a - b)[Math.floor(times.length / 2) - 1] ?? 0;

/** Expects the same lines, which begin at the same time and repeat at the same interval, given the phase of etcd's timers. */
function expectSameLog(ours: Log, real: Log, end: number): void {
  const found = timesByLine(ours, end);
  const expected = timesByLine(real, end);
  for (const line of new Set([...found.keys(), ...expected.keys()])) {
    const ourTimes = found.get(line) ?? [];
    const times = expected.get(line) ?? [];
    // The prober reports every 30 s while all is well, and the leader asks for versions every 4 s.
    const tolerance = line.includes('prober') ? 30 : 5;
    expect.soft(Math.abs((ourTimes[0] ?? end) - (times[0] ?? end)), `first ${line}`).toBeLessThan(tolerance);
    if (times.length > 3) expect.soft(medianGap(ourTimes), `period of ${line}`).toBeCloseTo(medianGap(times), 0);
  }
}

test.each(Object.keys(CASES).filter((name) => name !== 'no catch-up entries'))('%s', (name) => {
  const steps = CASES[name] ?? [];
  const real = RECORDED[name];
  if (real === undefined) throw new Error('the case has not been recorded');
  const ours = play(steps, real.times);
  // After a heal, etcd's streams wait for TCP's next retransmission, and may break once more.
  const healedAt = real.times[steps.indexOf('heal all')];
  const end = healedAt ?? real.times.at(-1) ?? 0;
  for (const [i, log] of real.logs.entries()) if (real.looks.at(-1)?.[i] !== null) expectSameLog(ours.logs[i] ?? [], log, end);

  const samplesOf = ({ looks }: Observations) =>
    looks.map((look, at) =>
      look
        // In etcd, a member that has never had a leader serves no metrics.
        .flatMap((member, i) =>
          real.looks[at]?.[i]?.metrics.length === 0 ? [] : (member?.metrics ?? []).map((line) => [i, line] as const),
        )
        .filter(([, line]) => healedAt === undefined || at < looks.length - 1 || !line.includes('disconnected'))
        // Either follower may succeed n1.
        .map(([i, line]) => `${i > 0 && line.includes('is_leader') ? 'n2 or n3' : `n${i + 1}`} ${line}`)
        .sort(),
    );
  expect.soft(samplesOf(ours)).toEqual(samplesOf(real));
  expect(ours.responses).toEqual(real.responses.map(([step, text]) => [step, OUR_RESPONSES[`${name}: ${step}`] ?? text]));
});

test('0 catch-up entries mean the default, as in etcd', () => {
  const [, logged] = RECORDED['no catch-up entries']?.logs[2]?.find(([, text]) => text.includes('catch-up')) ?? [];
  const applied = applySettings({ ...freshScenario(3, 1), catchUpEntries: 7 }, { 'snapshot-catchup-entries': '0' });
  expect(`updating snapshot catch-up entries to default: ${applied.ok && applied.value.catchUpEntries}`).toBe(logged);
});

test('a run that reads the metrics during a cut keeps the trace digest that it has in release 4eb0599c', () => {
  const terminal = openCluster();
  for (const fault of ['isolate 3', 'pause 2', 'resume 2', 'stop 3', 'heal all', 'start 3']) {
    inject(terminal, fault);
    pass(terminal, 40);
    expect(terminal.type('curl -s n1:2379/metrics').exit).toBe(0);
  }
  expect(traceDigest(terminal.driver.run.kernel.hash)).toBe('d32c71ddffeb3853');
});

/** A scenario's unsafe switches in files, links and lessons. */
import { expect, it } from 'vitest';
import { readSource } from '../../src/compiler/readLessonFile.ts';
import { decodeRunLink, encodeRunLink, type Json, readRun, writeRun } from '../../src/runs/index.ts';
import { conflictingSwitches, switchesOf, UNSAFE_SWITCHES, type UnsafeSwitch, withSwitches } from '../../src/sim/index.ts';
import { ETCD_RULES, rulesOf } from '../../src/sim/unsafe/brokenRules.ts';

const read = (version: number, unsafe: Json) => readRun({ format: `etcdscope run ${version}`, scenario: { unsafe } });

function runWith(unsafe: Json) {
  const result = read(2, unsafe);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value.run;
}

it('sorts the names, and keeps no-check-quorum as the setting', () => {
  const run = runWith(['local-read', 'no-check-quorum', 'no-fsync', 'local-read']);
  expect(switchesOf(run.scenario)).toEqual(['no-fsync', 'local-read', 'no-check-quorum']);
  expect(writeRun(run)).toEqual({
    format: 'etcdscope run 2',
    scenario: { checkQuorum: false, unsafe: ['no-fsync', 'local-read'] },
  });
  const link = encodeRunLink(run);
  expect(link.ok && [link.value[0], decodeRunLink(link.value)]).toMatchObject(['2', { value: { run } }]);
});

it('treats an empty list as none', () => {
  expect(writeRun(runWith([]))).toEqual({ format: 'etcdscope run 1' });
});

it('refuses an unknown switch, and any switch in version 1', () => {
  expect(read(2, ['no-such-switch'])).toMatchObject({ ok: false, error: { problem: { code: 'word' } } });
  expect(read(1, ['no-fsync'])).toMatchObject({ ok: false, error: { problem: { code: 'version', version: 2 } } });
});

it('refuses two switches for one rule in a file, a link and a lesson', () => {
  const switches = ['longest-log-wins', 'last-term-only'] as const;
  const refusal = { ok: false, error: { problem: { code: 'conflict', switches } } };
  expect(read(2, ['last-term-only', 'keep-vote', 'longest-log-wins'])).toMatchObject(refusal);
  const run = runWith(['last-term-only', 'keep-vote', 'last-term-only']);
  const link = encodeRunLink({ ...run, scenario: withSwitches(run.scenario, switches) });
  expect(link.ok && decodeRunLink(link.value)).toMatchObject(refusal);
  expect(() => readSource(`title: T\nscenario: {unsafe: [${switches.join()}]}\nsteps: [do: wait 1s]`, 'a.yaml')).toThrow(
    /a\.yaml:2.*longest-log-wins and last-term-only replace the same rule/,
  );
});

function rulesReplacedBy(name: UnsafeSwitch): readonly string[] {
  const rules = rulesOf(name === 'no-check-quorum' ? [] : [name]);
  return (['raft', 'server'] as const).flatMap((layer) => {
    const original = new Map(Object.entries(ETCD_RULES[layer]));
    const { lab, ...own } = rules[layer];
    const replaced = Object.entries(own).flatMap(([key, rule]) => (rule === original.get(key) ? [] : key));
    // `blocksCommit` overrides the answer of `mayCommit`.
    const hooks = Object.keys(lab).map((key) => (key === 'blocksCommit' ? 'mayCommit' : key));
    return [...replaced, ...hooks].map((key) => `${layer}.${key}`);
  });
}

it('reports a conflict for exactly the pairs that replace the same rule', () => {
  const pairs = UNSAFE_SWITCHES.flatMap((first, i) => UNSAFE_SWITCHES.slice(i + 1).map((second) => [first, second] as const));
  const overlapping = pairs.filter(([first, second]) =>
    rulesReplacedBy(first).some((rule) => rulesReplacedBy(second).includes(rule)),
  );
  expect(pairs.filter((pair) => conflictingSwitches(pair) !== undefined)).toEqual(overlapping);
});

/** Which passwords an export replaces, and that the run then has the same results. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assert, utf8Encode } from '../../src/base/index.ts';
import { captureState, encodeSnapshotFile } from '../../src/engine/server/index.ts';
import { readRunFile, replaceHiddenPasswords, type SavedRun, writeRunFile } from '../../src/runs/index.ts';
import { advanceInline, createInlineRun, SECOND } from '../../src/sim/index.ts';
import { scaled } from '../scale.ts';
import { play } from './play.ts';

const add = (name: string, password: string) => ({ ask: { type: 'authUserAdd', name, password } });
const passwd = (name: string, password: string) => ({ ask: { type: 'authUserChangePassword', name, password } });
const logIn = (name: string, password: string) => ({ ask: { type: 'authenticate', name, password } });
const ENABLE_AUTH = [{ ask: { type: 'authUserGrantRole', user: 'root', role: 'root' } }, { ask: { type: 'authEnable' } }];

/** One member, and an action every 100 ms from the third second on. */
function runOf(actions: readonly object[], history: readonly string[] = []): SavedRun {
  const journal = actions.map((action, i) => ({ at: (30 + i) / 10, ...action }));
  const json = { format: 'etcdscope run 5', scenario: { members: 1 }, journal, end: 6 };
  const read = readRunFile(utf8Encode(JSON.stringify(json)));
  assert(read.ok, JSON.stringify(read));
  return { ...read.value.run, consoles: { tabs: [{ client: 1, member: 1, history, lines: [] }], front: 0 } };
}

const passwordsOf = (run: SavedRun) =>
  [...writeRunFile({ ...run, challenge: undefined }).matchAll(/"password": "(.*?)"/g)].map(([, text]) => text);
const exported = (run: SavedRun) => replaceHiddenPasswords(run).run;

function snapshotOf({ scenario, journal, end }: SavedRun): string {
  const cluster = createInlineRun(scenario, { journal });
  advanceInline(cluster, end);
  return encodeSnapshotFile(captureState((cluster.hosts.get(1) ?? expect.unreachable()).member));
}

test('equal passwords get equal stand-ins, in requests and in the credentials of a call', () => {
  const get = { get: 'a', login: { name: 'bob', password: '密码' } };
  const { run, standIns } = replaceHiddenPasswords(runOf([add('root', 'one'), add('bob', 'one'), passwd('bob', '密码'), get]));
  expect(passwordsOf(run)).toEqual(['stand-in-1', 'stand-in-1', 'stand-in-2', 'stand-in-2']);
  expect(standIns.map(({ user, standIn }) => `${user}:${standIn}`)).toEqual([
    'root:stand-in-1',
    'bob:stand-in-1',
    'bob:stand-in-2',
  ]);
  expect(replaceHiddenPasswords(run)).toEqual({ run, standIns, exposedUsers: [] });
});

test('every login has the same outcome', { tags: 'long' }, async () => {
  const name = fc.constantFrom('root', 'bob');
  const password = fc.constantFrom('one', 'two', 'shown', '', 'stand-in-1', 'stand-in-2', 'x'.repeat(73));
  const steps = (verb: typeof add) =>
    fc.array(
      fc.tuple(name, password).map((args) => verb(...args)),
      { minLength: 2, maxLength: 5 },
    );
  await fc.assert(
    fc.property(steps(add), steps(passwd), steps(logIn), (added, changed, logins) => {
      const run = runOf([...added, ...changed, add('root', 'one'), ...ENABLE_AUTH, ...logins], ['get a --user bob:shown']);
      expect(passwordsOf(exported(run)).join()).not.toMatch(/one|two|xx/);
      expect(play(exported(run), run.end).result).toBe(play(run, run.end).result);
    }),
    { numRuns: scaled(8) },
  );
});

test.each([
  ['user add bob:s3cret', 's3cret'],
  ['get a --user=bob:s3cret; echo done', 's3cret'],
  ['get a --user bob --password s3cret', 's3cret'],
  ['user add bob --new-user-password="two words"', 'two words'],
  ["user add 'bob:it'\\''s 密码'", "it's 密码"],
  ['export ETCDCTL_USER=bob:s3cret', 's3cret'],
  ['PW=s3cret', 's3cret'],
  ['echo -n s3cret | etcdctl user add bob --interactive=false', 's3cret'],
  ["printf 's3cret\\ns3cret\\n' | etcdctl user add bob", 's3cret'],
  ['etcdctl user add bob --interactive=false <<EOF\ns3cret\nEOF', 's3cret'],
  ['curl n1:2379/v3/auth/user/add -d \'{"name": "bob", "password": "s3cret"}\'', 's3cret'],
])('keeps the password of %j', (line, password) => {
  const run = runOf([add('bob', password)], [line]);
  expect(replaceHiddenPasswords(run)).toEqual({ run, standIns: [], exposedUsers: [] });
});

test.each([
  ['user add root', 'root'],
  ['user add root', 'user'],
  ['put a 123', '123'],
  ['get a --limit=1', '1'],
  ['user add bob:s3cret', 's3c'],
  ['user add bob:s3cret', 'cret'],
])('replaces a password that is only a part of %j: %s', (line, password) => {
  expect(passwordsOf(exported(runOf([add('root', password)], [line])))).toEqual(['stand-in-1']);
});

test('keeps the passwords of a challenge’s start', () => {
  const run = runOf([add('root', 'known'), logIn('root', 'known'), add('bob', 'own')]);
  const rules = { text: { en: '', zh: '' }, goal: 'true', allowed: [], limit: SECOND, hints: [], missed: [] };
  const result = replaceHiddenPasswords({ ...run, challenge: { ...rules, at: 3_050_000, setup: run.journal.slice(0, 1) } });
  expect(passwordsOf(result.run)).toEqual(['known', 'known', 'stand-in-2']);
  expect(result.exposedUsers).toEqual(['root']);
});

test.each(['scenario', 'journal'])('keeps what a snapshot in the %s knows, and makes no wrong password right', (where) => {
  const snapshot = snapshotOf(runOf([add('root', 'known'), add('bob', 'stand-in-2'), ...ENABLE_AUTH]));
  const logins = runOf([logIn('root', 'known'), logIn('bob', 'wrong')]);
  const restore = [
    { type: 'crash', member: 1 },
    { type: 'wipe', member: 1 },
    { type: 'restore', size: 1, bumpRevision: 0, snapshot },
  ] as const;
  const journal = [...restore.map((action) => ({ at: 1, action })), ...logins.journal].map((entry, order) => ({ ...entry, order }));
  const run = where === 'journal' ? { ...logins, journal } : { ...logins, scenario: { ...logins.scenario, snapshot } };
  const result = replaceHiddenPasswords(run);
  expect(passwordsOf(result.run)).toEqual(['known', 'stand-in-3']);
  expect(result.exposedUsers).toEqual(['root']);
  expect(play(result.run, run.end).result).toBe(play(run, run.end).result);
});

test('keeps only the digests that still match', () => {
  const run = runOf([add('root', 'one'), { ask: { type: 'snapshot' } }]);
  const digestsOf = (each: SavedRun) => [3_100_000, run.end].map((at) => ({ at, digest: play(each, at).result }));
  const replaced = exported({ ...run, digests: digestsOf(run) });
  expect(digestsOf(replaced)[1]).not.toEqual(digestsOf(run)[1]);
  expect(replaced.digests).toEqual(digestsOf(replaced).slice(0, 1));
});

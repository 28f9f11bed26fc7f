/**
 * The page names the real outcome of a handover, a campaign, a watch or a request, and the picture has the same subject.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatHint } from '../../../../src/i18n/index.ts';
import { explain, isKeyKnown, keyInQuestion, roleLabelOf } from '../../../../src/view/index.ts';
import { headlineText } from '../../../view/headlineText.ts';
import { openCluster } from './typedCluster.ts';

test.each([
  { fault: 'cut 3-2', next: '', isTimedOut: true },
  { fault: 'cut 3-2', next: 'fault stop 3', isTimedOut: false },
  { fault: 'cut 2-1,4,5', next: '', isTimedOut: false },
])('a handover has an end after $fault $next', async ({ fault, next, isTimedOut }) => {
  const { enter, idOf, latest } = openCluster(5);
  await enter('member list');
  await enter(`fault ${fault}`);
  await enter(`move-leader ${idOf('n2')}`, 0.2, 3);
  await enter(next, 3);
  expect(latest().filter((fact) => fact.type === 'transferFailed')).toMatchObject([{ from: 'n3', to: 'n2', isTimedOut }]);
});

test('a staged campaign has a reason at any time between two heartbeats', async () => {
  const { enter, largeLine } = openCluster(3);
  const causes = new Set<unknown>();
  for (let i = 0; i < 10; i++) {
    await enter('fault timeout 1', 0.21);
    const fact = largeLine();
    causes.add(fact.type === 'notElected' && fact.cause);
  }
  expect(causes).toContain('leaderContact');
  expect(causes).not.toContain(undefined);
});

test.each([
  { before: 'put a 1', during: ['put a 2'], fact: { type: 'watchReplayed', count: 2, older: 1 } },
  { before: 'put a 1', during: [], fact: { type: 'watchReplayed', count: 1, older: 1 } },
  { before: 'put b 1', during: ['put a 2'], fact: { type: 'watchEvents', count: 1, isLate: true } },
])('a watch that follows $before, and resumes after $during', async ({ before, during, fact }) => {
  const { enter, largeLine } = openCluster(3);
  await enter(before);
  await enter('watch a');
  for (const line of ['fault stop 1', ...during]) await enter(line, 0.5, 2);
  await enter('fault start 1', 4, 2);
  expect(largeLine()).toMatchObject(fact);
});

test('followers with stalled disks are not said to ignore a candidate', async () => {
  const { run, enter } = openCluster(3);
  for (const member of [1, 2]) await enter(`fault disk ${member} stall`);
  await enter('put a 1', 6, 3);
  const frame = run.frame();
  expect(frame.members.map((member) => roleLabelOf(frame, member)?.type)).toEqual([undefined, undefined, 'preCandidate']);
});

test('the members show the key of a lost write, and the hint says that its member has rejoined', async () => {
  const { run, enter, largeLine, consoles } = openCluster(3);
  const key = () => keyInQuestion(run.frame(), false);
  await enter('put pet cat', 0.01);
  expect(isKeyKnown(run.frame(), 'pet')).toBe(true);
  await enter('', 0.2, 2);
  await enter('fault isolate 3');
  await enter('put color x', 3, 3);
  expect(key()).toBe('color');
  await enter('put pet dog');
  await enter('endpoint health');
  expect(key()).toBe('pet');
  await enter('fault heal', 2);
  expect([largeLine().type, key()]).toEqual(['writeDiscarded', 'color']);
  const hints = consoles
    .getState()
    .tabs[2]?.session.lines.flatMap((line) => (line.kind === 'hint' ? formatHint(ENGLISH, line.hint) : []));
  expect(hints?.join()).toContain(ENGLISH.diagnoses.rejoined('n3'));
});

test.each([
  ['get k9 k1', 'The range was empty'],
  ['get k1 k1', 'The range was empty'],
  ['del k9 k1 --range', 'The range was empty'],
  ['get k9 --from-key', 'no key in that range'],
])('%s: %s', async (line, sentence) => {
  const { run, enter } = openCluster(3);
  await enter(line);
  expect(headlineText(explain(run.frame()))).toContain(sentence);
});

test.each([
  [[], 'With no compare'],
  [['value("a") = "2"', 'version("a") = "2"'], 'value("a") = "2" and version("a") = "2" were true'],
  [['create("b") = "0"'], 'create("b") = "0" was true'],
  [['create("a") = "2"', 'mod("a") > "2"', 'value("long") != "x"', 'version("a") < "3"'], 'mod("a") > "2" and 2 more were true'],
  [['value("a") = "2"', 'create("a") = "2"', 'mod("a") = "2"', 'version("a") = "1"'], 'mod("a") = "2" was false'],
  [['create("b") = "0"', 'value("b") != "1"'], 'value("b") != "1" was false'],
  [['value("long") = "x"', 'value("a") = "2"'], 'value("long") = "x" was false'],
  [['value("long") != "x"', 'value("long") = "y"'], 'A compare was false'],
])('a txn with the compares %j: %s', async (compares, sentence) => {
  const { run, enter } = openCluster(3);
  for (const line of ['put a 1', 'put a 2', `put long ${'x'.repeat(200)}`]) await enter(line);
  for (const line of ['txn', ...compares, '', '', 'put a 3', '']) await enter(line, 0.1);
  expect(headlineText(explain(run.frame()))).toContain(sentence);
});

test('after a txn that has changed nothing, the members show its key', async () => {
  const { run, enter } = openCluster(3);
  for (const line of ['put a 1', 'put b 1']) await enter(line);
  for (const line of ['txn', 'value("a") = "2"', '', 'put a 3', 'put c 3', '', 'get a', '']) await enter(line, 0.1);
  expect(keyInQuestion(run.frame(), false)).toBe('a');
});

test('a renewal names its lease’s key only while that key is attached', async () => {
  const { run, enter, grantedLease } = openCluster(3);
  await enter('lease grant 60');
  const lease = grantedLease();
  await enter(`put a 1 --lease=${lease}`);
  await enter(`lease keep-alive --once ${lease}`);
  expect(headlineText(explain(run.frame()))).toContain('The lease of a was renewed for 60 s.');
  await enter('put a 2');
  await enter(`lease keep-alive --once ${lease}`);
  expect(headlineText(explain(run.frame()))).toContain(`Lease ${lease} was renewed for 60 s.`);
});

/** The page says why a watch has narrowly missed a write, and the leftovers of an earlier demo stay out of the headline. */
import { expect, test } from 'vitest';
import { ENGLISH, formatHeadline } from '../../../../src/i18n/index.ts';
import { explain } from '../../../../src/view/index.ts';
import { openCluster, typesOf } from './typedCluster.ts';

const FAILING_TXN = 'txn\nversion("/a") = "9"\n\nput /a 1\n\nput other 1\n';

test.each([
  ['watch /a', 'put /a/b 1', '/a/b is not the watched key /a'],
  ['watch /a', 'put /A 1', '/A is not the watched key /a'],
  ['watch /a', 'put a 1', 'a is not the watched key /a'],
  ['watch /a/b', 'put /a 1', '/a is not the watched key /a/b'],
  ['watch /app/ --prefix', 'put /apps/x 1', '/apps/x does not begin with /app/'],
  ['watch /app/ --prefix', 'put /app 1', '/app does not begin with /app/'],
  ['watch a c', 'put c 1', 'its range ends before c'],
  ['watch /a --rev=50', 'put /a 1', 'it starts only at revision 50, not 2'],
  ['watch /a', 'del /a', 'no watched key changed'],
  ['watch /a', 'del / --prefix', 'no watched key changed'],
  ['watch /a', FAILING_TXN, 'no watched key changed'],
  ['watch /a', 'put /a 1', undefined],
  ['watch /a', 'put /b 1', undefined],
  ['watch /a', 'del /a/b', undefined],
  ['watch /a --prefix', 'put /b 1', undefined],
  ['watch / --prefix', 'put color 1', undefined],
  ['watch job', 'lock job', undefined],
  ['watch load', 'fault workload 25/s', undefined],
  ['watch /a', 'put x 1\nget x\nput /a/b 1', undefined],
])('after %s, %j: %s', async (watch, lines, reason) => {
  const { run, enter, latest } = openCluster(3);
  await enter(watch);
  for (const line of lines.split('\n')) await enter(line, 0.2, 2);
  expect(typesOf(latest()).includes('watchSkipped')).toBe(reason !== undefined);
  if (reason !== undefined)
    expect(formatHeadline(ENGLISH, explain(run.frame())).reason).toBe(`Client 1’s watch got no event: ${reason}.`);
});

test('a watch that filters out puts says so, but not during a challenge', async () => {
  const { run, enter, latest, smallLine } = openCluster(3);
  const flags = { startRevision: 0, prevKv: false, progressNotify: false, noPut: true, noDelete: false };
  const request = { type: 'watch', key: 'a', rangeEnd: '', ...flags } as const;
  run.act({
    type: 'call',
    client: 1,
    call: 900,
    endpoints: [1],
    request,
    timeout: undefined,
    requireLeader: false,
    text: 'watch a',
  });
  await enter('', 0.2, 2);
  await enter('put a 1', 0.2, 2);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'watchSkipped', reason: { is: 'filtered', event: 'PUT' } }));
  expect([smallLine().type, smallLine({ isWithheld: true }).type === 'condition']).toEqual(['condition', false]);
});

test.each([
  { lines: [], isHeadline: true },
  { lines: ['put a 1 --lease=LEASE', 'put a 2'], isHeadline: true },
  { lines: ['put a 1 --lease=LEASE', 'put b 1', 'get b'], isHeadline: true },
  { lines: ['put b 1', 'get b'], isHeadline: false },
])('the expiry of a lease after $lines is in the list; in the headline: $isHeadline', async ({ lines, isHeadline }) => {
  const { enter, largeLine, latest, grantedLease } = openCluster(3);
  await enter('lease grant 2');
  const lease = grantedLease();
  for (const line of lines) await enter(line.replace('LEASE', lease));
  await enter('', 3);
  expect(typesOf(latest())).toContain('leaseExpired');
  expect(largeLine().type === 'leaseExpired').toBe(isHeadline);
});

test('the lease of a released lock expires only in the list', async () => {
  const { enter, largeLine, latest, consoles } = openCluster(3);
  await enter('lock job --ttl=2', 0.5);
  consoles.getState().shell(1)?.interrupt();
  await enter('', 0.2, 2);
  await enter('put a 1', 4, 2);
  expect([largeLine().type, typesOf(latest()).at(-1)]).toEqual(['put', 'leaseExpired']);
});

test.each([
  { lines: ['put b 1'], isHeadline: true },
  { lines: ['put b 1', 'get b'], isHeadline: false },
])('a watch that resumes after $lines is in the list; in the headline: $isHeadline', async ({ lines, isHeadline }) => {
  const { enter, largeLine, latest } = openCluster(3);
  await enter('watch a');
  for (const line of [...lines, 'fault stop 1']) await enter(line, 0.5, 2);
  await enter('fault start 1', 4, 2);
  expect(typesOf(latest())).toContain('watchResumed');
  expect(largeLine().type === 'watchResumed').toBe(isHeadline);
});

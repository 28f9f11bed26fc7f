/**
 * Tests the facts that the exhibits show.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { hexEncode, utf8Encode } from '../../../../src/base/index.ts';
import { exampleGoProgram } from '../../../../src/console/index.ts';
import { majorityOf } from '../../../../src/figures/index.ts';
import { loadMessages } from '../../../../src/i18n/index.ts';
import { scenarioOf, sendAndWait, startRun } from '../../../../src/sim/exhibits/shortRun.ts';
import { MILLISECOND, simulateLostWrites, simulatePutAndGet, WRITE_PLAN, type WriteDurability } from '../../../../src/sim/index.ts';
import { groupOverlap, oppositeGroups } from '../../../../src/ui/learn/exhibits/groupOverlap.ts';
import { bookingOf, FREE_SEAT } from '../../../../src/ui/learn/exhibits/seatBooking.ts';
import { wireForms } from '../../../../src/ui/learn/exhibits/wireForms.ts';

describe('lost writes', () => {
  const countsAt = (crashAt: number, wanted: WriteDurability) =>
    simulateLostWrites(crashAt).map(({ fates }) => fates.filter((fate) => fate === wanted).length);

  test('in mid-stream a single server loses everything, asynchronous replication the last writes, and etcd none', () => {
    const outcomes = simulateLostWrites(50 * MILLISECOND);
    const marks = { kept: '+', lost: 'x', unansweredKept: '?', unansweredGone: '-', notSent: '.' };
    expect(outcomes.map(({ kind, unsafe, fates }) => [kind, unsafe, fates.map((fate) => marks[fate]).join('')])).toEqual([
      ['single', [], 'xxxxxxxxxxxxxxxx-...'],
      ['async', ['answer-before-commit'], '++++++++++++++xxx...'],
      ['etcd', [], '+++++++++?????---...'],
    ]);
    expect(outcomes.map(({ meanLatency = 0 }) => Math.round(meanLatency / MILLISECOND))).toEqual([4, 2, 24]);
  });

  test.each([1, 12, 23, 34, 67, 78])('etcd loses no acknowledged write in a crash at %i ms', (ms) => {
    expect(countsAt(ms * MILLISECOND, 'lost')[2]).toBe(0);
  });

  test('at the last moment both replicated stores have every write', () => {
    expect(countsAt(WRITE_PLAN.lastCrash, 'kept')).toEqual([0, WRITE_PLAN.count, WRITE_PLAN.count]);
  });
});

describe('majorities', () => {
  test.each([3, 4, 5, 6, 7])('of %i members always overlap, and smaller groups need not', (members) => {
    const overlapOf = (size: number) => groupOverlap(members, oppositeGroups(members, size));
    expect(overlapOf(majorityOf(members))).toMatchObject({ areMajorities: [true, true], disjointChoices: 0 });
    expect(overlapOf(majorityOf(members) - 1)).toMatchObject({ areMajorities: [false, false], shared: [] });
  });

  test('names the shared members and counts the choices', () => {
    expect(groupOverlap(5, [0b00111, 0b10100])).toEqual({
      sizes: [3, 2],
      areMajorities: [true, false],
      shared: [3],
      choices: 100,
      disjointChoices: 10,
    });
  });
});

describe('protocols', () => {
  test('a put has the bytes that etcd 3.6.14 accepts', () => {
    const forms = wireForms(simulatePutAndGet('name', 'etcd').put);
    if (!forms.ok) throw new Error(forms.error);
    const { paths, request } = forms.value;
    expect(paths).toEqual({ json: '/v3/kv/put', grpc: '/etcdserverpb.KV/Put' });
    expect(request.json).toBe('{"key":"bmFtZQ==","value":"ZXRjZA=="}');
    expect(hexEncode(request.grpc.framed)).toBe('000000000c0a046e616d65120465746364');
    expect(request.sizes).toEqual({ json: 37, grpc: 17 });
  });

  test('a get returns the value, and every field of its response is explained', async () => {
    const forms = wireForms(simulatePutAndGet(utf8Encode('名字'), utf8Encode('值')).get);
    if (!forms.ok) throw new Error(forms.error);
    const { json, grpc } = forms.value.response;
    expect(JSON.parse(json).kvs).toMatchObject([{ key: '5ZCN5a2X', value: '5YC8' }]);
    expect(grpc.fields.map(({ prefix, payload }) => prefix + payload).join('')).toBe(grpc.framed.slice(5));
    const { fields } = (await loadMessages('en')).exhibits.protocols;
    expect(grpc.fields.map(({ name }) => name).sort()).toEqual(Object.keys(fields).sort());
  });

  test('an empty key gives etcd’s error', () => {
    expect(wireForms(simulatePutAndGet('', 'x').put)).toEqual({ ok: false, error: 'etcdserver: key is not provided' });
  });
});

test('only the first booking of a free seat succeeds', () => {
  const run = startRun(scenarioOf(1));
  const book = (name: string) => sendAndWait(run, 1, bookingOf(name));
  expect(book('alice')).toMatchObject({ response: { succeeded: false, responses: [{ kvs: [] }] } });
  sendAndWait(run, 1, FREE_SEAT);
  expect(book('alice')).toMatchObject({ response: { succeeded: true } });
  expect(book('bob')).toMatchObject({ response: { succeeded: false, responses: [{ kvs: [{ value: 'alice' }] }] } });
});

test.each(['en', 'zh'] as const)('the Go program has the endpoints and every comment in %s', async (language) => {
  const { comments } = (await loadMessages(language)).exhibits.goProgram;
  const program = exampleGoProgram(comments, ['127.0.0.1:40001', '127.0.0.1:40002']);
  expect(program).toContain('[]string{"127.0.0.1:40001", "127.0.0.1:40002"}');
  for (const comment of Object.values(comments)) expect(program).toContain(`// ${comment}\n`);
});

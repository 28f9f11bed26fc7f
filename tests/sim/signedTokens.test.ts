/**
 * Signed tokens (`--auth-token jwt,…`): any member accepts another's, even after a restart, until it expires or users and roles
 * change. A run with them is as reproducible as any other.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import type { Bytes } from '../../src/base/index.ts';
import {
  advanceInline,
  createHistory,
  createInlineRun,
  digestsAt,
  digestsInline,
  hostLines,
  replayHistory,
  SECOND,
  traceDigest,
} from '../../src/sim/index.ts';
import {
  act,
  ask,
  type Cluster,
  createLedCluster,
  endOf,
  followersOf,
  get,
  isolate,
  leaderOf,
  messagesOf,
  pass,
  put,
  watch,
} from './support.ts';

type Request = Parameters<typeof ask>[1];
const OLD = 'authRevisionOld';
const INVALID = 'invalidAuthToken';

/** Sends a request with a token. Returns the response, or the error code. */
function sendAndWait(cluster: Cluster, request: Request, member: number, token?: Bytes) {
  const call = ask(cluster, request, [member], { token });
  pass(cluster, SECOND / 2);
  const outcome = endOf(cluster, call)?.outcome;
  return outcome?.type === 'ok' ? outcome.response : outcome?.type === 'error' ? outcome.error.code : outcome?.type;
}

function login(cluster: Cluster, member: number, name = 'root'): Bytes {
  const response = sendAndWait(cluster, { type: 'authenticate', name, password: 'pw' }, member);
  if (typeof response !== 'object' || response.type !== 'authenticate') throw new Error(String(response));
  return response.token;
}

function createAuthCluster(members: number, ttl: string, logLevel: 'debug' | 'info' = 'info'): Cluster {
  const authToken = `jwt,priv-key=hush-hush,sign-method=HS256,ttl=${ttl},colour=red`;
  const cluster = createLedCluster(members, { scenario: { boot: 'etcd', options: { authToken, logLevel } } });
  const leader = leaderOf(cluster);
  const setup: Request[] = [
    { type: 'authUserAdd', name: 'root', password: 'pw', noPassword: false },
    { type: 'authUserGrantRole', user: 'root', role: 'root' },
    put('color', 'red'),
    { type: 'authEnable' },
  ];
  for (const request of setup) expect(sendAndWait(cluster, request, leader)).toBeTypeOf('object');
  return cluster;
}

const lines = (cluster: Cluster, member: number) => {
  const host = cluster.run.hosts.get(member);
  return host === undefined
    ? []
    : hostLines(host, 0, cluster.run.kernel.now).flatMap(({ line }) => ('fields' in line ? [line] : []));
};

test('any member accepts another’s token, even after all have restarted, until it expires', () => {
  const cluster = createAuthCluster(3, '20s');
  const token = login(cluster, 1);
  const issuedAt = cluster.run.kernel.now;
  for (const member of [1, 2, 3]) {
    expect(sendAndWait(cluster, put('color', `by ${member}`), member, token)).toMatchObject({ type: 'put' });
    expect(sendAndWait(cluster, get('color'), member, `Bearer ${token}`)).toMatchObject({ kvs: [{ value: `by ${member}` }] });
  }
  for (const member of [1, 2, 3]) act(cluster, { type: 'crash', member });
  pass(cluster, SECOND);
  for (const member of [1, 2, 3]) act(cluster, { type: 'restart', member });
  pass(cluster, 5 * SECOND);
  for (const member of [1, 2, 3])
    expect(sendAndWait(cluster, get('color'), member, token)).toMatchObject({ kvs: [{ value: 'by 3' }] });
  // Its use does not keep it alive.
  pass(cluster, issuedAt + 21 * SECOND - cluster.run.kernel.now);
  for (const member of [1, 2, 3]) expect(sendAndWait(cluster, get('color'), member, token)).toBe(INVALID);
  expect(sendAndWait(cluster, get('color'), 1)).toBe('userEmpty');
  expect(cluster.failedMembers).toEqual([]);
});

test('a change of users invalidates it for keys, but not for root-only operations', () => {
  const cluster = createAuthCluster(3, '5m');
  const token = login(cluster, 2);
  expect(sendAndWait(cluster, { type: 'authRoleAdd', name: 'r' }, 1, token)).toBeTypeOf('object');
  for (const member of [1, 2, 3]) {
    expect(sendAndWait(cluster, get('color'), member, token)).toBe(OLD);
    expect(sendAndWait(cluster, get('color', { serializable: true }), member, token)).toBe(OLD);
    expect(sendAndWait(cluster, put('color', 'blue'), member, token)).toBe(OLD);
    expect(sendAndWait(cluster, { type: 'authUserList' }, member, token)).toMatchObject({ users: ['root'] });
  }
});

test('a member that has not applied a change rejects reads with a token issued after it', () => {
  const cluster = createAuthCluster(3, '5m');
  const leader = leaderOf(cluster);
  const [late = 0] = followersOf(cluster);
  isolate(cluster, [late]);
  const before = login(cluster, leader);
  expect(sendAndWait(cluster, { type: 'authRoleAdd', name: 'r' }, leader, before)).toBeTypeOf('object');
  const after = login(cluster, leader);
  expect(sendAndWait(cluster, get('color', { serializable: true }), late, before)).toMatchObject({ kvs: [{ value: 'red' }] });
  expect(sendAndWait(cluster, get('color', { serializable: true }), late, after)).toBe(OLD);
  const compare = { key: 'color', rangeEnd: '', result: 'equal' as const, target: 'version' as const, version: 1 };
  const txn = { type: 'txn' as const, compare: [compare], success: [], failure: [] };
  const read = { ...get('color', { serializable: true }) } as Extract<Request, { type: 'range' }>; // as it was made
  expect(sendAndWait(cluster, { ...txn, success: [read] }, late, after)).toBe(OLD);
});

test('a member logs the tokens that it issues and rejects, and unknown options', () => {
  const cluster = createAuthCluster(1, '5m', 'debug');
  const token = login(cluster, 1);
  expect(sendAndWait(cluster, get('color'), 1, `${token}x`)).toBe(INVALID);
  const output = lines(cluster, 1);
  const tokenLines = output.filter(({ message }) => /token|JWT/.test(message) && message !== 'authenticated a user');
  expect(tokenLines.map(({ level, message, fields }) => [level, message, ...fields.slice(0, 2)])).toEqual([
    ['warn', 'unknown JWT options', ['keys', ['colour']]],
    ['debug', 'created/assigned a new JWT token', ['user-name', 'root'], ['revision', 3]],
    ['warn', 'failed to parse a JWT token', ['error', 'token signature is invalid: signature is invalid']],
    ['warn', 'invalid auth token', ['token-fingerprint', expect.stringMatching(/^[0-9a-f]{12}$/)]],
  ]);
  const [, createdLine] = tokenLines;
  const authenticated = output.find(({ message }) => message === 'authenticated a user');
  expect(authenticated?.fields[1]).toEqual(createdLine?.fields[2]);
  // An expired lease is revoked as root, with an internal token.
  const { length } = tokenLines;
  sendAndWait(cluster, { type: 'leaseGrant', id: '0000000000000007' as never, ttl: 2 }, 1, token); // an id
  pass(cluster, 8 * SECOND);
  const later = lines(cluster, 1).filter(({ message }) => /JWT/.test(message));
  expect(later.slice(length - 1).map(({ message, fields }) => [message, fields[0]])).toEqual([
    ['created/assigned a new JWT token', ['user-name', 'root']],
  ]);
});

test('such a run is the same run one delivery after the other, and in the past', () => {
  const cluster = createAuthCluster(3, '2s');
  const token = login(cluster, 2);
  sendAndWait(cluster, put('color', 'blue'), 3, token);
  pass(cluster, 3 * SECOND);
  // The library logs in again, because this token is no longer accepted.
  const call = ask(cluster, put('color', 'green'), [1, 2, 3], { token, login: { name: 'root', password: 'pw' } });
  pass(cluster, 2 * SECOND);
  expect(endOf(cluster, call)?.outcome).toMatchObject({ type: 'ok', response: { type: 'put' } });
  const { scenario, journal, now, hash } = cluster.run.kernel;
  const oneByOne = createInlineRun(JSON.parse(JSON.stringify(scenario)), {
    journal: JSON.parse(JSON.stringify(journal)),
    pacing: 'oneByOne',
  });
  advanceInline(oneByOne, now);
  expect(traceDigest(oneByOne.kernel.hash)).toBe(traceDigest(hash));
  expect(digestsInline(oneByOne)).toEqual(digestsInline(cluster.run));
  const history = createHistory(scenario);
  expect(replayHistory(history, journal, now)).toBe(traceDigest(hash));
  expect(digestsAt(history, now)).toEqual(digestsInline(cluster.run));
});

test('a watch survives authentication being turned off and on repeatedly', () => {
  const cluster = createLedCluster(1, { scenario: { boot: 'etcd' } });
  const setup: Request[] = [
    { type: 'authUserAdd', name: 'root', password: 'pw', noPassword: false },
    { type: 'authUserGrantRole', user: 'root', role: 'root' },
    { type: 'authEnable' },
  ];
  for (const request of setup) sendAndWait(cluster, request, 1);
  const credentials = { token: login(cluster, 1), login: { name: 'root', password: 'pw' } };
  const call = ask(cluster, watch('color'), [1], { ...credentials, timeout: undefined });
  pass(cluster, SECOND);
  const restart = () => {
    act(cluster, { type: 'crash', member: 1 });
    act(cluster, { type: 'restart', member: 1 });
    pass(cluster, 8 * SECOND);
  };
  for (let round = 1; round <= 3; round++) {
    expect(sendAndWait(cluster, { type: 'authDisable' }, 1, login(cluster, 1))).toBeTypeOf('object');
    restart(); // it is opened again without a token
    expect(sendAndWait(cluster, { type: 'authEnable' }, 1)).toBeTypeOf('object');
    restart(); // and with a new one
    expect(sendAndWait(cluster, put('color', `${round}`), 1, login(cluster, 1))).toBeTypeOf('object');
  }
  const events = messagesOf(cluster, call).flatMap((message) => message.events.map(({ kv }) => kv.value));
  expect(events).toEqual(['1', '2', '3']);
});

/**
 * Tests the gateway's 2 MiB message limit, whose error reports the protobuf size, and its WebSocket handshake. Each expected
 * response came from a real etcd 3.6.14 with curl 7.88.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { collectRun, compileLine } from '../../../src/console/index.ts';
import { SECOND } from '../../../src/sim/index.ts';
import { openTerminal } from '../terminal.ts';

const terminal = openTerminal(1, { boot: 'etcd' });

describe('messages', () => {
  const post = (path: string, body: string): string => {
    const line = `curl -sS -m 3 -w ' %{http_code}' n1:2379/v3/${path} -d @-`;
    const { program } = compileLine(line, { env: {}, endpoints: ['n1:2379'] });
    const run = collectRun(program, terminal.driver.createTarget(), body, false);
    terminal.driver.advanceTo(terminal.driver.run.kernel.now + 5 * SECOND, () => run.exit !== undefined);
    return run.stdout.replace(/^\{"header".*(?= )/, 'DONE');
  };
  const bytes = (count: number): string => Buffer.alloc(count, 'a').toString('base64');
  const GRPC_LIMIT = 2 * 1024 * 1024;
  const refusal = (size: number) => `{"code":8,"message":"grpc: received message larger than max (${size} vs. 2097152)"}`;

  test.each([
    ['kv/put', 1_572_000, 'DONE 200'],
    ['kv/put', 1_572_864, '{"code":3,"message":"etcdserver: request is too large"} 400'],
    ['kv/put', GRPC_LIMIT - 8, '{"code":3,"message":"etcdserver: request is too large"} 400'],
    ['kv/put', GRPC_LIMIT, `${refusal(GRPC_LIMIT + 8)} 429`],
  ])('%s of a value of %i bytes: %s', (path, count, answer) => {
    expect(post(path, `{"key":"YQ==","value":"${bytes(count)}"}`)).toBe(answer);
  });

  test.each([
    ['kv/range', { key: bytes(GRPC_LIMIT - 4) }, 'DONE 200'],
    ['kv/range', { key: bytes(GRPC_LIMIT - 3) }, `${refusal(GRPC_LIMIT + 1)} 429`],
    ['kv/txn', { success: [{ request_put: { key: 'YQ==', value: bytes(GRPC_LIMIT) } }] }, `${refusal(GRPC_LIMIT + 18)} 429`],
    ['auth/user/add', { name: 'u'.repeat(GRPC_LIMIT), password: 'p' }, `${refusal(GRPC_LIMIT + 8)} 429`],
    ['cluster/member/add', { peerURLs: [`http://${'u'.repeat(GRPC_LIMIT)}:2380`] }, `${refusal(GRPC_LIMIT + 17)} 429`],
    ['watch', { create_request: { key: bytes(GRPC_LIMIT) } }, `{"error":${refusal(GRPC_LIMIT + 10)}}\n 429`],
    ['lock/lock', { name: bytes(GRPC_LIMIT) }, `${refusal(GRPC_LIMIT + 5)} 429`],
    ['lock/lock', { name: bytes(1_572_864) }, '{"code":2,"message":"etcdserver: request is too large"} 500'],
    ['lock/unlock', { key: bytes(GRPC_LIMIT) }, `${refusal(GRPC_LIMIT + 5)} 429`],
    ['election/observe', { name: bytes(GRPC_LIMIT) }, `{"error":${refusal(GRPC_LIMIT + 5)}}\n 429`],
    ['kv/put', { nosuch: 'u'.repeat(GRPC_LIMIT) }, '{"code":3,"message":"etcdserver: key is not provided"} 400'],
  ])('%s, case %#', (path, body, answer) => {
    expect(post(path, JSON.stringify(body))).toBe(answer);
  });

  test('lists of numbers, explicit zeros and negative numbers', () => {
    const watch = { filters: ['NOPUT', 'NODELETE'], start_revision: '-1', key: bytes(GRPC_LIMIT) };
    expect(post('watch', JSON.stringify({ create_request: watch }))).toBe(`{"error":${refusal(GRPC_LIMIT + 10 + 4 + 11)}}\n 429`);
    const compare = [{ target: 'VERSION', version: '0', key: bytes(GRPC_LIMIT) }];
    expect(post('kv/txn', JSON.stringify({ compare }))).toBe(`${refusal(GRPC_LIMIT + 5 + 2 + 5)} 429`);
  });
});

test('a watch ID keeps all its digits', () => {
  const output = (id: string) => `{"watch_id":"${id}","key":"YQ=="}`;
  const ids = ['9007199254740993', '9007199254740995', '-5', '9007199254740993'];
  const body = [...ids.map((id) => `{"create_request":${output(id)}}`), `{"cancel_request":${output('9007199254740995')}}`].join(
    '',
  );
  const { out } = terminal.type(`curl -sN -m 2 n1:2379/v3/watch -d '${body}'`);
  const received = out.trimEnd().split('\n');
  expect(received.map((line) => JSON.parse(line).result).map((result) => [result.watch_id, result.canceled ?? false])).toEqual([
    ['9007199254740993', false],
    ['9007199254740995', false],
    ['-5', false],
    ['-1', true],
    ['9007199254740995', true],
  ]);
});

describe('WebSockets', () => {
  const UPGRADE = "-H 'Connection: keep-alive, Upgrade' -H 'Upgrade: WebSocket'";
  const VERSION = "-H 'Sec-WebSocket-Version: 13'";
  const KEY = "-H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=='";
  const HEAD = [
    'HTTP/1.1 101 Switching Protocols',
    'Upgrade: websocket',
    'Connection: Upgrade',
    'Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=',
  ];
  const open = (more: string) => terminal.type(`curl -si -m 2 ${UPGRADE} ${VERSION} ${KEY} ${more}`);

  test.each(['watch', 'kv/range', 'lock/lock'])('/v3/%s opens and waits for frames, which curl cannot send', (path) => {
    expect(open(`n1:2379/v3/${path}`)).toMatchObject({ out: [...HEAD, '', ''].join('\r\n'), exit: 28 });
  });

  test('a token is taken as a subprotocol', () => {
    const { out } = open("-H 'Sec-WebSocket-Protocol: Bearer, x' n1:2379/v3beta/watch");
    expect(out).toBe([...HEAD, 'Sec-WebSocket-Protocol: Bearer', '', ''].join('\r\n'));
  });

  test('an unknown method gets an error frame, and the socket closes', () => {
    const frame = '\x81 {"code":5,"message":"Not Found"}';
    expect(open('--output nosuch n1:2379/v3/nosuch').exit).toBe(0);
    const curlRun = terminal.start(`curl -si ${UPGRADE} ${VERSION} ${KEY} n1:2379/v3/nosuch`);
    terminal.driver.advanceTo(terminal.driver.run.kernel.now + SECOND, () => curlRun.exit !== undefined);
    expect([curlRun.exit?.code, curlRun.stdout]).toEqual([0, [...HEAD, '', frame].join('\r\n')]);
  });

  test('a client that sends data before the handshake is disconnected', () => {
    expect(open("-X GET -d '{}' n1:2379/v3/watch")).toMatchObject({ out: '', exit: 52 });
  });

  test.each([
    ['no key', `${UPGRADE} ${VERSION}`, '400 Bad Request'],
    ['an empty key', `${UPGRADE} ${VERSION} -H 'Sec-WebSocket-Key;'`, '400 Bad Request'],
    ['no version', `${UPGRADE} ${KEY}`, '400 Bad Request'],
    ['another version', `${UPGRADE} -H 'Sec-WebSocket-Version: 12' ${KEY}`, '400 Bad Request'],
    ['a POST', `-X POST ${UPGRADE} ${VERSION} ${KEY}`, '405 Method Not Allowed'],
  ])('refused: %s', (_, words, status) => {
    const { out } = terminal.type(`curl -si ${words} n1:2379/v3/watch`);
    const lines = [
      'Content-Type: text/plain; charset=utf-8',
      'Sec-Websocket-Version: 13',
      'X-Content-Type-Options: nosniff',
      'Date',
    ];
    expect(out.startsWith(`HTTP/1.1 ${status}\r\nAccess-Control`), out).toBe(true);
    expect(out).toContain(`\r\n${lines.join('\r\n')}`);
    expect(out.endsWith(`\r\n\r\n${status.slice(4)}\n`), out).toBe(true);
  });

  test('an incomplete upgrade is treated as an ordinary request', () => {
    expect(terminal.type("curl -s -H 'Upgrade: websocket' n1:2379/v3/watch").out).toBe(
      '{"code":12,"message":"Method Not Allowed"}',
    );
    expect(terminal.type("curl -s -H 'Connection: Upgrade' n1:2379/v3/watch").out).toBe(
      '{"code":12,"message":"Method Not Allowed"}',
    );
    expect(open('n1:2379/version').out).toMatch(/^HTTP\/1\.1 200 OK\r\n/);
  });
});

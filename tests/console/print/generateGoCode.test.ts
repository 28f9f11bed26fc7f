/**
 * Tests the Go export: runs each command up to its request and compares the generated client call. The tests do not compile the
 * programs; the expected ones were checked with a Go compiler.
 */
import { describe, expect, test } from 'vitest';
import { toId64, utf8Encode, ZERO_ID } from '../../../src/base/index.ts';
import { goProgram } from '../../../src/console/index.ts';
import type { ApiRequest, PutRequest, TxnRequest } from '../../../src/engine/server/api/index.ts';
import { run, stubTarget } from '../support.ts';

/** Returns the first request that a command sends. */
function requestOf(args: readonly string[], stdin = ''): ApiRequest {
  const target = stubTarget(() => ({ ok: false, error: { code: 'stopped' } }));
  const streams: ApiRequest[] = [];
  const openStream: typeof target.openStream = (stream) => {
    streams.push(stream.request);
    return { id: undefined, cancel: () => {} };
  };
  run(args, { ...target, openStream }, { stdin });
  const request = streams[0] ?? target.requests[0];
  if (request === undefined) throw new Error('the command asks for something');
  return request;
}

/** The line of a program that calls the library. */
function callIn(request: ApiRequest): string | undefined {
  return /cli\.(?!Close)\w+\(.*\)/.exec(goProgram(request) ?? '')?.[0];
}

test.each([
  [['put', 'k', 'context.Background()'], ''],
  [['get', 'a context.Background() b', '--prefix'], ''],
  [['del', 'a', 'context.Background()'], ''],
  [['txn'], 'value("k") = "context.Background()"\n\nput k v\n\n\n'],
])('declares ctx whatever the keys and values contain: %j', (args, stdin) => {
  const program = goProgram(requestOf(args, stdin));
  expect(program).toContain('\tctx, cancel := context.WithTimeout(');
});

test('a whole program, as gofmt leaves it', () => {
  expect(goProgram(requestOf(['put', 'name', 'etcd']))).toBe(`package main

import (
	"context"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   []string{"127.0.0.1:2379"},
		DialTimeout: 2 * time.Second,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer cli.Close()

	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	_, err = cli.Put(ctx, "name", "etcd")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("OK")
}
`);
});

describe('the call that a command becomes', () => {
  test.each([
    ['put k v --lease=694d9a1f --prev-kv', 'cli.Put(ctx, "k", "v", clientv3.WithLease(0x694d9a1f), clientv3.WithPrevKV())'],
    ['get name', 'cli.Get(ctx, "name")'],
    ['get /cron/jobs/ --prefix --rev=3', 'cli.Get(ctx, "/cron/jobs/", clientv3.WithPrefix(), clientv3.WithRev(3))'],
    [
      'get --prefix --limit=2 --keys-only \u0000',
      'cli.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithLimit(2), clientv3.WithKeysOnly())',
    ],
    ['get b --from-key --consistency=s', 'cli.Get(ctx, "b", clientv3.WithFromKey(), clientv3.WithSerializable())'],
    ['get a1 a7', 'cli.Get(ctx, "a1", clientv3.WithRange("a7"))'],
    [
      'get a --prefix --order=descend --sort-by=modify',
      'cli.Get(ctx, "a", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByModRevision, clientv3.SortDescend))',
    ],
    ['del /cron/ --prefix', 'cli.Delete(ctx, "/cron/", clientv3.WithPrefix())'],
    [
      'watch /cron/ --prefix --rev=5 --prev-kv',
      'cli.Watch(ctx, "/cron/", clientv3.WithPrefix(), clientv3.WithRev(5), clientv3.WithPrevKV())',
    ],
    ['lease grant 10', 'cli.Grant(ctx, 10)'],
    ['lease keep-alive 694d9a1f', 'cli.KeepAlive(context.Background(), 0x694d9a1f)'],
    ['lease revoke 694d9a1f', 'cli.Revoke(ctx, 0x694d9a1f)'],
    ['lease timetolive 694d9a1f --keys', 'cli.TimeToLive(ctx, 0x694d9a1f, clientv3.WithAttachedKeys())'],
    ['compaction 4 --physical', 'cli.Compact(ctx, 4, clientv3.WithCompactPhysical())'],
  ])('%s', (line, call) => {
    const args = line.split(' ').map((word) => (word === '\0' ? '' : word));
    expect(callIn(requestOf(args))).toBe(call);
  });

  test('with characters that need escaping', () => {
    const text = 'a "quoted"\n键\xff';
    expect(callIn(requestOf(['put', 'k', text]))).toContain('"a \\"quoted\\"\\n键ÿ"');
    const request = requestOf(['put', 'k', 'v']) as PutRequest; // as it was asked for
    expect(callIn({ ...request, value: '\xff\0' })).toContain('"\\xff\\x00"');
  });

  test('a lease ID with the top bit set, which is negative in the library', () => {
    const request = requestOf(['put', 'k', 'v']) as PutRequest; // as it was asked for
    expect(callIn({ ...request, lease: toId64(0xffffffffffffffffn) })).toContain('WithLease(-1)');
  });
});

test('a transaction with its three parts', () => {
  const txnRequest = requestOf(
    ['txn'],
    'mod("name") > "0"\nvalue("name") = "etcd"\n\nput result yes\nget name\n\nput result no\n\n',
  );
  expect(goProgram(txnRequest)).toContain(`
	resp, err := cli.Txn(ctx).
		If(
			clientv3.Compare(clientv3.ModRevision("name"), ">", 0),
			clientv3.Compare(clientv3.Value("name"), "=", "etcd"),
		).
		Then(
			clientv3.OpPut("result", "yes"),
			clientv3.OpGet("name"),
		).
		Else(
			clientv3.OpPut("result", "no"),
		).
		Commit()
`);
});

test('a nested transaction with ranges, as only the gateway sends', () => {
  const put: PutRequest = { ...(requestOf(['put', 'k', 'v']) as PutRequest), key: utf8Encode('in') };
  const inner: TxnRequest = { type: 'txn', compare: [], success: [put], failure: [] };
  const compare = { key: 'a', rangeEnd: 'b', result: 'notEqual', target: 'lease', lease: ZERO_ID } as const;
  const program = goProgram({ type: 'txn', compare: [compare], success: [inner], failure: [] });
  expect(program).toContain('clientv3.Compare(clientv3.LeaseValue("a").WithPrefix(), "!=", 0x0),');
  expect(program).toContain('clientv3.OpTxn([]clientv3.Cmp{}, []clientv3.Op{clientv3.OpPut("in", "v")}, []clientv3.Op{}),');
  expect(goProgram({ ...inner, failure: [{ ...inner, success: [{ type: 'empty' }] }] })).toBeUndefined();
});

test('a request without a simple library call has no program', () => {
  expect(goProgram({ type: 'defragment' } as ApiRequest)).toBeUndefined(); // all that matters of it
});

test('a watch says that only WithRequireLeader makes a member cancel it', () => {
  expect(goProgram(requestOf(['watch', 'a']))).toContain('Without WithRequireLeader, the watch stays open');
});

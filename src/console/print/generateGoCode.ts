/** Generates a Go program that sends a request with etcd's client library (etcd-io/etcd:client/v3/op.go, compare.go, lease.go). */
import { formatHex, type Id64, prefixEnd, quoteGo, ZERO_ID } from '../../base/index.ts';
import type {
  ApiRequest,
  Compare,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  SortTarget,
  TxnOperation,
  TxnRequest,
  WatchRequest,
} from '../../engine/server/api/index.ts';

/** @returns undefined if the request has no simple equivalent in the library */
export function goProgram(request: ApiRequest): string | undefined {
  const lines = bodyOf(request);
  if (lines === undefined) return undefined;
  // Streams run until the program is interrupted, so they get no deadline.
  const isStream = request.type === 'watch' || request.type === 'leaseKeepAlive';
  const deadline = ['ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)', 'defer cancel()'];
  return goMain([...(isStream ? [] : deadline), ...lines], []);
}

/**
 * A program that connects as `cli`, and then runs `lines`.
 *
 * @param endpoints `host:port` of each member; none: etcd's default address
 * @param comment stands above the connection
 */
export function goMain(lines: readonly string[], endpoints: readonly string[], comment?: string): string {
  const main = [
    ...(comment === undefined ? [] : [`// ${comment}`]),
    'cli, err := clientv3.New(clientv3.Config{',
    `\tEndpoints:   []string{${(endpoints.length === 0 ? ['127.0.0.1:2379'] : endpoints).map((endpoint) => quoteGo(endpoint)).join(', ')}},`,
    '\tDialTimeout: 2 * time.Second,',
    '})',
    ...FAIL,
    'defer cli.Close()',
    '',
    ...lines,
  ];
  return `${HEAD}func main() {\n${main.map((line) => (line === '' ? '' : `\t${line}`)).join('\n')}\n}\n`;
}

const HEAD = `package main

import (
\t"context"
\t"fmt"
\t"log"
\t"time"

\tclientv3 "go.etcd.io/etcd/client/v3"
)

`;

const FAIL = ['if err != nil {', '\tlog.Fatal(err)', '}'];

export function exitOnError(indent: string): string {
  return FAIL.map((line) => indent + line).join('\n');
}

const PRINT_KEYS = ['for _, kv := range resp.Kvs {', '\tfmt.Printf("%s\\n%s\\n", kv.Key, kv.Value)', '}'];

function bodyOf(request: ApiRequest): readonly string[] | undefined {
  const callLines = (call: string, ...then: readonly string[]) => [`resp, err := cli.${call}`, ...FAIL, ...then];
  switch (request.type) {
    case 'range':
      return callLines(`Get(ctx, ${rangeArguments(request)})`, ...(request.countOnly ? ['fmt.Println(resp.Count)'] : PRINT_KEYS));
    case 'put':
      return [`_, err = cli.Put(ctx, ${putArguments(request)})`, ...FAIL, 'fmt.Println("OK")'];
    case 'deleteRange':
      return callLines(`Delete(ctx, ${deleteArguments(request)})`, 'fmt.Println(resp.Deleted)');
    case 'txn':
      return transaction(request);
    case 'watch':
      return watch(request);
    case 'leaseGrant':
      return callLines(`Grant(ctx, ${request.ttl})`, 'fmt.Printf("lease %016x granted with TTL(%ds)\\n", resp.ID, resp.TTL)');
    case 'leaseKeepAlive':
      return [
        `answers, err := cli.KeepAlive(context.Background(), ${leaseOf(request.id)})`,
        ...FAIL,
        'for answer := range answers {',
        '\tfmt.Printf("lease %016x keepalived with TTL(%d)\\n", answer.ID, answer.TTL)',
        '}',
      ];
    case 'leaseRevoke':
      return [`_, err = cli.Revoke(ctx, ${leaseOf(request.id)})`, ...FAIL, 'fmt.Println("revoked")'];
    case 'leaseTimeToLive':
      return callLines(
        `TimeToLive(ctx, ${formatArguments(leaseOf(request.id), request.keys && 'WithAttachedKeys()')})`,
        'fmt.Printf("%ds of %ds left, keys %q\\n", resp.TTL, resp.GrantedTTL, resp.Keys)',
      );
    case 'leaseLeases':
      return callLines('Leases(ctx)', 'for _, lease := range resp.Leases {', '\tfmt.Printf("%016x\\n", lease.ID)', '}');
    case 'compaction': {
      const options = formatArguments(`${request.revision}`, request.physical && 'WithCompactPhysical()');
      return [`_, err = cli.Compact(ctx, ${options})`, ...FAIL, 'fmt.Println("compacted")'];
    }
    case 'memberList':
      return callLines(
        'MemberList(ctx)',
        'for _, member := range resp.Members {',
        '\tfmt.Printf("%x %s %v\\n", member.ID, member.Name, member.ClientURLs)',
        '}',
      );
    default:
      return undefined;
  }
}

function transaction(request: TxnRequest): readonly string[] | undefined {
  if (hasEmpty(request)) return undefined;
  const part = (name: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`\t${name}(`, ...items.map((item) => `\t\t${item},`), '\t).'];
  return [
    'resp, err := cli.Txn(ctx).',
    ...part('If', request.compare.map(comparison)),
    ...part('Then', request.success.map(operation)),
    ...part('Else', request.failure.map(operation)),
    '\tCommit()',
    ...FAIL,
    'fmt.Println(resp.Succeeded, resp.Responses)',
  ];
}

/** Whether a transaction contains an empty operation, which only the gateway can send. */
function hasEmpty(operation: TxnOperation): boolean {
  if (operation.type === 'txn') return [...operation.success, ...operation.failure].some(hasEmpty);
  return operation.type === 'empty';
}

function operation(one: TxnOperation): string {
  switch (one.type) {
    case 'range':
      return `clientv3.OpGet(${rangeArguments(one)})`;
    case 'put':
      return `clientv3.OpPut(${putArguments(one)})`;
    case 'deleteRange':
      return `clientv3.OpDelete(${deleteArguments(one)})`;
    case 'txn': {
      const operations = (each: readonly TxnOperation[]) => `[]clientv3.Op{${each.map(operation).join(', ')}}`;
      const compares = `[]clientv3.Cmp{${one.compare.map(comparison).join(', ')}}`;
      return `clientv3.OpTxn(${compares}, ${operations(one.success)}, ${operations(one.failure)})`;
    }
    case 'empty':
      return ''; // see hasEmpty
  }
}

const OPERATORS = { equal: '=', notEqual: '!=', greater: '>', less: '<' } as const;

function comparison(compare: Compare): string {
  const { key, rangeEnd, result } = compare;
  const [target, value] = comparedTo(compare);
  const range = rangeEnd === '' ? '' : rangeEnd === prefixEnd(key) ? '.WithPrefix()' : `.WithRange(${quoteGo(rangeEnd)})`;
  return `clientv3.Compare(clientv3.${target}(${quoteGo(key)})${range}, "${OPERATORS[result]}", ${value})`;
}

function comparedTo(compare: Compare): readonly [string, string] {
  switch (compare.target) {
    case 'version':
      return ['Version', `${compare.version}`];
    case 'create':
      return ['CreateRevision', `${compare.createRevision}`];
    case 'mod':
      return ['ModRevision', `${compare.modRevision}`];
    case 'value':
      return ['Value', quoteGo(compare.value)];
    case 'lease':
      return ['LeaseValue', leaseOf(compare.lease)];
  }
}

function watch(request: WatchRequest): readonly string[] {
  const { key, rangeEnd, startRevision, prevKv, progressNotify, noPut, noDelete } = request;
  const options = formatArguments(
    ...keysOf(key, rangeEnd),
    startRevision > 0 && `WithRev(${startRevision})`,
    prevKv && 'WithPrevKV()',
    progressNotify && 'WithProgressNotify()',
    noPut && 'WithFilterPut()',
    noDelete && 'WithFilterDelete()',
  );
  return [
    '// A member that has no leader cancels this watch, as it does for etcdctl.',
    '// Without WithRequireLeader, the watch stays open and silent.',
    'ctx := clientv3.WithRequireLeader(context.Background())',
    `for resp := range cli.Watch(ctx, ${options}) {`,
    '\tif err := resp.Err(); err != nil {',
    '\t\tlog.Fatal(err)',
    '\t}',
    '\tfor _, event := range resp.Events {',
    '\t\tfmt.Printf("%s\\n%s\\n%s\\n", event.Type, event.Kv.Key, event.Kv.Value)',
    '\t}',
    '}',
  ];
}

const TARGETS: Readonly<Record<SortTarget, string>> = {
  key: 'SortByKey',
  version: 'SortByVersion',
  create: 'SortByCreateRevision',
  mod: 'SortByModRevision',
  value: 'SortByValue',
};

const ORDERS = { none: 'SortNone', ascend: 'SortAscend', descend: 'SortDescend' } as const;

function rangeArguments(request: RangeRequest): string {
  const { sortOrder, sortTarget } = request;
  const number = (name: string, value: number) => value > 0 && `${name}(${value})`;
  return formatArguments(
    ...keysOf(request.key, request.rangeEnd),
    number('WithRev', request.revision),
    number('WithLimit', request.limit),
    sortOrder !== 'none' && `WithSort(clientv3.${TARGETS[sortTarget]}, clientv3.${ORDERS[sortOrder]})`,
    request.serializable && 'WithSerializable()',
    request.keysOnly && 'WithKeysOnly()',
    request.countOnly && 'WithCountOnly()',
    number('WithMinModRev', request.minModRevision),
    number('WithMaxModRev', request.maxModRevision),
    number('WithMinCreateRev', request.minCreateRevision),
    number('WithMaxCreateRev', request.maxCreateRevision),
  );
}

function putArguments({ key, value, lease, prevKv, ignoreValue, ignoreLease }: PutRequest): string {
  return formatArguments(
    `${quoteGo(key)}, ${quoteGo(value)}`,
    lease !== ZERO_ID && `WithLease(${leaseOf(lease)})`,
    prevKv && 'WithPrevKV()',
    ignoreValue && 'WithIgnoreValue()',
    ignoreLease && 'WithIgnoreLease()',
  );
}

function deleteArguments({ key, rangeEnd, prevKv }: DeleteRangeRequest): string {
  return formatArguments(...keysOf(key, rangeEnd), prevKv && 'WithPrevKV()');
}

/** Returns the key argument and its range option, preferring WithPrefix and WithFromKey over an equivalent WithRange. */
function keysOf(key: string, rangeEnd: string): readonly [string, string | false] {
  if (rangeEnd === '') return [quoteGo(key), false];
  if (key === '\0' && rangeEnd === '\0') return ['""', 'WithPrefix()'];
  if (rangeEnd === prefixEnd(key)) return [quoteGo(key), 'WithPrefix()'];
  return [quoteGo(key), rangeEnd === '\0' ? 'WithFromKey()' : `WithRange(${quoteGo(rangeEnd)})`];
}

/** Lease IDs are signed in the library. */
function leaseOf(id: Id64): string {
  return id < '8' ? `0x${formatHex(id)}` : `${BigInt.asIntN(64, BigInt(`0x${id}`))}`;
}

/** Formats call arguments: the first as given, then the options with their package name. */
function formatArguments(first: string, ...options: readonly (string | false)[]): string {
  return [first, ...options.filter((option) => option !== false).map((option) => `clientv3.${option}`)].join(', ');
}

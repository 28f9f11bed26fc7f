/** Each form of a request reads back as that request. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readableBytes, toId64, utf8Encode } from '../../src/base/index.ts';
import { decodeProtoJson } from '../../src/console/gateway/protoJson.ts';
import { UNARY_METHODS } from '../../src/console/gateway/requestRoutes.ts';
import { requestForms, tokenize, type UnaryRequest } from '../../src/console/index.ts';
import { decode } from '../../src/engine/server/codec/decode.ts';
import type { ProtoMessage } from '../../src/engine/server/codec/descriptor.ts';
import { REQUESTS } from '../../src/engine/server/codec/messages.ts';
import { scaled } from '../scale.ts';
import { put } from '../sim/support.ts';
import { anyMessage } from './anyMessage.ts';
import { run, stubTarget } from './support.ts';

/** The first request that a command sends. A here-document is its standard input. */
function requestOf(command: string): UnaryRequest {
  const [line = '', stdin = ''] = command.replace(/\nEOF$/, '\n').split(" <<'EOF'\n");
  const tokens = tokenize(line);
  const target = stubTarget(() => ({ ok: false, error: { code: 'permissionDenied' } }));
  if (tokens.ok) run(tokens.value.words.slice(1), target, { stdin });
  const [request] = target.requests;
  if (request === undefined) throw new Error(`no request from ${command}`);
  return request;
}

it.each([
  'etcdctl put name etcd',
  "etcdctl put '颜色 1' 'it'\\''s \"$HOME\" \\' --lease=1f --prev-kv",
  'etcdctl put --prev-kv -- -k -1',
  "etcdctl put k ''",
  'etcdctl put k --ignore-value --ignore-lease',
  'etcdctl get /jobs/ --prefix --consistency=s --rev=3 --limit=2 --order=DESCEND --sort-by=MODIFY --keys-only',
  "etcdctl get '' --prefix --min-mod-rev=1 --max-mod-rev=2 --min-create-rev=3 --max-create-rev=4",
  'etcdctl get a --from-key',
  'etcdctl --write-out=fields get a --count-only',
  'etcdctl del a c --range --prev-kv',
  'etcdctl compaction 7 --physical',
  'etcdctl lease grant 60',
  'etcdctl lease revoke 1f',
  'etcdctl lease timetolive 1f --keys',
  'etcdctl member list --consistency=s',
  'etcdctl member promote abc',
  'etcdctl member update abc --peer-urls=http://n6:2380',
  'etcdctl user grant-role alice dev',
  'etcdctl role grant-permission dev readwrite /app/ --prefix',
  'etcdctl role revoke-permission dev a c',
  'etcdctl txn <<\'EOF\'\nvalue("a b") != "\\xff\\n"\nmod("k") > "0"\n\nput "a b" "\\x00"\ndel k --prefix\n\n\nEOF',
])('regenerates %s from its request', (command) => {
  expect(requestForms(requestOf(command), []).etcdctl).toBe(command);
});

it('parses the etcdctl line of any read, write or transaction back to that request', { tags: 'long' }, async () => {
  const text = fc.constantFrom('', 'a', 'b', 'a b', '-k', "it's", '"$x" \\', '#', 'EOF', '颜色').map(utf8Encode);
  const range = { key: text, rangeEnd: fc.oneof(text, fc.constantFrom('', '\0')) };
  const flag = fc.boolean();
  const number = fc.constantFrom(0, 0, 1, 7);
  const lease = fc.constantFrom(0n, 0x1fn, (1n << 64n) - 2n).map(toId64);
  const operation = fc.oneof(
    fc.record({ type: fc.constant('put'), key: text, value: text, lease, prevKv: flag, ignoreValue: flag, ignoreLease: flag }),
    fc.record({ type: fc.constant('deleteRange'), ...range, prevKv: flag }),
    fc.record({
      type: fc.constant('range'),
      ...range,
      // Not `ascend`: by key it is the default, and etcdctl sends it as `none`.
      sortOrder: fc.constantFrom('none', 'descend'),
      sortTarget: fc.constantFrom('key', 'create', 'mod', 'value', 'version'),
      ...{ serializable: flag, keysOnly: flag, countOnly: flag, limit: number, revision: number },
      ...{ minModRevision: number, maxModRevision: number, minCreateRevision: number, maxCreateRevision: number },
    }),
  );
  const compared = { key: text, rangeEnd: fc.constant(''), result: fc.constantFrom('equal', 'notEqual', 'greater', 'less') };
  const compare = fc.oneof(
    fc.record({ ...compared, target: fc.constant('value'), value: text }),
    fc.record({ ...compared, target: fc.constant('create'), createRevision: number }),
  );
  const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 2 });
  const anyRequest: fc.Arbitrary<UnaryRequest> = fc.oneof(
    { arbitrary: operation, weight: 4 },
    fc.record({ type: fc.constant('txn'), compare: few(compare), success: few(operation), failure: few(operation) }),
    fc.record({ type: fc.constant('leaseRevoke'), id: lease }),
  );
  await fc.assert(
    fc.property(anyRequest, (request) => {
      const command = requestForms(request, []).etcdctl;
      fc.pre(command !== undefined);
      expect(requestOf(command), command).toEqual(request);
    }),
    { numRuns: scaled(300) },
  );
});

it('decodes the gRPC bytes and the JSON of any request to that request', { tags: 'long' }, async () => {
  const anyRequest = fc.oneof(...[...new Set(UNARY_METHODS.values())].map((type) => anyMessage<UnaryRequest>(REQUESTS[type], 3)));
  await fc.assert(
    fc.property(anyRequest, (request) => {
      const { json, grpc, hidesPassword } = requestForms(request, ['http://n2:2379']);
      const type = UNARY_METHODS.get(json?.path.slice('/v3'.length) ?? '');
      if (json === undefined || grpc === undefined || type === undefined) throw new Error(`no forms of ${request.type}`);
      const descriptor: ProtoMessage = REQUESTS[type];
      const expected = { ok: true, value: hidesPassword ? { ...request, password: 'PASSWORD' } : request };
      const message = grpc.framed.slice(5);
      expect(Buffer.from(grpc.framed, 'latin1').readUIntBE(0, 5)).toBe(message.length);
      expect(decode(descriptor, message)).toEqual(expected);
      expect(grpc.fields.map(({ prefix, payload }) => prefix + payload).join('')).toBe(message);
      expect(decodeProtoJson(descriptor, utf8Encode(json.body))).toEqual(expected);
      expect(tokenize(json.curl)).toMatchObject({ value: { words: ['curl', `http://n2:2379${json.path}`, '-d', json.body] } });
    }),
    { numRuns: scaled(60) },
  );
});

it('writes binary keys and values as text that a shell turns back into those bytes', () => {
  expect(requestForms(put("\xff'", 'a\nb'), []).etcdctl).toBe("etcdctl put $'\\xff\\x27' $'a\\x0ab'");
  expect(requestForms(put('k', '\0%'), []).etcdctl).toBe("printf '\\x00\\x25' | etcdctl put k");
  expect(requestForms(put('\0k', 'v'), []).etcdctl).toBeUndefined();
  expect(requestForms(put('\xff', 'v'), []).grpc?.fields[0]).toMatchObject({ name: 'key', value: '"\\xff"' });
  expect(readableBytes(utf8Encode('颜色'.repeat(100)), 4)).toBe('"颜色"… (600 B)');
});

it('shows no password', () => {
  const forms = requestForms({ type: 'authUserAdd', name: 'alice', password: 'hunter2', noPassword: false }, [], 'root');
  expect(forms.etcdctl).toBe('etcdctl --user=root user add alice');
  expect(JSON.stringify(forms)).not.toContain('hunter2');
});

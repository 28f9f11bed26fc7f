/**
 * Tests the JSON gateway and status endpoints. Replays HTTP sessions recorded from a real etcd 3.6.14 (testdata/gateway, in the
 * format of tests/recorded/etcdctl) that cover JSON edge cases, streams, status endpoints, auth, locks and elections. Then checks
 * properties of the codec against simple reference implementations.
 *
 * @module-tag long
 */
import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { base64Encode, utf8Encode } from '../../../src/base/index.ts';
import { readSession } from '../../../src/cli/transcript/readSessionFile.ts';
import { playSession } from '../../../src/cli/transcript/sessionPlayer.ts';
import { scanJson } from '../../../src/console/gateway/goJson.ts';
import * as lockMessages from '../../../src/console/gateway/lockMessages.ts';
import { decodeProtoJson, encodeProtoJson, readBase64 } from '../../../src/console/gateway/protoJson.ts';
import type { ProtoMessage } from '../../../src/engine/server/codec/descriptor.ts';
import { REQUESTS, RESPONSES, WatchRequest } from '../../../src/engine/server/codec/messages.ts';
import { scaled } from '../../scale.ts';
import { anyMessage } from '../anyMessage.ts';

interface Transcript {
  readonly head: unknown;
  readonly records: readonly { readonly group?: unknown; readonly response?: unknown }[];
}

/** tests/recorded/etcdctl/normalize.mjs. */
interface Normalizer {
  normalize(played: Transcript, options: { readonly dropClientLog: boolean }): Transcript;
  diff(a: Transcript, b: Transcript): readonly { readonly key: string }[];
}

/** Expected differences by file and step, with their reasons. */
const ALLOWED: ReadonlyMap<string, string> = new Map([
  ['services.json 5', 'members come in the order of their ids, and a new one has an id by its clock'],
]);

describe('recorded from a real etcd', async () => {
  const { normalize, diff }: Normalizer = await import(new URL('../../recorded/etcdctl/normalize.mjs', import.meta.url).href);
  const folder = new URL('../testdata/gateway/', import.meta.url);

  /** Tokens are drawn at random. */
  const withoutTokens = (played: Transcript): Transcript => ({
    ...played,
    records: played.records.map((record) => ({
      ...record,
      response: String(record.response ?? '').replace(/("token":")[^"]+/, '$1<TOKEN>'),
    })),
  });

  test.each(readdirSync(folder).sort())('%s', (name) => {
    const file = new URL(name, folder);
    const session = JSON.parse(readFileSync(file, 'utf8')) as Transcript; // our own recording
    const { head, records } = playSession(readSession(file.pathname));
    const group = session.records[0]?.group;
    const actual = { head, records: records.map((record) => ({ ...record, group })) };
    const options = { dropClientLog: true };
    const differences = diff(normalize(withoutTokens(session), options), normalize(withoutTokens(actual), options));
    const stepOf = (key: string) => `${name} ${(JSON.parse(key) as readonly unknown[])[1]}`; // [group, step, …]
    expect(differences.filter(({ key }) => !ALLOWED.has(stepOf(key)))).toEqual([]);
    expect(records.length).toBe(session.records.length);
    expect(records.length).toBeGreaterThan(40);
  });
});

/** Every message that the gateway reads or writes. */
const MESSAGES: [string, ProtoMessage][] = Object.entries({
  WatchRequest,
  ...lockMessages,
  ...REQUESTS,
  ...Object.fromEntries(Object.entries(RESPONSES).map(([type, message]) => [`answer to ${type}`, message])),
});

describe('protojson', () => {
  test.each(MESSAGES)('%s: round-trips', async (_, type) => {
    await fc.assert(
      fc.property(anyMessage(type, 3), (value) => {
        const text = encodeProtoJson(type, value);
        expect(scanJson(text, 0)).toEqual({ ok: true, value: { start: 0, end: text.length } });
        expect(decodeProtoJson(type, text)).toEqual({ ok: true, value });
      }),
      { numRuns: scaled(60) },
    );
  });

  test('camelCase names, unquoted numbers, whitespace and unknown fields give the same message', async () => {
    const type = REQUESTS.range;
    await fc.assert(
      fc.property(anyMessage(type, 1), fc.constantFrom('', ' ', '\n', '\t \r\n'), (range, blank) => {
        const parts = type.fields.map(({ name, property, kind, enumNames }) => {
          const camel = name.replace(/_(.)/g, (_match, letter: string) => letter.toUpperCase());
          const value = range[property as keyof typeof range];
          const text =
            kind === 'bytes' ? `"${base64Encode(String(value))}"` : kind === 'enum' ? enumNames.indexOf(String(value)) : value;
          return `${blank}"${camel}"${blank}:${blank}${text}${blank}`;
        });
        const text = `{${['"unknown":{"a":[1,{"b":null}]}', ...parts].join(',')}}`;
        expect(decodeProtoJson(type, text)).toEqual({ ok: true, value: range });
      }),
    );
  });

  test('excessive nesting is rejected without a crash', () => {
    const depth = 50_000;
    const deep = `${'{"success":[{"request_txn":'.repeat(depth)}{}${'}]}'.repeat(depth)}`;
    expect(decodeProtoJson(REQUESTS.txn, deep)).toEqual({ ok: false, error: 'proto: exceeded max recursion depth' });
    expect(scanJson('['.repeat(20_000), 0)).toEqual({ ok: false, error: "invalid character '[' exceeded max depth" });
  });
});

describe('JSON values', () => {
  test('the scanner accepts the same values as JSON.parse', async () => {
    const malformed = fc.string({ unit: fc.constantFrom(...'{}[]",:\\ \n0123456789.eE+-truefalsn/u'), maxLength: 12 });
    await fc.assert(
      fc.property(
        fc.oneof(
          malformed,
          fc.json().map(utf8Encode),
          fc.json().chain((text) => mutated(utf8Encode(text))),
        ),
        (text) => {
          const found = scanJson(text, 0);
          if (!found.ok) expect(() => JSON.parse(text)).toThrow();
          else if (found.value === undefined) expect(text.trim()).toBe('');
          else expect(() => JSON.parse(text.slice(found.value?.start, found.value?.end))).not.toThrow();
          // Where JSON.parse takes the whole, so does the scan.
          if (parses(text)) expect(found.ok && found.value?.end === text.trimEnd().length).toBe(true);
        },
      ),
      { numRuns: scaled(3_000) },
    );
  });

  test('any input decodes or fails with a protojson error', async () => {
    await fc.assert(
      fc.property(fc.json().map(utf8Encode), (text) => {
        const read = decodeProtoJson(REQUESTS.txn, text);
        if (!read.ok) expect(read.error).toMatch(/^proto: (?:syntax error )?(?:\(line \d+:\d+\): |unexpected EOF)/);
      }),
    );
  });
});

function mutated(text: string): fc.Arbitrary<string> {
  return fc.tuple(fc.nat(text.length), fc.nat(3)).map(([at, size]) => text.slice(0, at) + text.slice(at + size));
}

function parses(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

test('base64: standard or URL-safe, padded or not', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (array) => {
      const bytes = String.fromCharCode(...array);
      const standard = base64Encode(bytes);
      const url = standard.replace(/\+/g, '-').replace(/\//g, '_');
      for (const text of [standard, standard.replace(/=/g, ''), url, url.replace(/=/g, '')]) expect(readBase64(text)).toBe(bytes);
    }),
  );
});

/**
 * Compares command lookup, flag parsing and errors with those of a real etcdctl 3.6.14 on random command lines, recorded with no
 * server and `--command-timeout=1ms`. For help only the topic was recorded; the recorded sessions test its layout.
 *
 * @module-tag long
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prefixEnd } from '../../src/base/index.ts';
import { loadNormalize, run, stubTarget } from './support.ts';

interface Line {
  readonly args: readonly string[];
  readonly exit: number;
  readonly stderr: string;
  readonly help?: string;
  readonly stdout?: string;
}

// The file is our own, so its shape is not checked.
const lines = JSON.parse(readFileSync(new URL('testdata/commandLines.json', import.meta.url), 'utf8')) as readonly Line[];

test(`${lines.length} recorded command lines`, () => {
  expect(lines.length).toBeGreaterThan(300);
  for (const line of lines) {
    const result = run(
      line.args,
      stubTarget(() => ({ ok: false, error: { code: 'deadlineExceeded' } })),
    );
    const help = /^NAME:\n {2}(.*?) - /.exec(result.stdout)?.[1];
    const actual = {
      args: line.args,
      exit: result.exit,
      stderr: result.stderr,
      ...(help === undefined ? { stdout: result.stdout } : { help }),
    };
    expect(actual).toEqual(line);
  }
});

const more = readLines<Line>('moreCommandLines.json');

test(`${more.length} other command lines, without a server`, () => {
  expect(more.length).toBeGreaterThan(600);
  for (const line of more) {
    const result = run(
      line.args,
      stubTarget(() => ({ ok: false, error: { code: 'deadlineExceeded' } })),
      { env: { ETCDCTL_ENDPOINTS: '127.0.0.1:1' } },
    );
    const help = /^NAME:\n {2}(.*?) - /.exec(result.stdout)?.[1];
    const actual = {
      args: line.args,
      exit: result.exit,
      stderr: withoutLog(result.stderr).replace(/took [\d.]+[µm]?s/g, 'took T'),
      ...(help === undefined ? { stdout: result.stdout } : { help }),
    };
    expect(actual).toEqual(line);
  }
});

interface TxnLine {
  readonly kind: 'compare' | 'operation';
  readonly line: string;
  /** null: the line was valid, and etcdctl waited for a member. */
  readonly exit: number | null;
  readonly stderr: string;
}

const txnLines = readLines<TxnLine>('txnLines.json');

test(`${txnLines.length} lines of txn`, async () => {
  const normalize = await loadNormalize();
  const shape = (stderr: string) => {
    const record = { group: '', n: 1, args: ['txn'], stdout: '', stderr, exit: 0 };
    return normalize({ head: {}, records: [record] }, { dropClientLog: true }).records[0]?.stderr;
  };
  for (const { kind, line, exit, stderr } of txnLines) {
    const target = stubTarget(() => ({ ok: false, error: { code: 'deadlineExceeded' } }));
    const result = run(['txn'], target, { stdin: kind === 'compare' ? `${line}\n\n\n\n` : `\n${line}\n\n\n` });
    const isTxnSent = target.requests.some(({ type }) => type === 'txn');
    expect([line, isTxnSent ? null : result.exit, isTxnSent ? '' : shape(result.stderr)]).toEqual([line, exit, shape(stderr)]);
  }
});

/** The client library's own lines. */
function withoutLog(stderr: string): string {
  return stderr
    .split('\n')
    .filter((line) => !line.startsWith('{"level":'))
    .join('\n');
}

function readLines<T>(file: string): readonly T[] {
  return JSON.parse(readFileSync(new URL(`testdata/${file}`, import.meta.url), 'utf8')) as readonly T[]; // written by us
}

test('an unknown help topic is quoted as Go does', () => {
  const result = run(
    ['help', 'bogus', 'a`', 'b"c', 'x'],
    stubTarget(() => ({ ok: false, error: { code: 'stopped' } })),
  );
  expect(result.stderr).toBe('Unknown help topic [`bogus` "a`" `b"c` `x`]\n');
});

test('the end of a prefix', () => {
  expect(prefixEnd('a')).toBe('b');
  expect(prefixEnd('a\xff')).toBe('b');
  expect(prefixEnd('a\xfe')).toBe('a\xff');
  expect(prefixEnd('\xff\xff')).toBe('\0');
});

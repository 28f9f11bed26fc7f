import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterAll, describe, expect, it } from 'vitest';
import { parseCommandLine, UsageError } from '../../src/cli/shared/parseArguments.ts';
import { readRun } from '../../src/cli/shared/readRunFile.ts';
import { writeLines } from '../../src/cli/shared/writeLines.ts';
import { TRACE_OPTIONS, traceLines } from '../../src/cli/trace/traceLines.ts';
import { advanceInline, createInlineRun, MESSAGE_CODE, ROW_KIND, SECOND } from '../../src/sim/index.ts';
import { scriptOf } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'trace-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function fileOf(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const SPECIAL_CHARACTERS = 'a;b #1; %%{x}%% "q" <br> wrap: $$x$$\nend\u2028数';
/** n1 is elected, then cut off with a put that n2's election overwrites. The run crosses the first checkpoint, at 10 s. */
const RUN = JSON.stringify({
  format: 'etcdscope run 1',
  scenario: { members: 3 },
  journal: [
    { at: 0.1, electionTimeout: [1] },
    { at: 7, get: 'k', to: 2 },
    { at: 7.5, put: ['forwarded', '1'], to: 3 },
    { at: 8, put: ['k', SPECIAL_CHARACTERS] },
    { at: 8.5, cut: '1-2,3' },
    { at: 8.6, put: ['k', 'lost'] },
    { at: 10, electionTimeout: [2] },
    { at: 11, heal: 'all' },
    { at: 11.5, stop: 3 },
  ],
  end: 12,
});
const PATH = fileOf('run.etcdscope.json', RUN);

function trace(...argv: string[]): { lines: string[]; warnings: string[] } {
  const warnings: string[] = [];
  return { lines: [...traceLines(parseCommandLine(argv, TRACE_OPTIONS), (text) => warnings.push(text))], warnings };
}

interface Line {
  readonly id: string;
  readonly at: number;
  readonly kind: string;
  readonly cause: string | null;
  readonly [field: string]: unknown;
}

let cached: string[] | undefined;
const wholeRun = () => (cached ??= trace(PATH).lines);
const parse = (line: string): Line => JSON.parse(line);

describe('json', { tags: 'long' }, () => {
  it('has unique ids, ascending times, and causes that come earlier', () => {
    const seen = new Set<string | null>([null]);
    let time = 0;
    for (const { id, at, cause } of wholeRun().map(parse)) {
      expect([id, seen.has(id), seen.has(cause), at >= time]).toEqual([id, false, true, true]);
      seen.add(id);
      time = at;
    }
    expect(time).toBeGreaterThan(11.9);
  });

  it('has every Raft message of the run, with all its fields', () => {
    const { scenario, journal, end } = readRun(PATH, 'trace');
    const { rows } = advanceInline(createInlineRun(scenario, { journal }), end + 1);
    const sent = rows.filter(({ kind, p }) => kind === ROW_KIND.send && p !== MESSAGE_CODE.other);
    const messages = wholeRun()
      .map(parse)
      .filter(({ kind }) => kind === 'message');
    expect(messages.map(({ at, from, to, term, entries }) => [at, from, to, term, Array.isArray(entries)])).toEqual(
      sent.map(({ time, a, b, term }) => [time / SECOND, a, b, term, true]),
    );
    expect(new Set(messages.map((message) => Object.keys(message).join()))).toEqual(
      new Set(['id,at,kind,cause,type,from,to,term,logTerm,index,commit,entries,reject,rejectHint']),
    );
    expect(messages.find(({ at, type }) => at > 8 && type === 'MsgApp')).toMatchObject({
      from: 1,
      reject: false,
      entries: [{ request: 'put', key: 'k', value: SPECIAL_CHARACTERS }],
    });
    expect(messages.find(({ type }) => type === 'MsgReadIndex')).toMatchObject({ entries: [{ request: 'readIndex' }] });
    expect(wholeRun().join('')).not.toMatch(/[\n\u2028]/);
  });

  it('prints the same lines for a range as for the whole run, with both ends', () => {
    const { lines } = trace(PATH, '--from', '8600ms', '--to', '00:11.000');
    expect(lines).toEqual(wholeRun().filter((line) => parse(line).at >= 8.6 && parse(line).at <= 11));
  });

  it('stops at the end of the run, and says so', () => {
    const { lines, warnings } = trace(PATH, '--from', '13');
    expect([lines, warnings]).toEqual([[], [expect.stringContaining('the run ends at 12 s')]]);
  });
});

it('writes ShiViz clocks that count from 1 and follow exactly the messages', { tags: 'long' }, () => {
  const [pattern, delimiter, ...log] = trace(PATH, '--from', '8.005', '--format', 'shiviz').lines;
  const events = wholeRun()
    .map(parse)
    .filter(({ at }) => at >= 8.005);
  const matches = [...log.join('\n').matchAll(new RegExp(`^${pattern}$`, 'gm'))];
  expect([delimiter, matches.length, log.length]).toEqual(['', events.length, 2 * events.length]);
  type Clock = Record<string, number>;
  const latest = new Map<string, Clock>();
  const messageClocks = new Map<string | null, Clock>();
  for (const [i, { id, kind, cause }] of events.entries()) {
    const { host = '', clock = '' } = matches[i]?.groups ?? {};
    const expected: Clock = { ...latest.get(host) };
    for (const [other, time] of Object.entries(messageClocks.get(cause) ?? {}))
      expected[other] = Math.max(time, expected[other] ?? 0);
    expected[host] = (latest.get(host)?.[host] ?? 0) + 1;
    expect(JSON.parse(clock), id).toEqual(expected);
    latest.set(host, expected);
    if (['message', 'request', 'response'].includes(kind)) messageClocks.set(id, expected);
  }
  expect([...latest.keys()].sort()).toEqual(['c1', 'n1', 'n2', 'n3', 'user']);
  expect(Object.keys(latest.get('c1') ?? {})).toContain('n1');
});

describe('mermaid', { tags: 'long' }, () => {
  it("draws requests, messages, losses and faults, and escapes the user's text", () => {
    const { lines, warnings } = trace(PATH, '--from', '8', '--to', '8.7', '--format', 'mermaid');
    expect(warnings).toEqual([]);
    expect(lines.slice(0, 6)).toEqual([
      'sequenceDiagram',
      '  actor c1 as Client 1',
      '  participant n1',
      '  participant n2',
      '  participant n3',
      expect.stringMatching(/^ {2}c1->>n1: put k a#59;b #35;1#59; #37;#37;\{x\}#37;#37; #34;q#34; #60;br#62; wrap#58; #36;#36;x/),
    ]);
    const order = [/n1: append/, /n1->>n2: MsgApp/, /n2: fsync/, /n2-->>n1: MsgAppResp/, /n1: apply/, /n1-->>c1: OK/].map((step) =>
      lines.findIndex((line) => step.test(line)),
    );
    expect([0, ...order]).toEqual([0, ...order].toSorted((a, b) => a - b));
    expect(lines).toContain('  Note over n1,n3: Cut links (n1 | n2, n3)');
    expect(lines).toContainEqual(expect.stringMatching(/^ {2}n1-xn2: MsgApp \(term \d, entry \d+, lost\)$/));
    expect(lines.join('').replace(/#\d+;/g, '')).not.toMatch(/[#;%"<\n\u2028]/);
  });

  it('marks a message as lost although the loss comes after the range', () => {
    const journal = [
      { at: 0.1, electionTimeout: [1] },
      { at: 0.5, slow: '1>2', latency: 2 },
      { at: 2.2, cut: '1>2' },
    ];
    const path = fileOf('slow.json', JSON.stringify({ format: 'etcdscope run 1', scenario: { members: 3 }, journal }));
    const { lines } = trace(path, '--from', '0.6', '--to', '0.7', '--format', 'mermaid');
    expect(lines).toContainEqual(expect.stringMatching(/^ {2}n1-xn2: MsgHeartbeat/));
  });

  it('warns when the text is longer than Mermaid draws by default', () => {
    const path = fileOf('nine.json', '{"format": "etcdscope run 1", "scenario": {"members": 9}, "end": 10}');
    const { lines, warnings } = trace(path, '--format', 'mermaid');
    expect(warnings).toEqual([expect.stringContaining(`has ${lines.join('\n').length + 1} characters`)]);
  });
});

describe('bad input', () => {
  it.each([
    [[], 'no run file given'],
    [[PATH, 'other.json'], 'not also other.json'],
    [[PATH, '--from', '3', '--to', '2'], '--from 3 is after --to 2'],
    [[PATH, '--from', '-1'], '--from is a time of 0 seconds or more'],
    [[PATH, '--to', '2,5'], 'not "2,5"'],
    [[PATH, '--to', '2h'], 'not "2h"'],
    [[PATH, '--format', 'toString'], '--format is json, mermaid or shiviz'],
    [[folder], 'is a folder'],
    [[join(folder, 'missing.json')], 'no such file'],
    [[fileOf('cut.json', RUN.slice(0, 40))], 'cut.json'],
  ])('refuses %j before it prints anything', (argv, message) => {
    const start = () => traceLines(parseCommandLine(argv, TRACE_OPTIONS), () => {});
    expect(start).toThrow(UsageError);
    expect(start).toThrow(message);
  });

  it('reads UTF-16 with a BOM and CRLF', () => {
    const path = fileOf('utf16.json', Buffer.from(`\ufeff${RUN.replaceAll('},', '},\r\n')}`, 'utf16le'));
    expect(trace(path, '--to', '0.2').lines).toEqual(trace(PATH, '--to', '0.2').lines);
  });
});

describe('output', () => {
  it('computes no more lines while a write is pending, and reports a failed write', async () => {
    let computed = 0;
    function* lines() {
      for (;;) yield `line ${computed++}`;
    }
    const pending: ((error: Error) => void)[] = [];
    const written = writeLines(lines(), new Writable({ write: (_chunk, _encoding, done) => void pending.push(done) }));
    const before = computed;
    await new Promise(setImmediate);
    expect([computed, pending.length]).toEqual([before, 1]);
    pending[0]?.(new Error('disk full'));
    expect(await written).toEqual(new Error('disk full'));
  });

  it('ends quietly when the reader closes the pipe', { tags: 'long' }, async () => {
    const path = fileOf('day.json', '{"format": "etcdscope run 1", "end": 86400}');
    const child = spawn(process.execPath, [scriptOf('trace'), path]);
    let stderr = '';
    child.stderr.on('data', (data) => (stderr += data));
    await once(child.stdout, 'data');
    child.stdout.destroy();
    expect([(await once(child, 'close'))[0], stderr]).toEqual([0, '']);
  });
});

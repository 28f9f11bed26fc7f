/**
 * Replays the sessions recorded from a real etcd 3.6.14 (tests/recorded/etcdctl/README.md) on the simulated cluster, and compares
 * the output of every command and HTTP request, including the log lines of etcd's client library.
 *
 * @module-tag long
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSession } from '../../src/cli/transcript/readSessionFile.ts';
import { playSession } from '../../src/cli/transcript/sessionPlayer.ts';
import { advanceInline, checkReleased, createInlineRun, createMonitor, type InlineRun } from '../../src/sim/index.ts';

interface Transcript {
  readonly head: unknown;
  readonly records: readonly { readonly group?: unknown; readonly n?: unknown }[];
}

interface Difference {
  readonly key: string;
  readonly field?: string;
}

/** tests/recorded/etcdctl/normalize.mjs: both sides go through it. */
interface Normalizer {
  normalize(played: Transcript, options: { readonly dropClientLog: boolean }): Transcript;
  diff(a: Transcript, b: Transcript): readonly Difference[];
}

/** Accepted differences, as `session: step field`, each with its reason. */
const ALLOWED: ReadonlyMap<string, string> = new Map([
  [
    'http_rest.json: ["http_rest",59,""] response',
    "members are listed in the order of their ids, and the new one's comes from the clock",
  ],
  [
    'auth_watch.3.json: ["auth_watch",18,""] stderr',
    'only in the log: with two endpoints chance says which calls meet the member that no longer knows the token',
  ],
  ['endpoints.3.json: ["endpoints",55,""] stderr', 'a port with a trailing space is a service name, which does not resolve'],
]);

/** The sessions in which etcd's members diverge, with the error of the transaction that causes it (docs/dev/simulation.md). */
const DIVERGING: ReadonlyMap<string, string> = new Map([
  ['random_0203.3.json', 'compacted'],
  ['random_0204.3.json', 'compacted'],
  ['random_650211.3.json', 'futureRevision'],
  ['random_650214.3.json', 'compacted'],
]);

/**
 * Replays a run under the invariant monitor, and returns its first violation with the entry at that index and its call's outcome.
 */
function firstViolationOf({ kernel: { scenario, journal, now } }: InlineRun): object {
  const run = createInlineRun(scenario, { journal });
  const monitor = createMonitor(run);
  const released = advanceInline(run, now);
  checkReleased(monitor, released);
  const [violation] = monitor.findings.violations;
  const entry = released.entries.find(({ index }) => index === violation?.index);
  return { rule: violation?.rule, kind: entry?.kind, end: released.notifications.findLast(({ call }) => call === entry?.call) };
}

const recorded = new URL('../recorded/etcdctl/', import.meta.url);
const { normalize, diff }: Normalizer = await import(new URL('normalize.mjs', recorded).href);
const names = readdirSync(new URL('sessions', recorded)).sort();
let compared = 0;
let logged = 0;

test.each(names)('%s', (name) => {
  const file = new URL(`sessions/${name}`, recorded);
  // Whether the client or the server notices a deadline first is a race.
  const text = readFileSync(file, 'utf8').replaceAll(
    'stream terminated by RST_STREAM with error code: CANCEL',
    'context deadline exceeded',
  );
  const session = JSON.parse(text) as Transcript; // our own recording
  let run: InlineRun | undefined;
  const { head, records } = playSession(readSession(file.pathname), (_, played) => {
    run = played;
  });
  const actualRecords = records.map((record) => ({ ...record, group: session.records[0]?.group }));
  const options = { dropClientLog: false };
  const differences = diff(normalize(session, options), normalize({ head, records: actualRecords }, options));
  expect(differences.filter(({ key, field }) => !ALLOWED.has(`${name}: ${key} ${field}`))).toEqual([]);
  expect(records.length).toBe(session.records.length);
  const code = DIVERGING.get(name);
  if (code !== undefined)
    expect(run && firstViolationOf(run)).toMatchObject({
      rule: 'replicaAgreement',
      kind: 'txn',
      end: { outcome: { error: { code } } },
    });
  compared += records.length;
  logged += text.split('retrying of unary invoker failed').length - 1;
});

/**
 * Sessions recorded for the page's console (tests/e2e/recordedSessions.spec.ts types some of them), without the client's log lines.
 */
const typed = new URL('../e2e/typed/', import.meta.url);

test.each(readdirSync(typed).sort())('typed: %s', (name) => {
  const session = JSON.parse(readFileSync(new URL(name, typed), 'utf8')) as Transcript; // our own recording
  const { head, records } = playSession(readSession(new URL(name, typed).pathname));
  const actualRecords = records.map((record) => ({ ...record, group: session.records[0]?.group }));
  const options = { dropClientLog: true };
  expect(diff(normalize(session, options), normalize({ head, records: actualRecords }, options))).toEqual([]);
  expect(records.length).toBe(session.records.length);
});

test('all recorded sessions were found', () => {
  expect(names).toHaveLength(94);
  expect(compared).toBe(3_262);
  expect(logged).toBe(302);
});

/** Files and links from earlier releases still open and produce the same digests (tests/recorded/runs/README.md). */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeRunLink, readRunFile, type SavedRun } from '../../src/runs/index.ts';
import { play } from './play.ts';

const FOLDER = new URL('../recorded/runs/', import.meta.url);
const LINKS: Readonly<Record<string, string>> = JSON.parse(readFileSync(new URL('links.json', FOLDER), 'utf8')); // by name
const NAMES = readdirSync(FOLDER).flatMap((file) => /^(.*)\.etcdscope\.json$/.exec(file)?.[1] ?? []);

/** Digests that have changed since, by name and time (µs), each with the correction that caused it. */
const CORRECTED: Readonly<Record<string, { readonly digest: string; readonly why: string }>> = {};

function open(name: string): SavedRun {
  const read = readRunFile(readFileSync(new URL(`${name}.etcdscope.json`, FOLDER), 'latin1'));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value.run;
}

it('keeps the defaults of version 1', () => {
  const read = readRunFile('{"format": "etcdscope run 1"}');
  expect(read.ok && read.value.run.scenario).toEqual({
    seed: 1,
    members: 5,
    epoch: 1_767_225_600_000,
    latency: 10_000,
    jitter: 2_000,
    uneven: {},
    clientLatency: 1_000,
    diskSync: 2_000,
    storageWrites: 'sync',
    preVote: true,
    checkQuorum: true,
    boot: 'etcd',
    snapshotCount: 10_000,
    catchUpEntries: 5_000,
    quotaBytes: 0,
    bandwidth: 10_000_000,
    naming: 'explorer',
  });
});

describe.each(NAMES)('%s', (name) => {
  it('opens from its file and from its link', () => {
    expect(decodeRunLink(LINKS[name] ?? '')).toEqual({ ok: true, value: { run: open(name), ignored: [] } });
  });
  it('produces the recorded digests', { tags: 'long' }, () => {
    const run = open(name);
    expect(run.digests.at(-1)?.at).toBe(run.end);
    for (const { at, digest } of run.digests) {
      expect([at, play(run, at).result]).toEqual([at, CORRECTED[`${name} ${at}`]?.digest ?? digest]);
    }
  });
});

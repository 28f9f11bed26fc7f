/**
 * A corrupted file or link is either rejected with a located error or read as a playable run. The reader never throws and never
 * reads past its input.
 */
import { describe, expect, it } from 'vitest';
import { below, createPrng, fail, type Prng, type Result } from '../../src/base/index.ts';
import { compress, decompress } from '../../src/runs/compression/arithmeticCoder.ts';
import { primedModel } from '../../src/runs/compression/primingText.ts';
import { decodeRunLink, encodeRunLink, type ReadRun, type RunReadError, readRunFile, writeRunFile } from '../../src/runs/index.ts';
import { assertScenario, createInlineRun } from '../../src/sim/index.ts';
import { PROPERTY_SEED, scaled } from '../scale.ts';
import { longDemo, preparedState } from './lectures.ts';

type Read = Result<ReadRun, RunReadError>;
const RUNS = [preparedState(1), longDemo(2, 12)];
const FILES = RUNS.map((run) => writeRunFile(run));
const LINKS = RUNS.map((run) => {
  const address = encodeRunLink(run);
  return address.ok ? address.value : '';
});

/** Applies one to three mutations: characters replaced, inserted, deleted or duplicated, or a truncation. */
function damage(text: string, prng: Prng, letters: string): string {
  let damaged = text;
  for (let edits = 1 + below(prng, 3); edits > 0; edits--) {
    const at = below(prng, damaged.length + 1);
    const letter = letters[below(prng, letters.length)] ?? '';
    const length = below(prng, 12);
    const head = damaged.slice(0, at);
    const tail = damaged.slice(at);
    const mutations = [
      head + letter + tail.slice(1),
      head + letter + tail,
      head + tail.slice(length),
      head + tail.slice(0, length) + tail,
      head,
    ];
    damaged = mutations[below(prng, below(prng, 4) === 0 ? 5 : 4)] ?? '';
  }
  return damaged;
}

/** Counts the outcomes. */
function checkResult(read: Read, counts: Map<string, number>): void {
  const code = read.ok ? 'run' : read.error.code === 'content' ? `content ${read.error.problem.code}` : read.error.code;
  counts.set(code, (counts.get(code) ?? 0) + 1);
  if (!read.ok) return;
  const { scenario, journal } = read.value.run;
  assertScenario(scenario);
  createInlineRun(scenario, { journal });
}

function damageMany(texts: readonly string[], letters: string, count: number, read: (text: string) => Read): Map<string, number> {
  const counts = new Map<string, number>();
  const prng = createPrng(count, 'damage');
  for (let i = 0; i < count; i++) {
    const text = damage(texts[i % texts.length] ?? '', prng, letters);
    if (!texts.includes(text)) checkResult(read(text), counts);
  }
  return counts;
}

const MUTATIONS = scaled(5_000);
const IN_FILES = '{}[]",:0123456789.-eE\\ \n\0\xffatsnu';
const IN_LINKS = 'ABCxyz019-_.% ';

describe('a damaged link', () => {
  /** White space and trailing punctuation are harmless and must yield the same run. */
  const readLink = (text: string): Read => {
    const read = decodeRunLink(text);
    if (read.ok) expect(RUNS).toContainEqual(read.value.run);
    return read;
  };
  it('is refused', () => {
    expect(damageMany(LINKS, IN_LINKS, 100, readLink).get('damaged')).toBeGreaterThan(90);
  });
  it('is refused, thousands of times', { tags: 'long' }, () => {
    expect(damageMany(LINKS, IN_LINKS, MUTATIONS, readLink).get('damaged')).toBeGreaterThan(0.9 * MUTATIONS);
  });
  it('is refused at each length', () => {
    const link = LINKS[0] ?? '';
    for (let length = 0; length < link.length; length++) {
      expect(decodeRunLink(link.slice(0, length))).toEqual({ ok: false, error: { code: 'damaged' } });
    }
  });
});

describe('a crafted link', () => {
  it('is decoded only up to the size limit', { tags: 'long' }, () => {
    const endless = compress(' '.repeat(5_000), primedModel());
    expect(endless.length).toBeLessThan(100);
    expect(decompress(endless, primedModel(), 5_000)).toHaveLength(5_000);
    expect(decompress(endless, primedModel(), 4_999)).toBeUndefined();
  });
  it('is rejected or read as a run, whatever its bytes', { tags: 'long' }, () => {
    const prng = createPrng(PROPERTY_SEED, 'bytes');
    const counts = new Map<string, number>();
    for (let i = 0; i < scaled(100); i++) {
      const bytes = Array.from({ length: below(prng, 60) }, () => String.fromCharCode(below(prng, 256))).join('');
      const text = decompress(bytes, primedModel(), 2_000);
      checkResult(text === undefined ? fail({ code: 'damaged' }) : readRunFile(text), counts);
    }
    expect(counts.get('run') ?? 0).toBe(0);
  });
});

describe('a damaged file', () => {
  it('is refused, or another run', () => {
    expect(damageMany(FILES, IN_FILES, 100, readRunFile).size).toBeGreaterThan(3);
  });
  it('is refused, or another run, thousands of times', { tags: 'long' }, () => {
    const counts = damageMany(FILES, IN_FILES, MUTATIONS, readRunFile);
    // Every kind of error occurred, and some mutations changed only a number.
    for (const code of ['run', 'syntax', 'encoding', 'foreign', 'content unknown', 'content kind', 'content order', 'content act'])
      expect(counts.get(code), code).toBeGreaterThan(MUTATIONS / 2_000);
  });
});

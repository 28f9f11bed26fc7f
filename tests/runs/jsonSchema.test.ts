/**
 * The JSON Schema agrees with the reader: files are mutated in one place, and the schema must reject exactly those that the reader
 * rejects. `npx vitest run tests/runs/jsonSchema.test.ts -u` regenerates the file in `public/`.
 */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { below, createPrng, type Prng, utf8Decode, utf8Encode } from '../../src/base/index.ts';
import { type Problem, readRunFile, runSchema, writeRunFile } from '../../src/runs/index.ts';
import { scaled } from '../scale.ts';
import { anyRun } from './anyRun.ts';
import { isValid } from './jsonSchema.ts';
import { longDemo } from './lectures.ts';

/** Problems that span several fields, which a schema cannot express. */
const BEYOND_SCHEMA: readonly Problem['code'][] = ['order', 'twice', 'latency', 'logs', 'flags', 'snapshot', 'answer'];
const SCHEMA = runSchema(1);

it.each([1, 2, 3, 4] as const)('is as released for version %d', (version) => {
  expect(runSchema(version)).toEqual(
    JSON.parse(readFileSync(new URL(`../../public/run-${version}.schema.json`, import.meta.url), 'utf8')),
  );
});

it('is up to date in public/ for version 5', async () => {
  await expect(`${JSON.stringify(runSchema(5), undefined, 1)}\n`).toMatchFileSnapshot('../../public/run-5.schema.json');
});

const written = fc.property(anyRun, (run) => {
  expect(isValid(SCHEMA, JSON.parse(utf8Decode(writeRunFile(run))))).toBe(true);
});
it('takes what is written', () => fc.assert(written, { numRuns: scaled(3) }));
it('takes all that is written', { tags: 'long' }, () => fc.assert(written, { numRuns: scaled(150) }));

it('refuses what is refused', () => checkMutations([longDemo(1, 10)], 20));
it('refuses all that is refused', { tags: 'long' }, async () =>
  checkMutations(await fc.sample(anyRun, { numRuns: scaled(100) }), 1_000),
);

function checkMutations(runs: readonly Parameters<typeof writeRunFile>[0][], count: number): void {
  const files = runs.map((run) => utf8Decode(writeRunFile(run)));
  const prng = createPrng(count, 'schema');
  const verdicts = { taken: 0, refused: 0 };
  for (let i = 0; i < count; i++) {
    const changed = change(JSON.parse(files[i % files.length] ?? ''), prng);
    const text = JSON.stringify(changed);
    const read = readRunFile(utf8Encode(text));
    const problem = !read.ok && read.error.code === 'content' ? read.error.problem : undefined;
    const isBeyondSchema = problem !== undefined && (BEYOND_SCHEMA.includes(problem.code) || isLoop(problem));
    if (isBeyondSchema) continue;
    expect(isValid(SCHEMA, changed), `${JSON.stringify(read.ok || read.error)} ${text}`).toBe(read.ok);
    verdicts[read.ok ? 'taken' : 'refused']++;
  }
  expect(verdicts.taken).toBeGreaterThan(count / 20);
  expect(verdicts.refused).toBeGreaterThan(count / 3);
}

/** The schema's pattern cannot exclude a link from a member to itself. */
function isLoop(problem: Problem): boolean {
  return problem.code === 'kind' && problem.expected === 'links';
}

const OTHERS = [0, 1, -1, 2.5, 1e9, 12, '', 'x', '1-3', 'put', true, null, [], {}, ['a', 'b'], { base64: 'eA==' }, { en: 'a' }];
const NAMES = ['at', 'stop', 'x', 'members', 'text', 'type', 'key', 'wall', 'base64', '2', '1>3'];

/** Replaces a value, renames a key or deletes an item at a random position. */
function change(json: unknown, prng: Prng): unknown {
  if (typeof json !== 'object' || json === null || below(prng, 8) === 0) return OTHERS[below(prng, OTHERS.length)];
  const entries = Object.entries(json);
  const at = below(prng, entries.length + 1);
  const [name = NAMES[below(prng, NAMES.length)] ?? '', item] = entries[at] ?? [];
  const choice = below(prng, 10);
  if (Array.isArray(json)) return [...json.slice(0, at), ...(choice === 0 ? [] : [change(item, prng)]), ...json.slice(at + 1)];
  const rest = Object.fromEntries(entries.filter(([each]) => each !== name));
  if (choice === 0) return rest;
  return { ...rest, [choice === 1 ? (NAMES[below(prng, NAMES.length)] ?? '') : name]: change(item, prng) };
}

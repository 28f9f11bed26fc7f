/** Result digests are exported with a run if time and space allow, and compared in time order. */
import { expect, it } from 'vitest';
import { decodeRunLink, encodeRunLink, replaceHiddenPasswords, type SavedRun } from '../../../../src/runs/index.ts';
import { buildShareLink } from '../../../../src/ui/features/share/shareLink.ts';
import { addResultDigests, lastMatchingTime } from '../../../../src/ui/persistence/importExport/resultDigests.ts';
import type { RunHistory } from '../../../../src/workers/index.ts';
import { longDemo, preparedState } from '../../../runs/lectures.ts';

/** A stub run that answers `resultDigest`, the only query that the code under test sends. */
const runWithDigests = (digestAt: (at: number) => Promise<string>) => ({
  query: ((_name, at) => digestAt(at)) as RunHistory['query'],
});
/** A stub run whose digests differ from a given time on. */
const stubRun = (from = Number.POSITIVE_INFINITY, version = 1) =>
  runWithDigests(async (at) => `${version}:${at < from ? 'same' : 'changed'} ${at}`);
const marked: SavedRun = {
  ...preparedState(1),
  marks: [3_000_000, 3_000_000, 5_000_000].map((at) => ({ type: 'caption', at, text: 'Look' })),
};

it('computes digests at annotations and at the end, each once and in order', async () => {
  const { digests } = await addResultDigests(stubRun(), marked, 1_000);
  expect(digests.map(({ at }) => at)).toEqual([3_000_000, 5_000_000, marked.end]);
});

it('omits digests that time out, and those of a failed run', async () => {
  const never = runWithDigests(() => new Promise<string>(() => undefined));
  expect((await addResultDigests(never, marked, 1)).digests).toEqual([]);
  const failed = runWithDigests(() => Promise.reject(new Error('gone')));
  expect((await addResultDigests(failed, marked, 1_000)).digests).toEqual([]);
});

it('reports the last time at which the digests match', async () => {
  const { digests } = await addResultDigests(stubRun(), marked, 1_000);
  const after = (from: number) => lastMatchingTime(stubRun(from), digests);
  expect(await Promise.all([1, 3_000_001, 5_000_001, marked.end + 1].map(after))).toEqual([0, 3_000_000, 5_000_000, undefined]);
  // Digests of another version are not compared.
  expect(await lastMatchingTime(stubRun(1, 2), digests)).toBeUndefined();
});

it('adds digests to a link only while its QR code gets no denser', { tags: 'long' }, async () => {
  const digestsIn = async (run: SavedRun) => {
    const whole = await addResultDigests(
      runWithDigests(async (at) => `1:${'0123456789abcdef'.slice(at % 7)}${at}`),
      run,
      1_000,
    );
    const link = buildShareLink({ encodeRunLink, replaceHiddenPasswords }, whole, (address) => address);
    const read = decodeRunLink(link ?? '');
    return read.ok ? read.value.run.digests.length : undefined;
  };
  expect(await digestsIn(marked)).toBe(3);
  const many = Array.from({ length: 60 }, (_, i) => ({ type: 'caption', at: 1_000_000 + i * 1_000, text: '' }) as const);
  expect(await digestsIn({ ...marked, marks: many })).toBe(1);
  expect(await digestsIn(longDemo(1, 100))).toBe(1);
});

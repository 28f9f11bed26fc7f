/**
 * Saved runs: names and file names from arbitrary text, validation of stored summaries, and runs that the file format rejects.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { utf8Encode } from '../../../../src/base/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { readRunFile, toRunFile, writeRunFile } from '../../../../src/runs/index.ts';
import { thumbnailDataOf } from '../../../../src/ui/core/run/thumbnailData.ts';
import { exportWholeRun } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { fileNameOf } from '../../../../src/ui/persistence/importExport/runFile.ts';
import { MAX_NAME_LENGTH, normalizeName, parseSavedRunSummary } from '../../../../src/ui/persistence/savedRunSummary.ts';
import { preparedState } from '../../../runs/lectures.ts';
import { scaled } from '../../../scale.ts';
import { createSceneRun } from '../../inlineRun.ts';

const anyText = fc.oneof(fc.string({ unit: 'binary', maxLength: 300 }), fc.string({ unit: 'grapheme', maxLength: 300 }));

describe('a name', () => {
  it('is normalized to one line that fits a title', async () => {
    await fc.assert(
      fc.property(anyText, (typed) => {
        const title = normalizeName(typed);
        expect(title).toBe(title.trim());
        expect([...title].length).toBeLessThanOrEqual(MAX_NAME_LENGTH);
        expect(normalizeName(title)).toBe(title);
        // It round-trips through the run format.
        const file = toRunFile({ ...preparedState(1), title });
        expect(file.ok && readRunFile(file.value)).toMatchObject({
          ok: true,
          value: { run: { title: Buffer.from(title).toString() } },
        });
      }),
      { numRuns: scaled(300) },
    );
    expect(normalizeName('  Two\tleaders\n at once ')).toBe('Two leaders at once');
  });

  it('gives a file name that is valid on every system', async () => {
    const nameFor = (title: string) => fileNameOf({ title, end: 65_400_000, scenario: { members: 3 } });
    await fc.assert(
      fc.property(anyText, (title) => {
        const name = nameFor(title);
        expect(name).toMatch(/^[^./\\:*?"<>|\p{C}][^/\\:*?"<>|\p{C}]*\.etcdscope\.json$/u);
        expect(utf8Encode(name).length).toBeLessThanOrEqual(255);
      }),
      { numRuns: scaled(1_000) },
    );
    expect([nameFor('../../../多数派: why?'), nameFor(' .. ')]).toEqual([
      '多数派 why.etcdscope.json',
      '3-members-01m05s.etcdscope.json',
    ]);
  });
});

describe('a record', () => {
  const thumbnail = thumbnailDataOf(createSceneRun('partition'));
  const note = { id: 4, name: 'Split', savedAt: 5, length: 6, members: 5, sketch: thumbnail };

  it('is read back unchanged', () => {
    expect(parseSavedRunSummary(structuredClone(note))).toEqual(note);
    expect(thumbnail.members.map(({ is }) => is)).toContain('leader');
    expect(thumbnail.cut.length).toBeGreaterThan(0);
  });

  it('is listed even if partly invalid, so that its run can be opened or deleted', () => {
    const bare = { id: 4, name: '', savedAt: 0, length: 0, members: 0, sketch: undefined };
    expect(parseSavedRunSummary({ id: 4 })).toEqual(bare);
    expect(parseSavedRunSummary({ id: 4, name: 7, savedAt: 'now', length: -1, members: Number.NaN, sketch: 'a' })).toEqual(bare);
    for (const broken of [
      { members: [{ term: 1, is: 'king' }], cut: [] },
      { members: [], cut: [[0, 1]] },
      { members: [null], cut: [] },
    ])
      expect(parseSavedRunSummary({ ...note, sketch: broken })).toEqual({ ...note, sketch: undefined });
    expect([parseSavedRunSummary(undefined), parseSavedRunSummary('a'), parseSavedRunSummary({ name: 'a' })]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

describe('a saved run', () => {
  it('includes everything after the playhead, and opens at the playhead', () => {
    const run = createSceneRun('past');
    const { end, place } = exportWholeRun(run, undefined, ENGLISH);
    expect(end).toBe(run.live());
    expect(place.at).toBe(run.playhead());
    expect(place.at).toBeLessThan(end);
  });

  it('is rejected with a cause if its file could not be opened', () => {
    const run = preparedState(1);
    expect(toRunFile(run)).toEqual({ ok: true, value: writeRunFile(run) });
    const stop = { at: 1, order: 0, action: { type: 'crash', member: 1 } } as const;
    const journal = Array.from({ length: 100_001 }, (_, order) => ({ ...stop, order }));
    expect(toRunFile({ ...run, journal })).toEqual({
      ok: false,
      error: { code: 'content', path: 'journal', line: 0, problem: { code: 'long', most: 100_000 } },
    });
    const end = 25 * 3600 * 1_000_000;
    expect(toRunFile({ ...run, end })).toMatchObject({ ok: false, error: { path: 'end', problem: { code: 'range' } } });
  });
});

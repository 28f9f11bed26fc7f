/** Which changes of a log row are animated. */
import { expect, it } from 'vitest';
import { NO_MOTION, nextMotion } from '../../../../src/ui/regions/log/rowMotion.ts';
import { logGrid, type MemberFrame } from '../../../../src/view/index.ts';
import { frameOf, memberOf } from '../../../view/buildFrame.ts';

const COLUMNS = 3;

function shown(terms: string, commit: number, last = COLUMNS, overrides: Partial<MemberFrame> = {}) {
  const grid = logGrid(frameOf([memberOf(1, terms, commit, overrides)]), { columns: COLUMNS, last });
  const row = grid.groups[0]?.rows[0];
  if (row === undefined) throw new Error('no row');
  const columns = Array.from({ length: COLUMNS }, () => ({ width: 20, chars: 0 }));
  return { row, layout: { first: grid.first, last: grid.last, columns, font: 12, commitWidth: 0, cellsAt: 0 } };
}

/** The motion after a sequence of renders: each moving index with the term that it lost, and the marker's glide. */
function motionOf(first: ReturnType<typeof shown>, ...rest: ReturnType<typeof shown>[]) {
  const { cells, glide } = rest.reduce(
    (motion, { row, layout }, at) => nextMotion(motion, (rest[at - 1] ?? first).row, row, layout),
    NO_MOTION,
  );
  return { cells: cells.map(({ index, overwritten }) => [index, overwritten?.term]), glide };
}

it('slides in an appended entry, and keeps doing so while the marker glides', () => {
  expect(motionOf(shown('1 1 1', 3), shown('1 1 1 1', 3, 4), shown('1 1 1 1', 4, 4))).toEqual({
    cells: [[4, undefined]],
    glide: 20,
  });
});

it('removes overwritten and truncated entries', () => {
  expect(motionOf(shown('1 2 2', 1), shown('1 3', 1)).cells).toEqual([
    [2, 2],
    [3, 2],
  ]);
});

it('moves nothing for scrolling, a crash or a restart', () => {
  const down = shown('1', 0, COLUMNS, { health: 'stopped' });
  expect(motionOf(shown('1 1 1 1', 3), shown('1 1 1 1', 3, 4))).toEqual(NO_MOTION);
  expect(motionOf(shown('1 1', 1), down)).toEqual(NO_MOTION);
  expect(motionOf(down, shown('1', 1))).toEqual(NO_MOTION);
});

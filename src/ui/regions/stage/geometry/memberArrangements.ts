/** Arrangements of members on the stage: fixed tables for the usual cluster sizes, otherwise points on an ellipse. */

/** Member centres in the unit square, in ordinal order. */
export type Arrangement = readonly (readonly [number, number])[];

/** Symmetric, with the middle free for call paths and no three members in a line, so that no two links coincide. */
const ARRANGEMENTS: Readonly<Record<number, Arrangement>> = {
  1: [[0.5, 0.4]],
  2: [
    [0.2, 0.45],
    [0.8, 0.45],
  ],
  3: [
    [0.5, 0],
    [0.86, 1],
    [0.14, 1],
  ],
  5: [
    [0.5, 0],
    [1, 0.4],
    [0.77, 1],
    [0.23, 1],
    [0, 0.4],
  ],
  6: [
    [0.5, 0],
    [0.83, 0.1],
    [1, 0.65],
    [0.5, 1],
    [0, 0.65],
    [0.17, 0.1],
  ],
  7: [
    [0.5, 0],
    [0.85, 0.2],
    [1, 0.7],
    [0.68, 1],
    [0.32, 1],
    [0, 0.7],
    [0.15, 0.2],
  ],
  8: [
    [0.5, 0],
    [0.8, 0.15],
    [1, 0.43],
    [0.8, 0.78],
    [0.5, 1],
    [0.2, 0.78],
    [0, 0.43],
    [0.2, 0.15],
  ],
  9: [
    [0.5, 0],
    [0.77, 0.17],
    [1, 0.51],
    [0.85, 0.84],
    [0.66, 1],
    [0.34, 1],
    [0.15, 0.84],
    [0, 0.51],
    [0.23, 0.17],
  ],
};

/** For phones: rows are further apart, because labels do not fit side by side. */
const NARROW_ARRANGEMENTS: Readonly<Record<number, Arrangement>> = {
  5: [
    [0.5, 0],
    [1, 0.33],
    [0.82, 1],
    [0.18, 1],
    [0, 0.33],
  ],
  7: [
    [0.5, 0],
    [1, 0.122],
    [1, 0.561],
    [0.735, 1],
    [0.265, 1],
    [0, 0.561],
    [0, 0.122],
  ],
};

/**
 * Fallbacks for tight stages. On a narrow one, the lower members move away from the labels at the sides. On a short one, neighbours
 * move clear of the links.
 */
const TIGHT_ARRANGEMENTS: Readonly<Record<number, Arrangement>> = {
  6: [
    [0.5, 0],
    [0.84, 0.25],
    [1, 0.7],
    [0.5, 1],
    [0, 0.7],
    [0.16, 0.25],
  ],
  5: [
    [0.5, 0],
    [1, 0.4],
    [0.7, 1],
    [0.3, 1],
    [0, 0.4],
  ],
};

/** The arrangements for `count` members, in order of preference. */
export function arrangements(count: number, narrow: boolean): readonly Arrangement[] {
  const [wide, tight, tall] = [ARRANGEMENTS[count], TIGHT_ARRANGEMENTS[count], NARROW_ARRANGEMENTS[count]];
  const drawn = (narrow ? [tall, wide] : [wide, tight, tall]).filter((units) => units !== undefined);
  return drawn.length === 0 ? [ellipseArrangement(count)] : drawn;
}

/** The arrangements for small members. Includes those of a larger stage, so that members do not jump when the console opens. */
export function smallArrangements(count: number, narrow: boolean): readonly Arrangement[] {
  return [ellipseArrangement(count), ...arrangements(count, narrow)];
}

/**
 * A regular polygon with its first corner on top, stretched to the unit square. Used for cluster sizes without a table.
 *
 * @param turn rotation, as a fraction of the angle between two corners
 */
export function ellipseArrangement(count: number, turn = 0): Arrangement {
  const corners = Array.from({ length: count }, (_, i) => {
    const angle = (((i + turn) / count) * 360 - 90) * (Math.PI / 180);
    return [Math.cos(angle), Math.sin(angle)] as const;
  });
  const xs = corners.map(([x]) => x);
  const ys = corners.map(([, y]) => y);
  const scale = (value: number, all: readonly number[]) => {
    const low = Math.min(...all);
    const high = Math.max(...all);
    return high - low < 1e-9 ? 0.5 : (value - low) / (high - low);
  };
  return corners.map(([x, y]) => [scale(x, xs), scale(y, ys)] as const);
}

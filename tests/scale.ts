/**
 * The cases of randomized tests. `TEST_SCALE=10` runs ten times as many, and PROPERTY_SEED draws others. The weekly workflow sets
 * both.
 */

const SCALE = Number(process.env.TEST_SCALE || 1);
if (!(SCALE >= 1 && Number.isFinite(SCALE)))
  throw new Error(`TEST_SCALE must be a number of at least 1, not ${process.env.TEST_SCALE}`);

/** The seed of fast-check, and of any other test that draws all its cases from one random stream. */
export const PROPERTY_SEED = Number(process.env.PROPERTY_SEED || 1);
if (!(PROPERTY_SEED >= 1 && Number.isSafeInteger(PROPERTY_SEED)))
  throw new Error(`PROPERTY_SEED must be a whole number of at least 1, not ${process.env.PROPERTY_SEED}`);

/** Whether a test that samples a fixed list of cases should run all of them. */
export const IS_EXHAUSTIVE = SCALE > 1;

/** A number of seeds or cases, or a timeout, multiplied by TEST_SCALE. */
export function scaled(count: number): number {
  return Math.round(count * SCALE);
}

/**
 * The seeds of a test's random runs. Seeds 1 to `count` always run, because tests assert what they cover. TEST_SCALE adds further
 * seeds, which PROPERTY_SEED chooses.
 *
 * @param named seeds that reach a rare case, or that once found a bug
 */
export function seedsOf(count: number, named: readonly number[] = []): readonly number[] {
  const offset = 10_000 * (PROPERTY_SEED - 1);
  const seeds = Array.from({ length: scaled(count) }, (_, i) => (i < count ? i + 1 : offset + i + 1));
  return [...new Set([...seeds, ...named])];
}

/**
 * How long a unit test waits for a state. A wait may include loading modules, unless an earlier file has loaded them, so this is
 * just under the test's own timeout.
 */
export const WAIT_TIMEOUT_MS = scaled(100_000);

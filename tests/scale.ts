/** The sample size of randomized tests. `TEST_SCALE=10` runs ten times as many seeds or cases; PROPERTY_SEED (setup.ts) draws others. */

const SCALE = Number(process.env.TEST_SCALE || 1);
if (!(SCALE >= 1 && Number.isFinite(SCALE)))
  throw new Error(`TEST_SCALE must be a number of at least 1, not ${process.env.TEST_SCALE}`);

/** A number of seeds or cases, or a timeout, multiplied by TEST_SCALE. */
export function scaled(count: number): number {
  return Math.round(count * SCALE);
}

/**
 * How long a unit test waits for a state. A wait may include loading modules, unless an earlier file has loaded them, so this is just
 * under the test's own timeout.
 */
export const WAIT_TIMEOUT_MS = scaled(100_000);

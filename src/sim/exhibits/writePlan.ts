/** The writes that `lostWrites.ts` sends. The page reads this without loading the simulation. */
import { MILLISECOND } from '../run/scenario.ts';

/** Times are in µs after the first write. At `lastCrash`, every store has acknowledged and replicated every write. */
export const WRITE_PLAN = { count: 20, interval: 3 * MILLISECOND, lastCrash: 100 * MILLISECOND } as const;

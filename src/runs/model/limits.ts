/** Size limits of a saved run, so that opening one cannot exhaust memory or block the page for long. */
import { SECOND, type SimTime } from '../../sim/index.ts';

/** A large file consists mostly of the snapshot that the run starts from. */
export const MOST_FILE_BYTES = 50_000_000;
/** JSON values in a file; keys are not counted. */
export const MOST_THINGS = 3_000_000;
/** Length of the value of `#run=`. */
export const MOST_ADDRESS_CHARACTERS = 16_000;
/** Decompressed size of a link; decoding stops there. */
export const MOST_PACKED_BYTES = 100_000;

export const LAST_MOMENT: SimTime = 24 * 3600 * SECOND;
export const MOST_ACTS = 100_000;
export const MOST_MARKS = 1_000;
export const MOST_ANSWERS = 10;
export const MOST_TABS = 50;
/** Applies separately to a tab's history and its scrollback. */
export const MOST_LINES = 10_000;
/** Characters of a title, and of any other text. */
export const MOST_TITLE = 200;
export const MOST_TEXT = 10_000_000;
/** etcd's default, which takes about 0.1 s per password. */
export const MOST_BCRYPT_COST = 10;

/** Size limits of a saved run, so that opening one cannot exhaust memory or block the page for long. */
import { SECOND, type SimTime } from '../../sim/index.ts';

/** A large file consists mostly of the snapshot that the run starts from. */
export const MAX_FILE_BYTES = 50_000_000;
/** JSON values in a file; keys are not counted. */
export const MAX_JSON_VALUES = 3_000_000;
/** Length of the value of `#run=`. */
export const MAX_LINK_CHARACTERS = 16_000;
/** Decompressed size of a link; decoding stops there. */
export const MAX_LINK_JSON_BYTES = 100_000;

export const MAX_JOURNAL_ENTRIES = 100_000;
export const MAX_MARKS = 1_000;
/** The runs of one stored lesson. */
export const MAX_SCENES = 50;
export const MAX_ANSWERS = 10;
export const MAX_TABS = 50;
/** Applies separately to a tab's history and its scrollback. */
export const MAX_CONSOLE_LINES = 10_000;
/** Characters of a title, and of any other text. */
export const MAX_TITLE_LENGTH = 200;
export const MAX_TEXT_LENGTH = 10_000_000;
/** etcd's default, which takes about 0.1 s per password. */
export const MAX_BCRYPT_COST = 10;

/** The longest duration of an attempt at a challenge. */
export const DEFAULT_CHALLENGE_LIMIT: SimTime = 300 * SECOND;
export const MAX_CHALLENGE_LIMIT: SimTime = 1_800 * SECOND;
/** Applies separately to a challenge's hints, its feedback, and its runbook's clues and steps. */
export const MAX_HINTS = 20;
export const MAX_CONDITION_LENGTH = 5_000;
/** Characters of the commands of one runbook step. */
export const MAX_COMMANDS_LENGTH = 5_000;

/** The highest term of a preset log. */
export const MAX_PRESET_TERM = 1_000_000;

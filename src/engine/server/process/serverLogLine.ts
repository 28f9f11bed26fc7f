/** The structured form of a server log line. */

export type LineLevel = 'debug' | 'info' | 'warn' | 'error' | 'panic' | 'fatal';

/** A field name and its JSON value. Integers beyond the safe range are bigints. */
export type LineField = readonly [name: string, value: string | number | bigint | boolean | readonly string[]];

export interface ServerLine {
  readonly level: LineLevel;
  /** '', `raft` or `bbolt`. */
  readonly logger: string;
  readonly message: string;
  readonly fields: readonly LineField[];
}

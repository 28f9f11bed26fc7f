/** Data for the server log panel: filters and formats a member's etcd log lines. */

/** In ascending severity. A filter level shows that level and all higher ones. */
export const LINE_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export type PanelLineLevel = (typeof LINE_LEVELS)[number];

export interface PastLine {
  /** Line number within its process; it identifies the line. */
  readonly number: number;
  /** Virtual µs. */
  readonly time: number;
  /** The member's wall clock time, in µs since the scenario's epoch. */
  readonly wallTime: number;
  /** `panic` and `fatal` end the process, and pass every filter. */
  readonly level: PanelLineLevel | 'panic' | 'fatal';
  /** `raft`, or ''. */
  readonly logger: string;
  readonly message: string;
  readonly fields: readonly (readonly [name: string, value: string | number | bigint | boolean | readonly string[]])[];
}

export interface LineFilter {
  readonly level: PanelLineLevel;
  /** Searched in the message and fields, ignoring case; '' matches all. */
  readonly text: string;
}

export interface PastLines {
  /** The newest last. */
  readonly lines: readonly PastLine[];
  /** Number of older matching lines that are not listed. */
  readonly earlier: number;
  readonly names: MemberNames;
}

/** Members' display names, by hex id. */
export type MemberNames = ReadonlyMap<string, string>;

/** Whether a line matches the filter, either as etcd writes it or with names in place of ids. */
export function passesFilter(line: PastLine, { level, text }: LineFilter, names: MemberNames): boolean {
  if (LINE_LEVELS.slice(0, LINE_LEVELS.indexOf(level)).some((lower) => lower === line.level)) return false;
  const written = prettyLine(line);
  return text === '' || `${written}\n${nameMembers(written, names)}`.toLowerCase().includes(text.toLowerCase());
}

/** Replaces member ids in a text with the members' names. */
export function nameMembers(text: string, names: MemberNames): string {
  return text.replace(/\b[0-9a-f]{8,16}\b/g, (id) => names.get(id) ?? id);
}

/** Message and fields as one human-readable line. */
function prettyLine({ message, fields }: PastLine): string {
  return [message, ...fields.map(prettyField)].join(' ');
}

export function prettyField([name, value]: PastLine['fields'][number]): string {
  return `${name}=${typeof value === 'string' ? value : jsonValue(value)}`;
}

/**
 * The line as etcd's zap logger writes it, but without `caller`, which would refer to etcd's Go source.
 *
 * @param ts the line's time in RFC 3339, with six fractional digits
 */
export function jsonLine({ level, logger, message, fields }: PastLine, ts: string): string {
  const head = { level, ts, ...(logger === '' ? {} : { logger }), msg: message };
  const all = [...Object.entries(head), ...fields].map(([name, value]) => `${JSON.stringify(name)}:${jsonValue(value)}`);
  return `{${all.join(',')}}`;
}

function jsonValue(value: PastLine['fields'][number][1]): string {
  return typeof value === 'bigint' ? String(value) : JSON.stringify(value);
}

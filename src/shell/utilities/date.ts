/** Runs `date` in virtual time, and parses GNU date's `-d` syntax: a day, a time and relative offsets. */

const SECOND = 1_000_000;
const UNITS: Readonly<Record<string, readonly [months: number, micros: number]>> = {
  sec: [0, SECOND],
  second: [0, SECOND],
  min: [0, 60 * SECOND],
  minute: [0, 60 * SECOND],
  hour: [0, 3600 * SECOND],
  day: [0, 86_400 * SECOND],
  week: [0, 7 * 86_400 * SECOND],
  fortnight: [0, 14 * 86_400 * SECOND],
  month: [1, 0],
  year: [12, 0],
};
const UNIT = `(${Object.keys(UNITS).join('|')})s?\\b`;
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const MONTH = `(${MONTHS.join('|')})[a-z]*\\.?`;
const DAYS = 'sun mon tue wed thu fri sat'.split(' ');
const DAY_OFFSETS: Readonly<Record<string, number>> = { now: 0, today: 0, yesterday: -1, tomorrow: 1 };
const RELATIVE_COUNTS: Readonly<Record<string, number>> = { next: 1, last: -1, this: 0 };

/** The parser's state. */
interface ParsedDate {
  day: readonly [year: number, month: number, day: number] | undefined;
  /** µs since midnight. Undefined means the current time, or midnight if a day is given. */
  time: number | undefined;
  /** The time zone's offset from UTC, in µs. */
  zoneOffset: number;
  months: number;
  micros: number;
  weekday: readonly [day: number, count: number] | undefined;
}

type Form = readonly [form: RegExp, take: (parsed: ParsedDate, found: readonly (string | undefined)[]) => void];

const FORMS: readonly Form[] = [
  [/^(\d{4})-(\d{1,2})-(\d{1,2})(?:t(?=\d))?/, (parsed, [, ...parts]) => setDay(parsed, parts)],
  [/^(\d{4})(\d\d)(\d\d)(?!\d)/, (parsed, [, ...parts]) => setDay(parsed, parts)],
  [/^(\d{1,2})\/(\d{1,2})\/(\d{4})/, (parsed, [, month, day, year]) => setDay(parsed, [year, month, day])],
  [
    /^(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?:\s*([ap])\.?m\b\.?)?(?:\s*([+-])(\d\d?)(?::?(\d\d))?(?!\d))?/,
    (parsed, [, hour, minute, second = 0, fraction = 0, meridiem, sign, zoneHours, zoneMinutes = 0]) => {
      const hours = meridiem === undefined ? Number(hour) : (Number(hour) % 12) + (meridiem === 'p' ? 12 : 0);
      parsed.time = ((hours * 60 + Number(minute)) * 60 + Number(`${second}.${fraction}`)) * SECOND;
      if (sign !== undefined) parsed.zoneOffset = Number(`${sign}1`) * (Number(zoneHours) * 60 + Number(zoneMinutes)) * 60 * SECOND;
    },
  ],
  [
    /^(\d{1,2})\s*([ap])\.?m\b\.?/,
    (parsed, [, hour, meridiem]) => {
      parsed.time = ((Number(hour) % 12) + (meridiem === 'p' ? 12 : 0)) * 3600 * SECOND;
    },
  ],
  [/^(?:utc|gmt|z)\b/, () => {}],
  [new RegExp(`^(\\d{1,2})[ -]${MONTH}(?:[ -](\\d{4}))?`), (parsed, [, day, name, year]) => setDay(parsed, [year, name, day])],
  [new RegExp(`^${MONTH} (\\d{1,2})(?!\\d|:)(?:,? (\\d{4}))?`), (parsed, [, name, day, year]) => setDay(parsed, [year, name, day])],
  [
    new RegExp(`^(?:([+-]?)\\s*(\\d+)\\s*|(next|last|this) )?${UNIT}( ago\\b)?`),
    (parsed, [, sign, digits, word, unit = '', ago]) => {
      const count =
        (word === undefined ? Number(`${sign ?? ''}${digits ?? 1}`) : (RELATIVE_COUNTS[word] ?? 0)) * (ago === undefined ? 1 : -1);
      const [months, micros] = UNITS[unit] ?? [0, 0];
      parsed.months += count * months;
      parsed.micros += count * micros;
    },
  ],
  [
    new RegExp(`^(?:(next|last|this) )?(${DAYS.join('|')})[a-z]*`),
    (parsed, [, word = 'this', name = '']) => {
      parsed.weekday = [DAYS.indexOf(name), RELATIVE_COUNTS[word] ?? 0];
    },
  ],
  [
    /^(now|today|yesterday|tomorrow)\b/,
    (parsed, [, name = '']) => {
      parsed.micros += (DAY_OFFSETS[name] ?? 0) * 86_400 * SECOND;
    },
  ],
  [
    /^(noon|midnight)\b/,
    (parsed, [, name]) => {
      parsed.time = name === 'noon' ? 43_200 * SECOND : 0;
    },
  ],
];

function setDay(parsed: ParsedDate, [year, month = '', day]: readonly (string | undefined)[]): void {
  const named = MONTHS.indexOf(month);
  parsed.day = [Number(year ?? Number.NaN), named < 0 ? Number(month) - 1 : named, Number(day)];
}

/** Parses the value of `-d` into µs since 1970; undefined if it is invalid. @param now µs since 1970 */
export function readDate(text: string, now: number): number | undefined {
  let remaining = text.toLowerCase().replace(/\s+/g, ' ').trim();
  const parsed: ParsedDate = { day: undefined, time: undefined, zoneOffset: 0, months: 0, micros: 0, weekday: undefined };
  const stamp = /^@(-?\d+(?:\.\d+)?)$/.exec(remaining)?.[1];
  if (stamp !== undefined) return Math.round(Number(stamp) * SECOND);
  while (remaining !== '') {
    const form = FORMS.find(([each]) => each.test(remaining));
    const found = form?.[0].exec(remaining);
    if (form === undefined || found == null) return undefined;
    form[1](parsed, found);
    remaining = remaining.slice(found[0].length).replace(/^[ ,]+/, '');
  }
  const start = new Date(Math.floor(now / 1000));
  const [year, month, day] = parsed.day ?? [start.getUTCFullYear(), start.getUTCMonth(), start.getUTCDate()];
  const timeOfDay = now - Date.UTC(start.getUTCFullYear(), start.getUTCMonth(), start.getUTCDate()) * 1000;
  const time = parsed.time ?? (parsed.day === undefined && parsed.weekday === undefined ? timeOfDay : 0);
  const midnight = Date.UTC(Number.isNaN(year) ? start.getUTCFullYear() : year, month + parsed.months, day + daysTo(parsed, start));
  const at = midnight * 1000 + time - parsed.zoneOffset + parsed.micros;
  return Number.isNaN(at) || month > 11 || day > 31 ? undefined : at;
}

/** `monday` is the next one, today included; `next monday` is not today. */
function daysTo({ weekday }: ParsedDate, start: Date): number {
  if (weekday === undefined) return 0;
  const [day, count] = weekday;
  const ahead = (day - start.getUTCDay() + 7) % 7;
  return ahead + 7 * (count > 0 && ahead > 0 ? count - 1 : count);
}

/**
 * Gives just-bash's `date` an explicit time, in whole seconds.
 * @param now µs since 1970
 * @param zone `$TZ`
 */
export function adaptDate(args: readonly string[], now: number, zone: string | undefined): string[] {
  const flags: string[] = [];
  let format: string | undefined;
  let given: string | undefined;
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    const [, joined] = /^(?:-d|--date=)([\s\S]+)$/.exec(arg) ?? [];
    const [, precision = 'date'] = /^(?:-I|--iso-8601=?|--rfc-3339=)(\w+)$/.exec(arg) ?? [];
    if (joined !== undefined) given = joined;
    else if (arg === '-d' || arg === '--date') given = args[++at] ?? '';
    else if (arg.startsWith('+')) format = arg.slice(1);
    else if (/^(?:-I|--iso-8601|--rfc-3339)/.test(arg)) format = isoFormat(precision, arg.startsWith('--rfc') ? ' ' : 'T');
    else flags.push(arg);
  }
  const isUtc = zone === undefined || zone === '' || flags.some((flag) => /^(?:-u|--utc|--universal)$/.test(flag));
  const at = given === undefined ? now : readDate(given, now);
  // Leave invalid dates, and calendar dates in other time zones, to just-bash.
  if (at === undefined || (!isUtc && given !== undefined && /\d[-:/]\d/.test(given))) return [...args];
  const shown = format === undefined ? [] : [`+${fillIn(format, at, isUtc)}`];
  return [...flags, '-d', `@${Math.floor(at / SECOND)}`, ...shown];
}

function isoFormat(precision: string, separator: string): string {
  const times: Readonly<Record<string, string>> = {
    hours: '%H',
    minutes: '%H:%M',
    seconds: '%H:%M:%S',
    ns: `%H:%M:%S${separator === ' ' ? '.' : ','}%N`,
  };
  const time = times[precision === 'second' ? 'seconds' : precision];
  return time === undefined ? '%Y-%m-%d' : `%Y-%m-%d${separator}${time}%:z`;
}

/** Expands the directives that just-bash lacks: fractions of a second and unpadded numbers. */
function fillIn(format: string, at: number, isUtc: boolean): string {
  const date = new Date(Math.floor(at / 1000));
  const nanos = `${String(((at % SECOND) + SECOND) % SECOND).padStart(6, '0')}000`;
  const numbers: Readonly<Record<string, number>> = {
    d: date.getUTCDate(),
    e: date.getUTCDate(),
    m: date.getUTCMonth() + 1,
    H: date.getUTCHours(),
    k: date.getUTCHours(),
    I: date.getUTCHours() % 12 || 12,
    l: date.getUTCHours() % 12 || 12,
    M: date.getUTCMinutes(),
    S: date.getUTCSeconds(),
  };
  return format.replace(/%%|%(-?)(\d*)N|%-([demHkIlMS])|%:z/g, (whole, short?: string, digits?: string, letter?: string) => {
    if (letter !== undefined) return isUtc ? String(numbers[letter]) : `%${letter}`;
    if (whole === '%:z') return isUtc ? '+00:00' : '%z';
    if (digits === undefined) return whole;
    return short === '-' ? String(Number(nanos)) : nanos.slice(0, Number(digits === '' ? 9 : digits)).padEnd(Number(digits), '0');
  });
}

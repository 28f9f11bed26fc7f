/** `touch`, and the arguments that make `find`, `date` and `printf` use virtual time. */
import type { ExecResult, IFileSystem } from 'just-bash/browser';
import { type Clock, MicrosecondDate } from '../system/clock.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { adaptDate, readDate } from './date.ts';
import type { ToolInput } from './utilityInterface.ts';

/** `touch -d '3 days ago' FILE`. */
export async function touch(args: readonly string[], { fs, folder, now }: ToolInput): Promise<ExecResult> {
  let at = now();
  let creates = true;
  const paths: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] ?? '';
    const [, letters = '', rest] = /^-([acmfh]*)(?:[drt](.*))?$/s.exec(arg) ?? [];
    const [, long, joined] = /^--(date|reference)(?:=([\s\S]*))?$/.exec(arg) ?? [];
    if (letters.includes('c') || arg === '--no-create') creates = false;
    if (rest === undefined && long === undefined) {
      if (!arg.startsWith('-')) paths.push(arg);
      continue;
    }
    const kind = long?.[0] ?? arg[letters.length + 1];
    const value = (joined ?? rest) || (args[++index] ?? '');
    const found = kind === 'r' ? await mtimeOf(fs, folder, value) : readDate(kind === 't' ? plainStamp(value) : value, now());
    if (found === undefined)
      return failed(
        kind === 'r'
          ? `touch: failed to get attributes of '${value}': No such file or directory`
          : `touch: invalid date format '${value}'`,
      );
    at = found;
  }
  if (paths.length === 0) return failed('touch: missing file operand');
  for (const path of paths) {
    const fullPath = fs.resolvePath(folder, path);
    const exists = await fs.exists(fullPath);
    if (!exists && !creates) continue;
    const parent = fullPath.slice(0, fullPath.lastIndexOf('/')) || '/';
    if (!(await fs.exists(parent))) return failed(`touch: cannot touch '${path}': No such file or directory`);
    if (!exists) await fs.writeFile(fullPath, '');
    await fs.utimes(fullPath, new MicrosecondDate(at), new MicrosecondDate(at));
  }
  return exitWith(0);
}

/** Converts the `touch -t` stamp `202601311200.30` to `date -d` syntax. */
function plainStamp(stamp: string): string {
  return stamp.replace(
    /^(\d{8})(\d\d)(\d\d)(?:\.(\d\d))?$/,
    (_, day, hour, minute, second = '00') => `${day} ${hour}:${minute}:${second}`,
  );
}

/** µs since 1970; undefined if the file does not exist. */
async function mtimeOf(fs: IFileSystem, folder: string, path: string): Promise<number | undefined> {
  try {
    return Math.round((await fs.stat(fs.resolvePath(folder, path))).mtime.getTime() * 1000);
  } catch {
    return undefined;
  }
}

const AGES: Readonly<Record<string, number>> = { '-mtime': 86_400, '-mmin': 60 };

/** `find -mtime +7`: just-bash would use the real clock, so age tests become `-newer` with a reference file at the cutoff. */
async function compareTimes(args: readonly string[], fs: IFileSystem, start: number): Promise<string[]> {
  let count = 0;
  const referenceFile = async (micros: number): Promise<string> => {
    const path = `/dev/time${count++}`;
    await fs.writeFile(path, '');
    await fs.utimes(path, new MicrosecondDate(micros), new MicrosecondDate(micros));
    return path;
  };
  const adapted: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    const next = args[at + 1] ?? '';
    const [, sign, digits] = /^([+-]?)(\d+)$/.exec(next) ?? [];
    const unit = AGES[arg];
    const date = arg === '-newermt' ? readDate(next, start) : undefined;
    if (date !== undefined) adapted.push('-newer', await referenceFile(date));
    else if (unit === undefined || digits === undefined) {
      adapted.push(arg);
      continue;
    } else {
      const before = (age: number) => referenceFile(start - age * unit * 1_000_000);
      const age = Number(digits);
      if (sign === '-') adapted.push('-newer', await before(age));
      // Ages are whole days: +7 means at least 8 days old.
      else if (sign === '+') adapted.push('!', '-newer', await before(arg === '-mtime' ? age + 1 : age));
      else adapted.push('!', '-newer', await before(age), '-newer', await before(age + 1));
    }
    at++;
  }
  return adapted;
}

/** Rewrites the arguments of utilities that would read the real clock. */
export async function adaptTimes(
  name: string,
  args: string[],
  { cwd, env }: { readonly cwd: string; readonly env: ReadonlyMap<string, string> },
  { clock, fs }: { readonly clock: Clock; readonly fs: IFileSystem },
): Promise<string[]> {
  if (name === 'printf') return fillTimes(args, clock);
  if (name === 'find') return await compareTimes(args, fs, clock.now());
  if (name !== 'date') return args;
  const at = args.findIndex((arg) => arg === '-r' || arg.startsWith('--reference='));
  if (at < 0) return adaptDate(args, clock.now(), env.get('TZ'));
  const joined = args[at]?.startsWith('--') === true;
  const path = joined ? (args[at] ?? '').slice('--reference='.length) : (args[at + 1] ?? '');
  const written = await mtimeOf(fs, cwd, path);
  const others = args.filter((_, index) => index !== at && (joined || index !== at + 1));
  // If the file is missing, `date` reports it.
  return written === undefined ? args : adaptDate(others, written, env.get('TZ'));
}

/** The directives that consume printf's arguments: `%(%F)T` takes a time, and `*` takes an extra number. */
const FIELDS = /%%|%[-+ #0]*(\*|\d*)(?:\.(\*|\d*))?(?:\([^)]*\)(T)|[a-zA-Z])/g;

/** `printf '%(%F %T)T'`: without a time, or with -1, it is now. */
function fillTimes(args: string[], clock: Clock): string[] {
  const at = args[0] === '-v' ? 2 : args[0] === '--' ? 1 : 0;
  const fields = [...(args[at] ?? '').matchAll(FIELDS)].filter(([field]) => field !== '%%');
  const areTimes = fields.flatMap(([, width, precision, time]) => [
    ...[width, precision].filter((each) => each === '*').map(() => false),
    time !== undefined,
  ]);
  if (!areTimes.includes(true)) return args;
  const values = args.slice(at + 1);
  const rounds = Math.max(1, Math.ceil(values.length / areTimes.length));
  const now = String(Math.floor(clock.now() / 1_000_000));
  const filled = Array.from({ length: rounds * areTimes.length }, (_, index) => {
    const value = values[index] ?? '';
    return areTimes[index % areTimes.length] === true && /^(?:-[12])?$/.test(value) ? now : value;
  });
  return [...args.slice(0, at + 1), ...filled];
}

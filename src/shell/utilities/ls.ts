/** `ls`, with the output that it gives to a pipe: one name per line. */
import type { ExecResult, FsStat } from 'just-bash/browser';
import type { ToolInput } from './utilityInterface.ts';

interface Entry {
  readonly name: string;
  readonly path: string;
  readonly stat: FsStat;
}

const LONG_OPTIONS: Readonly<Record<string, string>> = {
  all: 'a',
  'almost-all': 'A',
  directory: 'd',
  'human-readable': 'h',
  recursive: 'R',
  reverse: 'r',
  classify: 'F',
  'full-time': 'l',
  'sort=time': 't',
  'sort=size': 'S',
  'sort=none': 'U',
  'file-type': 'F',
};
const KNOWN_FLAGS = /^[1aAlhtSrRdFpUcuogmnN]*$/;
const HALF_A_YEAR = 15_778_476_000;

export async function list(args: readonly string[], input: ToolInput): Promise<ExecResult> {
  let flags = '';
  const paths: string[] = [];
  for (const [at, arg] of args.entries()) {
    const long = /^--(?!color(?:=(?:auto|never))?$)(.+)$/.exec(arg)?.[1];
    if (args.slice(0, at).includes('--') || !/^-./.test(arg)) paths.push(arg);
    else if (long !== undefined && LONG_OPTIONS[long] === undefined) return usageError(`unrecognized option '${arg}'`);
    else if (long !== undefined) flags += LONG_OPTIONS[long];
    else if (/^-[^-]/.test(arg)) flags += arg.slice(1);
  }
  const unsupported = [...flags].find((flag) => !KNOWN_FLAGS.test(flag));
  if (unsupported !== undefined) return usageError(`invalid option -- '${unsupported}'`);
  return await new Listing(flags, input).print(paths.length === 0 ? ['.'] : paths);
}

function usageError(text: string): ExecResult {
  return { stdout: '', stderr: `ls: ${text}\nTry 'ls --help' for more information.\n`, exitCode: 2 };
}

class Listing {
  readonly #flags: string;
  readonly #input: ToolInput;

  constructor(flags: string, input: ToolInput) {
    this.#flags = flags;
    this.#input = input;
  }

  async print(paths: readonly string[]): Promise<ExecResult> {
    const files: Entry[] = [];
    const folders: Entry[] = [];
    let stderr = '';
    for (const path of paths) {
      // `.` and `link/` name the directory, even if it was entered through a symbolic link.
      const followsLinks = !this.#has('l') || /(?:^|\/)\.\.?$|\/$/.test(path);
      const entry = await this.#look(path, this.#input.fs.resolvePath(this.#input.folder, path), followsLinks);
      if (entry === undefined) stderr += `ls: cannot access '${path}': No such file or directory\n`;
      else if (entry.stat.isDirectory && !this.#has('d')) folders.push(entry);
      else files.push(entry);
    }
    const blocks = files.length > 0 ? [this.#rows(this.#sorted(files))] : [];
    const hasHeadings = paths.length > 1 || this.#has('R');
    for (const folder of this.#sorted(folders)) blocks.push(...(await this.#open(folder, hasHeadings)));
    return { stdout: blocks.join('\n'), stderr, exitCode: stderr === '' ? 0 : 2 };
  }

  #has(flag: string): boolean {
    return this.#flags.includes(flag);
  }

  async #look(name: string, path: string, followsLinks: boolean): Promise<Entry | undefined> {
    const { fs } = this.#input;
    try {
      const linkStat = await fs.lstat(path);
      const stat = linkStat.isSymbolicLink && followsLinks ? await fs.stat(path).catch(() => linkStat) : linkStat;
      return { name, path, stat: stat.isDirectory ? { ...stat, size: 4096 } : stat };
    } catch {
      return undefined;
    }
  }

  /** Lists a directory, and with `-R` its subdirectories. */
  async #open({ name, path, stat }: Entry, hasHeading: boolean): Promise<string[]> {
    const children: Entry[] = [];
    for (const each of await this.#input.fs.readdir(path)) {
      const entry = await this.#look(each, `${path === '/' ? '' : path}/${each}`, false);
      if (entry !== undefined && (!each.startsWith('.') || this.#has('a') || this.#has('A'))) children.push(entry);
    }
    const dotEntries = this.#has('a') ? ['.', '..'].map((each): Entry => ({ name: each, path: `${path}/${each}`, stat })) : [];
    const sorted = this.#sorted([...dotEntries, ...children]);
    const total = this.#has('l') ? `total ${sorted.reduce((sum, each) => sum + Math.ceil(each.stat.size / 4096) * 4, 0)}\n` : '';
    const blocks = [`${hasHeading ? `${name}:\n` : ''}${total}${this.#rows(sorted)}`];
    if (this.#has('R'))
      for (const each of sorted)
        if (each.stat.isDirectory && !dotEntries.includes(each))
          blocks.push(...(await this.#open({ ...each, name: `${name.replace(/\/$/, '')}/${each.name}` }, true)));
    return blocks;
  }

  #sorted(entries: readonly Entry[]): readonly Entry[] {
    if (this.#has('U')) return entries;
    const byName = [...entries].sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    if (this.#has('S')) byName.sort((a, b) => b.stat.size - a.stat.size);
    else if (/[tcu]/.test(this.#flags)) byName.sort((a, b) => b.stat.mtime.getTime() - a.stat.mtime.getTime());
    return this.#has('r') ? byName.reverse() : byName;
  }

  #rows(entries: readonly Entry[]): string {
    const names = entries.map(({ name, stat }) => {
      const suffix = (this.#has('F') || this.#has('p')) && stat.isDirectory ? '/' : '';
      return name + (suffix === '' && this.#has('F') && stat.isFile && (stat.mode & 0o111) !== 0 ? '*' : suffix);
    });
    if (this.#has('m')) return names.length === 0 ? '' : `${names.join(', ')}\n`;
    if (!/[lgon]/.test(this.#flags)) return names.map((name) => `${name}\n`).join('');
    const sizes = entries.map(({ stat }) => (this.#has('h') ? humanSize(stat.size) : String(stat.size)));
    const width = Math.max(0, ...sizes.map((size) => size.length));
    const owner = this.#has('n') ? '0 0' : this.#has('g') || this.#has('o') ? 'root' : 'root root';
    return entries
      .map(({ stat }, at) => `${modeOf(stat)} 1 ${owner} ${(sizes[at] ?? '').padStart(width)} ${this.#time(stat)} ${names[at]}\n`)
      .join('');
  }

  /** Shows the year instead of the time for dates more than six months away. */
  #time({ mtime }: FsStat): string {
    const [, day = '', month = '', year = '', time = ''] = /^\w+, (\d+) (\w+) (\d+) (\d+:\d+)/.exec(mtime.toUTCString()) ?? [];
    const isRecent = Math.abs(this.#input.now() / 1000 - mtime.getTime()) < HALF_A_YEAR;
    return `${month} ${String(Number(day)).padStart(2)} ${isRecent ? time : ` ${year}`}`;
  }
}

function modeOf({ mode, isDirectory, isSymbolicLink }: FsStat): string {
  const permissions = [...'rwxrwxrwx'].map((letter, at) => ((mode >> (8 - at)) & 1 ? letter : '-')).join('');
  if (isDirectory) return `d${permissions}`;
  return (isSymbolicLink ? 'l' : '-') + permissions;
}

function humanSize(size: number): string {
  let left = size;
  let unit = '';
  for (const next of 'KMGT') {
    if (left < 1024) break;
    left /= 1024;
    unit = next;
  }
  return unit === '' ? String(size) : `${left < 10 ? (Math.ceil(left * 10) / 10).toFixed(1) : Math.ceil(left)}${unit}`;
}

/** The table of utilities that we implement because just-bash lacks them, and the smallest of them. */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, sha1, sha256 } from '../../base/index.ts';
import { toText } from '../system/binaryText.ts';
import { failed } from '../system/commandResult.ts';
import { readBytes, saveBytes } from '../system/fileSystem.ts';
import { sizeOf } from '../system/parseSize.ts';
import { calculate } from './bc.ts';
import { checksumTool } from './checksums.ts';
import { parseNegativeHead } from './coreutilsFixes.ts';
import { touch } from './fileTimes.ts';
import { hexdump, od, readFlags, xxd } from './hexDumps.ts';
import { list } from './ls.ts';
import { unsupported } from './options.ts';
import { GENERATORS } from './randomAndSystemInfo.ts';
import type { Tool, ToolInput } from './utilityInterface.ts';

/** These print everything at once, like `cat`. */
export const PAGERS: readonly string[] = ['less', 'more'];

export const TOOLS: ReadonlyMap<string, Tool> = new Map<string, Tool>([
  ['xxd', (args, input) => dump('xxd', args, input, xxd)],
  ['hexdump', (args, input) => dump('hexdump', args, input, hexdump)],
  ['hd', (args, input) => dump('hd', ['-C', ...args], input, hexdump)],
  ['od', (args, input) => dump('od', args, input, od)],
  ['ls', list],
  // Ubuntu's alias.
  ['ll', (args, input) => list(['-alF', ...args], input)],
  ['touch', touch],
  ['chown', (args, input) => changeOwner('chown', args, input)],
  ['chgrp', (args, input) => changeOwner('chgrp', args, input)],
  ['sha1sum', checksumTool('sha1sum', sha1)],
  ['sha256sum', checksumTool('sha256sum', sha256)],
  ...GENERATORS,
  ['yes', repeatLine],
  ['truncate', setSize],
  ['fallocate', setSize],
  ['mktemp', makeTempFile],
  ['whoami', async () => successWith('root\n')],
  ['id', async (args) => successWith(args.some((arg) => /^-\w*u/.test(arg)) ? '0\n' : 'uid=0(root) gid=0(root) groups=0(root)\n')],
  ...PAGERS.map((name): [string, Tool] => [name, (args, input) => runPager(name, args, input)]),
  [
    'bc',
    async (args, input) => {
      const script = await readAll('bc', withoutFlags(args), input);
      return typeof script === 'string'
        ? calculate(
            script,
            args.some((arg) => /^-q?l|^--mathlib/.test(arg)),
          )
        : script;
    },
  ],
]);

const DEFAULT_MAX_LINES = 100_000;

/** Concatenates files, or reads stdin if there are none. */
async function readAll(name: string, paths: readonly string[], { stdin, fs, folder }: ToolInput): Promise<Bytes | ExecResult> {
  if (paths.length === 0) return stdin();
  let all = '';
  for (const path of paths) {
    const data = path === '-' ? stdin() : await readBytes(fs, folder, path);
    if (data === undefined) return failed(`${name}: ${path}: No such file or directory`);
    all += data;
  }
  return all;
}

function withoutFlags(args: readonly string[]): string[] {
  return args.filter((arg) => arg === '-' || !arg.startsWith('-'));
}

function successWith(bytes: Bytes): ExecResult {
  return { stdout: toText(bytes), stderr: '', exitCode: 0, stdoutKind: 'text' };
}

async function dump(
  name: string,
  args: readonly string[],
  input: ToolInput,
  show: (flags: readonly string[], data: Bytes) => Bytes | undefined,
): Promise<ExecResult> {
  const { flags, paths } = readFlags(args);
  const data = await readAll(name, paths, input);
  if (typeof data !== 'string') return data;
  const shown = show(flags, data);
  return shown === undefined ? failed(`${name}: ${flags.join(' ')}: not known here`) : successWith(shown);
}

async function runPager(name: string, args: readonly string[], input: ToolInput): Promise<ExecResult> {
  // `+G` and `+F` are commands for the pager.
  const paths = withoutFlags(args).filter((arg) => !arg.startsWith('+'));
  const data = await readAll(name, paths, input);
  return typeof data === 'string' ? successWith(data) : data;
}

/** `head -n -2`; undefined if just-bash's head can handle the arguments. */
export function negativeHead(args: readonly string[]): Tool | undefined {
  const parsed = parseNegativeHead(args);
  if (parsed === undefined) return undefined;
  const { unit, count, others } = parsed;
  return async (_args, input) => {
    const option = others.find((arg) => /^-./.test(arg));
    if (option !== undefined) return unsupported('head', `${option} with a negative count`);
    const data = await readAll('head', withoutFlags(others), input);
    if (typeof data !== 'string') return data;
    const parts = unit === 'c' ? data : data.split(/(?<=\n)/);
    const remaining = parts.slice(0, Math.max(0, parts.length - count));
    return successWith(typeof remaining === 'string' ? remaining : remaining.join(''));
  };
}

/** `yes`: prints as many lines as a following `head` takes. */
async function repeatLine(args: readonly string[], { lines = DEFAULT_MAX_LINES }: ToolInput): Promise<ExecResult> {
  return { stdout: `${args.length === 0 ? 'y' : args.join(' ')}\n`.repeat(lines), stderr: '', exitCode: 0, stdoutKind: 'text' };
}

/** `truncate -s 2M FILE`, `fallocate -l 2M FILE`. */
async function setSize(args: readonly string[], { fs, folder }: ToolInput): Promise<ExecResult> {
  const joined = /^(?:-[sl]|--(?:size|length)=)(.+)$/;
  const words = args.flatMap((arg) => (joined.test(arg) ? ['-s', joined.exec(arg)?.[1] ?? ''] : [arg]));
  const at = words.findIndex((each) => /^(?:-[sl]|--size|--length)$/.test(each));
  const given = words[at + 1] ?? '';
  const size = sizeOf(given);
  if (at < 0 || Number.isNaN(size))
    return failed(at < 0 ? 'truncate: you must specify ‘--size’' : `truncate: Invalid number: ‘${given}’`);
  for (const path of words.filter((each, place) => place !== at + 1 && !each.startsWith('-'))) {
    const data = (await readBytes(fs, folder, path)) ?? '';
    await saveBytes(fs, folder, path, data.slice(0, size).padEnd(size, '\0'));
  }
  return { stdout: '', stderr: '', exitCode: 0 };
}

/** Files have no owners here, so this only checks that they exist. A host that runs etcd always has its data folder. */
async function changeOwner(name: string, args: readonly string[], { fs, folder }: ToolInput): Promise<ExecResult> {
  const [, ...paths] = withoutFlags(args);
  if (paths.length === 0) return failed(`${name}: missing operand`);
  for (const path of paths) {
    const absolute = fs.resolvePath(folder, path);
    const exists = absolute === '/var/lib/etcd' || (await fs.exists(absolute));
    if (!exists) return failed(`${name}: cannot access '${path}': No such file or directory`);
  }
  return successWith('');
}

/** `mktemp`, `mktemp -d`. */
async function makeTempFile(args: readonly string[], { fs, folder }: ToolInput): Promise<ExecResult> {
  const [template = '/tmp/tmp.XXXXXXXXXX'] = withoutFlags(args);
  for (let count = 0; ; count++) {
    const path = fs.resolvePath(
      folder,
      template.replace(/X{3,}/, (places) => count.toString(36).padStart(places.length, '0')),
    );
    if (await fs.exists(path)) continue;
    if (args.some((arg) => /^-\w*d/.test(arg))) await fs.mkdir(path, { recursive: true });
    else await saveBytes(fs, folder, path, '');
    return { stdout: `${path}\n`, stderr: '', exitCode: 0 };
  }
}

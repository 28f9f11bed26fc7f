/** Adjusts the arguments and output of just-bash's utilities where they differ from GNU coreutils. */
import type { ExecResult } from 'just-bash/browser';
import { readHighEscapes, toText, unescapeBytes } from '../system/binaryText.ts';
import { sizeOf } from '../system/parseSize.ts';
import { formatSequence, parseSeqFormat } from './seq.ts';

/** Utilities that work on bytes, and so get non-UTF-8 input unescaped. */
export const BYTEWISE: ReadonlySet<string> = new Set(
  'cat tee wc head tail base64 md5sum gzip gunzip zcat file strings split'.split(' '),
);

/** Rewrites arguments into the forms that just-bash accepts. */
export function adaptArguments(name: string, args: string[]): string[] {
  switch (name) {
    case 'seq':
      return parseSeqFormat(args)?.others ?? args;
    case 'tr':
      return args.map((arg) =>
        arg.replace(/\\\\|\\([0-7]{1,3})/g, (whole, code?: string) =>
          code === undefined ? whole : toText(String.fromCharCode(Number.parseInt(code, 8) & 0xff)),
        ),
      );
    case 'cp':
      return args.map((arg) => arg.replace(/^--archive$|^-(\w*)a/, '-$1rp'));
    case 'paste':
      return adaptPaste(args);
    case 'head':
    case 'tail':
      return adaptSizes(args);
    case 'printf':
      return adaptPrintf(args);
    case 'echo':
      return /^-[nE]*e/.test(args[0] ?? '') ? args.map((arg) => readHighEscapes(arg, 'echo')) : args;
    default:
      return args;
  }
}

/** `-sd+`, and standard input where no file is named. */
function adaptPaste(args: readonly string[]): string[] {
  const adapted = args.flatMap((arg) => (/^-sd./.test(arg) ? ['-s', '-d', arg.slice(3)] : arg === '-sd' ? ['-s', '-d'] : [arg]));
  const hasFile = adapted.some((arg, at) => (arg === '-' || !arg.startsWith('-')) && adapted[at - 1] !== '-d');
  return hasFile ? adapted : [...adapted, '-'];
}

/** `-c 2M`, `--bytes=100k`. */
function adaptSizes(args: readonly string[]): string[] {
  const separate = args.flatMap((arg) => {
    const [, flag, size] = /^(?:-(c)|--(?:bytes)=)(.+)$/.exec(arg) ?? [];
    return flag === undefined && size === undefined ? [arg] : ['-c', size ?? ''];
  });
  return separate.map((arg, at) => {
    const size = separate[at - 1] === '-c' ? sizeOf(arg) : Number.NaN;
    return Number.isNaN(size) ? arg : String(size);
  });
}

function adaptPrintf(args: readonly string[]): string[] {
  const at = args[0] === '-v' ? 2 : args[0] === '--' ? 1 : 0;
  const takesEscapes = /%b/.test(args[at] ?? '');
  return args.map((arg, index) =>
    index === at ? readHighEscapes(arg, 'quoted') : takesEscapes && index > at ? readHighEscapes(arg, 'echo') : arg,
  );
}

/** Rewrites just-bash's output into GNU's format. */
export function adaptResult(name: string, args: readonly string[], result: ExecResult): ExecResult {
  // Escaped bytes pass through these two unchanged, and are unescaped here.
  if (name === 'tr' || name === 'cut') return { ...result, stdout: isText(result) ? result.stdout : unescapeBytes(result.stdout) };
  const form = name === 'seq' ? parseSeqFormat(args) : undefined;
  if (form !== undefined) return { ...result, stdout: formatSequence(form, result.stdout) };
  if (name === 'uniq' && args.some((arg) => /^-\w*c|^--count/.test(arg)))
    return { ...result, stdout: result.stdout.replace(/^ *(\d+)(?= )/gm, (_, count: string) => count.padStart(7)) };
  return result;
}

function isText({ stdoutKind, stdoutEncoding }: ExecResult): boolean {
  return stdoutKind === 'text' || (stdoutKind === undefined && stdoutEncoding !== 'binary');
}

/** Parses `head -n -2` and `head -c -2`; undefined if the count is not negative. */
export function parseNegativeHead(
  args: readonly string[],
): { readonly unit: 'n' | 'c'; readonly count: number; readonly others: string[] } | undefined {
  const words = args.flatMap((arg) => {
    const [, flag = '', count = ''] = /^(?:-([nc])|--(?:lines|bytes)=)(-.+)$/.exec(arg) ?? [];
    if (count === '') return [arg];
    if (flag !== '') return [`-${flag}`, count];
    return [arg.startsWith('--b') ? '-c' : '-n', count];
  });
  const at = words.findIndex((each, index) => /^-[nc]$/.test(words[index - 1] ?? '') && /^-\d/.test(each));
  if (at < 0) return undefined;
  return {
    unit: words[at - 1] === '-c' ? 'c' : 'n',
    count: sizeOf((words[at] ?? '').slice(1)),
    others: words.filter((_, index) => index !== at && index !== at - 1),
  };
}

/** Formats a duration as bash's `time` does. @param elapsed µs */
export function formatTime(elapsed: number, isPosix: boolean): string {
  const seconds = elapsed / 1_000_000;
  if (isPosix) return `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`;
  return `\nreal\t${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(3)}s\nuser\t0m0.000s\nsys\t0m0.000s\n`;
}

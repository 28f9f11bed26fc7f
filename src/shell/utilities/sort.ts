/** Wraps just-bash's sort, whose numeric order treats neighbouring 64-bit ids as equal. */
import type { ExecResult, IFileSystem } from 'just-bash/browser';
import { withTemporaryFile } from '../system/fileSystem.ts';
import { parseOptions, unsupported } from './options.ts';
import { invert, replaceIntegers, standInsFor } from './standIns.ts';
import type { ReadText, RunOriginal } from './wrapped.ts';

const NUMERIC = /^-[a-zA-Z]*[nghV]|^--(?:numeric|general|human|version)|^(?:-[a-zA-Z]*k|--key=)?\d[\d.,a-z]*[nghV]/;
const OPTIONS =
  'b,ignore-leading-blanks c,check d,dictionary-order f,ignore-case h,human-numeric-sort k,key= M,month-sort n,numeric-sort o,output= ' +
  'r,reverse s,stable t,field-separator= u,unique V,version-sort';

export async function runSort(args: readonly string[], run: RunOriginal, read: ReadText, fs: IFileSystem): Promise<ExecResult> {
  if (!args.some((arg) => NUMERIC.test(arg))) return await run([...args]);
  const parsed = parseOptions('sort', OPTIONS, args);
  if (!parsed.ok) return parsed.error;
  const { options, operands } = parsed.value;
  const texts = await Promise.all((operands.length === 0 ? ['-'] : operands).map((path) => read(path === '-' ? undefined : path)));
  const input = texts.map((text) => text?.replace(/(?<=[^\n])$/, '\n')).join('');
  if (texts.includes(undefined) || !hasFalseTies(input)) return await run([...args]);
  const standIns = standInsFor(input);
  const replaced = replaceIntegers(input, standIns);
  if (hasFalseTies(replaced)) return unsupported('sort', 'the numeric order of these long numbers');
  if (options.some(([name]) => name === 'o')) return unsupported('sort', '-o with integers beyond 2^53');
  const flags = options.flatMap(([name, value]) => (value === '' ? [`-${name}`] : [`-${name}`, value]));
  const result = await withTemporaryFile(fs, replaced, (path) => run([...flags, path]));
  const originals = invert(standIns);
  return { ...result, stdout: replaceIntegers(result.stdout, originals), stderr: replaceIntegers(result.stderr, originals) };
}

/** Whether two different numbers in the text round to the same double. */
function hasFalseTies(text: string): boolean {
  const numbers = new Set(text.match(/(?<![\w.])(?=[\d.]{16})\d+(?:\.\d+)?/g));
  return new Set([...numbers].map(Number)).size < numbers.size;
}

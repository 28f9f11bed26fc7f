/** Reads the files that a command is given, as bytes, text or JSON. */
import { readFileSync } from 'node:fs';
import { type Bytes, NOT_TEXT, readText } from '../../base/index.ts';
import { MAX_FILE_BYTES } from '../../runs/index.ts';
import { UsageError } from './parseArguments.ts';
import { statsOf } from './statsOf.ts';

const FILE_TOO_LARGE = `the file is too large: the limit is ${MAX_FILE_BYTES.toLocaleString('en')} bytes`;

/** Reads a text file with any line ends. Throws {@link UsageError}, which names the file and the problem. */
export function readTextFile(path: string, tooLarge?: string): string {
  return decodeText(readFileBytes(path, tooLarge), path);
}

/**
 * Throws {@link UsageError}, which names the file and the problem.
 * @param tooLarge the problem of a file above {@link MAX_FILE_BYTES}, which is not read
 */
export function readFileBytes(path: string, tooLarge = FILE_TOO_LARGE): Bytes {
  if ((statsOf(path)?.size ?? 0) > MAX_FILE_BYTES) throw new UsageError(`${path}: ${tooLarge}`);
  try {
    return readFileSync(path, 'latin1');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException; // readFileSync throws nothing else for a string path
    const why = code === 'ENOENT' ? 'no such file' : code === 'EISDIR' ? 'is a folder' : (error as Error).message;
    throw new UsageError(`${path}: ${why}`);
  }
}

/** Decodes user-supplied bytes as text. Throws {@link UsageError}, which calls the input `name`. */
export function decodeText(file: Bytes, name: string): string {
  const text = readText(file);
  if (text === undefined) throw new UsageError(`${name}: ${NOT_TEXT}`);
  return text;
}

/** Reads a JSON file. Throws {@link UsageError}, which names the file, the line and the column. */
export function readJson(path: string): unknown {
  const text = readTextFile(path);
  const parsed = parseJson(text);
  if (parsed.ok) return parsed.value;
  // Not every JSON.parse error has a position, so bisect for the longest prefix that could still become valid JSON.
  let good = 0;
  for (let bad = text.length + 1; bad - good > 1;) {
    const middle = Math.floor((good + bad) / 2);
    if (isJsonPrefix(text.slice(0, middle))) good = middle;
    else bad = middle;
  }
  const lines = text.slice(0, good).split('\n');
  const what = good === text.length ? 'it ends too early' : `unexpected ${JSON.stringify(text.charAt(good))}`;
  throw new UsageError(`${path}:${lines.length}:${(lines.at(-1) ?? '').length + 1}: not JSON: ${what}`);
}

function parseJson(
  text: string,
): { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly message: string } {
  try {
    return { ok: true, value: JSON.parse(text) as unknown };
  } catch (error) {
    return { ok: false, message: (error as SyntaxError).message }; // JSON.parse throws nothing else
  }
}

/** Whether a text is valid JSON or a prefix of it. */
function isJsonPrefix(text: string): boolean {
  const parsed = parseJson(text);
  if (parsed.ok || parsed.message === 'Unexpected end of JSON input') return true;
  const position = /at position (\d+)/.exec(parsed.message)?.[1];
  return position !== undefined && Number(position) >= text.length;
}

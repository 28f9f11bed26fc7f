/** The hex dump utilities: xxd, hexdump and od. */
import type { Bytes } from '../../base/index.ts';

/** Separates options from paths, and joins each option with its value (`-t x1` becomes `-tx1`). */
export function readFlags(args: readonly string[]): { readonly flags: readonly string[]; readonly paths: readonly string[] } {
  const flags: string[] = [];
  const paths: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const arg = args[at] ?? '';
    if (arg === '-' || !arg.startsWith('-')) paths.push(arg);
    else if (/^-[AtNsljcw]$/.test(arg) && /^(?:[doxn]|\w\d|\d+)$/.test(args[at + 1] ?? '')) flags.push(`${arg}${args[++at]}`);
    else flags.push(arg);
  }
  return { flags, paths };
}

/** `xxd`, `xxd -p`, `xxd -r`, `xxd -r -p`. */
export function xxd(given: readonly string[], data: Bytes): Bytes | undefined {
  const flags = given.map((flag) => flag.slice(1)).join('');
  if (!/^(?:ps?|r|l\d+)*$/.test(flags)) return undefined;
  const cut = data.slice(0, Number(/l(\d+)/.exec(flags)?.[1] ?? data.length));
  const isPlain = flags.includes('p');
  if (flags.includes('r')) {
    const digits = isPlain ? data : data.replace(/^[0-9a-f]+: ((?:[0-9a-f]+ )+).*$/gim, '$1');
    const codes = digits.replace(/\s/g, '').match(/[0-9a-f]{2}/gi) ?? [];
    return codes.map((code) => String.fromCharCode(Number.parseInt(code, 16))).join('');
  }
  if (isPlain)
    return rowsOf(cut, 30)
      .map((row) => `${hexOf(row).join('')}\n`)
      .join('');
  const lines = rowsOf(cut).map((row, at) => {
    const pairs = hexOf(row)
      .join('')
      .replace(/.{4}(?=.)/g, '$& ');
    return `${(at * 16).toString(16).padStart(8, '0')}: ${pairs.padEnd(39)}  ${visible(row)}\n`;
  });
  return lines.join('');
}

/** `hexdump -C`, and plain `hexdump` with its little-endian 16-bit words. */
export function hexdump(flags: readonly string[], data: Bytes): Bytes | undefined {
  if (flags.some((flag) => !/^-[Cv]+$/.test(flag))) return undefined;
  if (data === '') return '';
  const isCanonical = flags.some((flag) => flag.includes('C'));
  const showsRepeats = flags.some((flag) => flag.includes('v'));
  const offset = (at: number): string => at.toString(16).padStart(isCanonical ? 8 : 7, '0');
  return collapse(data, showsRepeats, offset, (row) => {
    const codes = hexOf(row);
    if (!isCanonical) return ` ${wordsOf(row, 16, 4).join(' ').padEnd(39)}`;
    const firstHalf = codes.slice(0, 8).join(' ');
    const secondHalf = codes.slice(8).join(' ');
    return `  ${firstHalf.padEnd(23)}  ${secondHalf.padEnd(23)}  |${visible(row)}|`;
  });
}

/** `od`, `od -c`, `od -An -tx1`. */
export function od(flags: readonly string[], data: Bytes): Bytes | undefined {
  const letters = flags.map((flag) => flag.slice(1));
  const [type = 'o2', ...more] = letters.filter((flag) => /^(?:t\w\d?|[bcx])$/.test(flag));
  const cell = more.length === 0 ? CELLS[type.replace(/^t/, '')] : undefined;
  const known = /^(?:t\w\d?|[bcxv]|A[doxn]|N\d+)$/;
  if (cell === undefined || letters.some((flag) => !known.test(flag))) return undefined;
  const radix = letters.find((flag) => flag.startsWith('A'))?.[1] ?? 'o';
  const base = { d: 10, o: 8, x: 16 }[radix];
  const offset = (at: number): string => (base === undefined ? '' : at.toString(base).padStart(radix === 'x' ? 6 : 7, '0'));
  const cut = data.slice(0, Number(letters.find((flag) => flag.startsWith('N'))?.slice(1) ?? data.length));
  const shown = collapse(cut, letters.includes('v'), offset, (row) => cell(row).join(''));
  return base === undefined ? shown.slice(0, -1) : shown;
}

const CHARACTER_ESCAPES: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
};

const mapBytes = (show: (code: number) => string) => (row: Bytes) => Array.from(row, (byte) => show(byte.charCodeAt(0)));
const octal = mapBytes((code) => ` ${code.toString(8).padStart(3, '0')}`);
const words = (base: number, width: number) => (row: Bytes) => wordsOf(row, base, width).map((word) => ` ${word}`);
const characters = (row: Bytes): string[] =>
  Array.from(row, (byte) =>
    (CHARACTER_ESCAPES[byte] ?? (/[ -~]/.test(byte) ? byte : byte.charCodeAt(0).toString(8).padStart(3, '0'))).padStart(4),
  );

/** Formats a row, by od's type name. */
const CELLS: Readonly<Record<string, (row: Bytes) => string[]>> = {
  x1: mapBytes((code) => ` ${code.toString(16).padStart(2, '0')}`),
  o1: octal,
  b: octal,
  u1: mapBytes((code) => String(code).padStart(4)),
  c: characters,
  x2: words(16, 4),
  x: words(16, 4),
  o2: words(8, 6),
};

/** Prints each row after its offset, and collapses repeated rows into `*`. */
function collapse(data: Bytes, showsRepeats: boolean, offset: (at: number) => string, show: (row: Bytes) => string): string {
  const rows = rowsOf(data);
  const lines = rows.map((row, at) => {
    if (showsRepeats || row !== rows[at - 1]) return `${offset(at * 16)}${show(row)}\n`;
    return row === rows[at - 2] ? '' : '*\n';
  });
  return `${lines.join('')}${offset(data.length)}\n`;
}

function hexOf(bytes: Bytes): string[] {
  return Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'));
}

/** Little-endian 16-bit words. */
function wordsOf(row: Bytes, base: number, width: number): string[] {
  return rowsOf(row, 2).map((pair) =>
    (pair.charCodeAt(0) + 256 * (pair.length > 1 ? pair.charCodeAt(1) : 0)).toString(base).padStart(width, '0'),
  );
}

function visible(bytes: Bytes): string {
  return bytes.replace(/[^ -~]/g, '.');
}

function rowsOf(data: Bytes, size = 16): Bytes[] {
  return Array.from({ length: Math.ceil(data.length / size) }, (_, at) => data.slice(at * size, (at + 1) * size));
}

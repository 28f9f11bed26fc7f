/**
 * Utilities for reproducible random values (uuidgen, openssl rand, shuf) and system information (uname, nproc, hostname), and cmp.
 */
import type { ExecResult } from 'just-bash/browser';
import { type Bytes, below, next, type Prng } from '../../base/index.ts';
import { toText } from '../system/binaryText.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { readBytes } from '../system/fileSystem.ts';
import type { Tool, ToolInput } from './utilityInterface.ts';

export const HOSTNAME = 'etcdscope';

export const GENERATORS: readonly (readonly [name: string, run: Tool])[] = [
  ['uuidgen', async (_args, { random }) => outputLine(makeUuid(random))],
  ['openssl', runOpenssl],
  ['shuf', shuffle],
  ['uname', async (args) => outputLine(describeMachine(args))],
  ['nproc', async () => outputLine('2')],
  ['hostname', async (args) => outputLine(args.some((arg) => /^-\w*[Ii]/.test(arg)) ? '127.0.0.1' : HOSTNAME)],
  ['cmp', compare],
];

function outputLine(text: string): ExecResult {
  return { ...exitWith(0), stdout: `${text}\n`, stdoutKind: 'text' };
}

function makeBytes(random: Prng, count: number): readonly number[] {
  return Array.from({ length: count }, () => next(random) & 0xff);
}

function toHex(bytes: readonly number[]): string {
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Version 4: all but six bits are random. */
function makeUuid(random: Prng): string {
  const bytes = makeBytes(random, 16).map((byte, at) => (at === 6 ? (byte & 0x0f) | 0x40 : at === 8 ? (byte & 0x3f) | 0x80 : byte));
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** `openssl rand -hex 16`; no other subcommand is supported. */
async function runOpenssl([command, ...args]: readonly string[], { random }: ToolInput): Promise<ExecResult> {
  const count = Number(args.findLast((arg) => /^\d+$/.test(arg)));
  if (command !== 'rand' || Number.isNaN(count) || args.some((arg) => /^-(?!hex$|base64$)/.test(arg)))
    return failed('openssl: only openssl rand -hex N and openssl rand -base64 N are here');
  const bytes = makeBytes(random, count);
  if (args.includes('-hex')) return outputLine(toHex(bytes));
  const data = String.fromCharCode(...bytes);
  if (args.includes('-base64')) return outputLine(btoa(data).replace(/(.{64})(?=.)/g, '$1\n'));
  return { ...exitWith(0), stdout: toText(data), stdoutKind: 'text' };
}

/** `shuf -n 1 FILE`, `shuf -i 1-100 -n 1`, `shuf -e a b c`. */
async function shuffle(args: readonly string[], { random, stdin, fs, folder }: ToolInput): Promise<ExecResult> {
  let count = Number.POSITIVE_INFINITY;
  let items: string[] | undefined;
  const words: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, letter, joined] =
      /^-([ni])(.*)$/.exec(
        (args[at] ?? '').replace(/^--(?:head-count|input-range)=/, (name) => `-${name[2] === 'h' ? 'n' : 'i'}`),
      ) ?? [];
    const value = joined === '' ? (args[++at] ?? '') : (joined ?? '');
    if (letter === 'n') count = Number(value);
    else if (letter === 'i') {
      const [low = 0, high = 0] = value.split('-').map(Number);
      items = Array.from({ length: Math.max(0, high - low + 1) }, (_, place) => String(low + place));
    } else if (!/^-./.test(args[at] ?? '')) words.push(args[at] ?? '');
  }
  const isEcho = args.some((arg) => /^-\w*e|^--echo/.test(arg));
  if (isEcho) items = words;
  if (items === undefined) {
    const [path = '-'] = words;
    const data = path === '-' ? stdin() : await readBytes(fs, folder, path);
    if (data === undefined) return failed(`shuf: ${path}: No such file or directory`);
    items = toText(data).replace(/\n$/, '').split('\n');
    if (data === '') items = [];
  }
  const repeats = args.some((arg) => /^-\w*r|^--repeat/.test(arg)) && items.length > 0;
  const drawn: string[] = [];
  const left = [...items];
  while (drawn.length < count && left.length > 0 && (!repeats || Number.isFinite(count))) {
    const place = below(random, left.length);
    drawn.push(left[place] ?? '');
    if (!repeats) left.splice(place, 1);
  }
  return { ...exitWith(0), stdout: drawn.map((each) => `${each}\n`).join(''), stdoutKind: 'text' };
}

const MACHINE = { s: 'Linux', n: HOSTNAME, r: '6.1.0', v: '#1 SMP', m: 'x86_64', p: 'unknown', i: 'unknown', o: 'GNU/Linux' };

function describeMachine(args: readonly string[]): string {
  const letters = args.map((arg) => arg.replace(/^-/, '')).join('');
  const requestedFields = Object.entries(MACHINE).filter(([letter]) =>
    letters.includes('a') ? !/[pi]/.test(letter) : letters.includes(letter),
  );
  return requestedFields.length === 0 ? MACHINE.s : requestedFields.map(([, text]) => text).join(' ');
}

async function compare(args: readonly string[], { stdin, fs, folder }: ToolInput): Promise<ExecResult> {
  const isSilent = args.some((arg) => /^(?:-\w*s|--silent|--quiet)$/.test(arg));
  const [first = '-', second = '-'] = args.filter((arg) => arg === '-' || !arg.startsWith('-'));
  const contents: Bytes[] = [];
  for (const path of [first, second]) {
    const data = path === '-' ? stdin() : await readBytes(fs, folder, path);
    if (data === undefined) return failed(`cmp: ${path}: No such file or directory`, 2);
    contents.push(data);
  }
  const [left = '', right = ''] = contents;
  if (left === right) return exitWith(0);
  let at = 0;
  while (at < left.length && at < right.length && left[at] === right[at]) at++;
  const line = left.slice(0, at).split('\n').length;
  if (isSilent) return exitWith(1);
  if (at < left.length && at < right.length)
    return { ...outputLine(`${first} ${second} differ: byte ${at + 1}, line ${line}`), exitCode: 1 };
  const shorter = left.length < right.length ? first : second;
  return failed(at === 0 ? `cmp: EOF on ${shorter} which is empty` : `cmp: EOF on ${shorter} after byte ${at}, in line ${line}`);
}

/**
 * Decides which pasted lines below a command are its standard input: `txn` blocks, `put` values, `watch -i` lines and passwords.
 */

import { callsEtcdctl, type EtcdctlLine, parseEtcdctlLine } from './classifyLine.ts';
import { HELP_FLAG, PUT, WATCH } from './commandTable.ts';
import { boolFlag } from './flags.ts';
import { countPrompts, takePasswords } from './passwords.ts';

/** The pasted lines that a command reads. */
export interface PastedInput {
  /** The number of lines consumed, which are not commands. */
  readonly count: number;
  /** The input for the command: the consumed lines without copied prompts. */
  readonly lines: readonly string[];
  /** The passwords, which the command reads before `lines`. */
  readonly passwords: readonly string[];
  /** In a copied session, these lines can be distinguished from output. */
  readonly isDistinguishable: boolean;
  /** The command expects more input, but the next line is a command and must not be consumed. */
  readonly isShort?: boolean;
}

type PlainInput = Omit<PastedInput, 'passwords'>;

const NO_INPUT: PastedInput = { count: 0, lines: [], passwords: [], isDistinguishable: false };

/** The prompt that `txn -i` prints before each block. */
const HEADING = /^(?:compares|(?:success|failure) requests \([^)]*\)):\s*$/;
const COMPARISON = /^\s*\w+\s*[(（]\s*[^\s)]/;
const OPERATION = /^\s*(?:put|get|del|delete)\s/;

/**
 * @param line a complete command
 * @param linesBelow returns the lines pasted after it
 */
export function pastedInputOf(line: string, linesBelow: () => readonly string[]): PastedInput {
  const command = parseEtcdctlLine(line, () => 'x');
  if (command === undefined || boolFlag(command.flags, HELP_FLAG)) return NO_INPUT;
  const { name, flags } = command;
  // `put` reads its value to the end of the input before it logs in.
  if (name === 'put' && flags.args.length === 1 && !boolFlag(flags, PUT.ignoreValue))
    return { ...upToCommand(linesBelow()), passwords: [] };
  const promptCount = countPrompts(command);
  const passwords = promptCount === 0 ? [] : takePasswords(linesBelow(), promptCount);
  const input = inputAfterLogin(command, line, () => linesBelow().slice(passwords.length));
  return { ...input, passwords, count: passwords.length + input.count, isShort: passwords.length < promptCount };
}

function inputAfterLogin({ name, flags }: EtcdctlLine, line: string, linesBelow: () => readonly string[]): PlainInput {
  if (name === 'txn' && flags.args.length === 0) return readBlocks(linesBelow(), /\betcdctl\b/.test(line));
  return name === 'watch' && boolFlag(flags, WATCH.interactive) ? readAll(linesBelow()) : NO_INPUT;
}

/** Reads up to the third empty line. Headings mean that the text was copied from a terminal; empty lines may precede the first. */
function readBlocks(below: readonly string[], namesEtcdctl: boolean): PlainInput {
  const heading = below.findIndex((line) => HEADING.test(line));
  const hasHeadings = heading >= 0 && below.slice(0, heading).every((line) => line.trim() === '');
  const lines: string[] = [];
  let count = hasHeadings ? heading : 0;
  for (let blocks = 0; blocks < 3 && count < below.length; count++) {
    const line = below[count] ?? '';
    if (hasHeadings && HEADING.test(line)) continue;
    lines.push(line);
    if (line.trim() === '') blocks++;
  }
  const surplus = surplusLines(lines, below.slice(count), namesEtcdctl);
  return { count: count + surplus.length, lines: [...lines, ...surplus], isDistinguishable: true };
}

/**
 * The lines that extra empty lines have pushed out of the three blocks. They must not run as commands, which they could here,
 * where `etcdctl` is optional.
 */
function surplusLines(read: readonly string[], rest: readonly string[], namesEtcdctl: boolean): readonly string[] {
  const isEmpty = (line: string) => line.trim() === '';
  const end = rest.findIndex((line) => !isEmpty(line) && ![COMPARISON, OPERATION, HEADING].some((form) => form.test(line)));
  const candidates = end < 0 ? rest : rest.slice(0, end);
  const isShifted = [...read.slice(read.findIndex(isEmpty)), ...candidates].some((line) => COMPARISON.test(line));
  if (isShifted) return candidates;
  // A paste that spells out `etcdctl` would do so for a later command too.
  const blocks = candidates.slice(0, candidates.findLastIndex(isEmpty) + 1);
  return namesEtcdctl && blocks.some((line) => /^\s*(?:put|del)\s/.test(line)) ? blocks : [];
}

function readAll(lines: readonly string[]): PlainInput {
  return { count: lines.length, lines, isDistinguishable: false };
}

/** Reads up to the next etcdctl command, which would otherwise be silently consumed as a value. */
function upToCommand(lines: readonly string[]): PlainInput {
  const end = lines.findIndex(callsEtcdctl);
  return end < 0 ? readAll(lines) : { ...readAll(lines.slice(0, end)), isShort: true };
}

/**
 * Decides which pasted lines below a command are its standard input: `txn` blocks, `put` values, `watch -i` lines and passwords.
 */

import { callsEtcdctl, isCommandLine, parseEtcdctlLine } from './classifyLine.ts';
import { GLOBAL, HELP_FLAG, PUT, USER_ADD, USER_PASSWD, WATCH } from './commandTable.ts';
import { boolFlag, textFlag } from './flags.ts';

/** The pasted lines that a command reads. */
export interface PastedInput {
  /** The number of lines consumed, which are not commands. */
  readonly count: number;
  /** The input for the command: the consumed lines without copied prompts. */
  readonly lines: readonly string[];
  /** The lines are passwords and must not be echoed. */
  readonly isSecret: boolean;
  /** In a copied session, these lines can be distinguished from output. */
  readonly isDistinguishable: boolean;
  /** The command expects more input, but the next line is a command and must not be consumed. */
  readonly isShort?: boolean;
}

const NO_INPUT: PastedInput = { count: 0, lines: [], isSecret: false, isDistinguishable: false };

/** The prompt that `txn -i` prints before each block. */
const HEADING = /^(?:compares|(?:success|failure) requests \([^)]*\)):\s*$/;
const COMPARISON = /^\s*\w+\s*[(（]\s*[^\s)]/;
const OPERATION = /^\s*(?:put|get|del|delete)\s/;

/** @param line a complete command @param linesBelow returns the lines pasted after it */
export function pastedInputOf(line: string, linesBelow: () => readonly string[]): PastedInput {
  const command = parseEtcdctlLine(line, () => 'x');
  if (command === undefined || boolFlag(command.flags, HELP_FLAG)) return NO_INPUT;
  const { name, path, flags } = command;
  const { args } = flags;
  const user = textFlag(flags, GLOBAL.user);
  const login = user !== '' && !user.includes(':') && textFlag(flags, GLOBAL.password) === '' ? 1 : 0;
  switch (name) {
    case 'txn':
      return args.length === 0 ? readBlocks(linesBelow(), /\betcdctl\b/.test(line)) : NO_INPUT;
    case 'put':
      return args.length === 1 && !boolFlag(flags, PUT.ignoreValue) ? upToCommand(linesBelow()) : readPasswords(linesBelow, login);
    case 'watch':
      return boolFlag(flags, WATCH.interactive) ? readAll(linesBelow()) : readPasswords(linesBelow, login);
    case 'user add': {
      const promptsForPassword =
        !boolFlag(flags, USER_ADD.noPassword) &&
        textFlag(flags, USER_ADD.newUserPassword) === '' &&
        args[0]?.includes(':') === false;
      return readPasswords(linesBelow, login + (promptsForPassword ? (boolFlag(flags, USER_ADD.interactive) ? 2 : 1) : 0));
    }
    case 'user passwd':
      return readPasswords(linesBelow, login + (boolFlag(flags, USER_PASSWD.interactive) ? 2 : 1));
    default:
      return path.length > 1 && path.at(-1)?.children.length === 0 ? readPasswords(linesBelow, login) : NO_INPUT;
  }
}

/** Reads up to the third empty line. Headings mean that the text was copied from a terminal; empty lines may precede the first. */
function readBlocks(below: readonly string[], namesEtcdctl: boolean): PastedInput {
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
  return { count: count + surplus.length, lines: [...lines, ...surplus], isSecret: false, isDistinguishable: true };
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

function readAll(lines: readonly string[]): PastedInput {
  return { count: lines.length, lines, isSecret: false, isDistinguishable: false };
}

/** Reads up to the next etcdctl command, which would otherwise be silently consumed as a value. */
function upToCommand(lines: readonly string[]): PastedInput {
  const end = lines.findIndex(callsEtcdctl);
  return end < 0 ? readAll(lines) : { ...readAll(lines.slice(0, end)), isShort: true };
}

function readPasswords(linesBelow: () => readonly string[], count: number): PastedInput {
  if (count === 0) return NO_INPUT;
  const below = linesBelow();
  const end = below.findIndex((line) => line.trim() === '' || isCommandLine(line));
  const lines = below.slice(0, end < 0 ? count : Math.min(count, end));
  return { count: lines.length, lines, isSecret: true, isDistinguishable: false, isShort: lines.length < count };
}

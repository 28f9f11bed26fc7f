/** Lists, checks and rewrites data-driven test files, choosing the runner by folder name. */
import { readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { RaftPanic } from '../../engine/raft/index.ts';
import { readTextFile } from '../shared/readInputFiles.ts';
import { createConfChangePlayer } from './confChangeFiles.ts';
import { type DataFile, type Directive, parseDataFile, printDataFile } from './dataDrivenFormat.ts';
import { createInteractionPlayer } from './interactionCommands.ts';
import { answerQuorumCommand } from './quorumFiles.ts';

/** The first command whose output differs from the expected one. */
export interface OutputDifference {
  readonly directive: Directive;
  readonly actual: string;
}

/** A member panicked, as the Go library would; the rest of the file cannot run. */
export class MemberPanic extends Error {
  readonly directive: Directive;

  constructor(directive: Directive, text: string) {
    super(text);
    this.name = 'MemberStopped';
    this.directive = directive;
  }
}

/** Every *.txt file at or below a path, in the order of names. */
export function listDataFiles(path: string): readonly string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .sort()
    .flatMap((name) => {
      const child = join(path, name);
      return statSync(child).isDirectory() || name.endsWith('.txt') ? listDataFiles(child) : [];
    });
}

/** Runs a file up to the first difference; a panic counts as one. @throws FormatError, UsageError */
export function checkDataFile(path: string): OutputDifference | undefined {
  const play = playerFor(path);
  for (const directive of readDataFile(path).directives) {
    const actual = answerOrPanic(play, directive);
    if (actual !== directive.expected) return { directive, actual };
  }
  return undefined;
}

/** The file's text with the actual outputs. @throws FormatError, UsageError, MemberPanic */
export function rewriteDataFile(path: string): string {
  const play = playerFor(path);
  const file = readDataFile(path);
  return printDataFile(
    file,
    file.directives.map((directive) => answer(play, directive)),
  );
}

function readDataFile(path: string): DataFile {
  return parseDataFile(readTextFile(path));
}

/** The folder's name selects the kind of file; upstream's folders are `quorum/testdata` and so on. */
function playerFor(path: string): (directive: Directive) => string {
  const folder = dirname(resolve(path));
  const kind = basename(basename(folder) === 'testdata' ? dirname(folder) : folder);
  if (kind === 'quorum') return answerQuorumCommand;
  return kind === 'confchange' ? createConfChangePlayer() : createInteractionPlayer();
}

function answerOrPanic(play: (directive: Directive) => string, directive: Directive): string {
  try {
    return answer(play, directive);
  } catch (error) {
    if (error instanceof MemberPanic) return `panic: ${error.message}\n`;
    throw error;
  }
}

function answer(play: (directive: Directive) => string, directive: Directive): string {
  try {
    const text = play(directive);
    return text === '' || text.endsWith('\n') ? text : `${text}\n`;
  } catch (error) {
    if (error instanceof RaftPanic) throw new MemberPanic(directive, error.message);
    throw error;
  }
}

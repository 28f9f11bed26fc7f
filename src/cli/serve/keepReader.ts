/** Reads a keep file of any version as a stream of lines, and distinguishes an interrupted append from damage. Read-only. */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { decodeForSearch } from '../../base/index.ts';
import { findInvalidPath, type StateSnapshot } from '../../engine/server/index.ts';
import { createParser, type KeepParser } from './keepFormat.ts';
import { createVersion1Parser } from './keepFormat1.ts';
import { attempt, FileError, messageOf } from './outputFiles.ts';
import { replay } from './rebuildStore.ts';

const CHUNK_BYTES = 64 * 1024;
const NEWLINE = 0x0a;
const SIGNATURE = /^\ufeff?\{"format":"etcdscope kept (\d+)"/;
const PARSERS: Readonly<Record<string, (header: string) => KeepParser>> = { 1: createVersion1Parser, 2: createParser };

interface Line {
  /** Without its line ending. */
  readonly text: string;
  readonly hasNewline: boolean;
}

/**
 * Throws {@link FileError} if the file is damaged or cannot be read.
 *
 * @param warn called if the end of the file is missing
 * @returns undefined if the file is empty or does not exist
 */
export function readKeepFile(path: string, warn: (message: string) => void): StateSnapshot | undefined {
  if (!existsSync(path)) return undefined;
  let file: number | undefined;
  try {
    file = openSync(path, 'r');
    const start = readChunk(file, 0);
    return start.length === 0 ? undefined : parse(path, parserFor(path, start), readLines(file), warn);
  } catch (error) {
    throw error instanceof FileError ? error : new FileError(`${path}: ${messageOf(error)}`);
  } finally {
    attempt(() => file !== undefined && closeSync(file)); // it was only read
  }
}

function parserFor(path: string, start: Buffer): (header: string) => KeepParser {
  const version = SIGNATURE.exec(start.toString('utf8'))?.[1];
  if (version !== undefined) {
    const parser = PARSERS[version];
    if (parser !== undefined) return parser;
    throw corruptionError(path, 1, `format version ${version} is unknown: the header is damaged, or a newer etcdscope wrote it`);
  }
  if (SIGNATURE.test(decodeForSearch(start))) throw corruptionError(path, 1, 'the file is in UTF-16: convert it to UTF-8');
  throw new FileError(`${path} is not what --keep writes, or line 1 is damaged; the file was not changed`);
}

function parse(
  path: string,
  create: (header: string) => KeepParser,
  lines: Iterable<Line>,
  warn: (message: string) => void,
): StateSnapshot {
  let parser: KeepParser | undefined;
  let lineNumber = 0;
  let intactLines = 0;
  let isTorn = false;
  const checked = <T>(step: () => T): T => {
    try {
      return step();
    } catch (error) {
      throw corruptionError(path, lineNumber, messageOf(error));
    }
  };
  let lacksNewline = false;
  for (const { text, hasNewline } of lines) {
    lineNumber++;
    if (text === '' && hasNewline) continue;
    lacksNewline = !hasNewline;
    isTorn = (lacksNewline && parser?.isTorn(text) === true) || parser?.hasHole?.(text) === true;
    if (isTorn) break;
    if (parser === undefined) parser = checked(() => create(text.replace(/^\ufeff/, '')));
    else checked(() => parser?.add(text));
    intactLines++;
  }
  if (parser === undefined) throw corruptionError(path, 1, 'the header is missing');
  const state = restore(path, lineNumber, checked(parser.finish));
  const lost = parser.writtenLines - intactLines;
  const loss = `the file was cut short, and its last ${lost === 1 ? 'record is' : `${lost} records are`} lost`;
  if (isTorn) warn(`${path}: line ${lineNumber} is incomplete and was dropped${lost > 0 ? `: ${loss}` : ''}`);
  else if (lost > 0) warn(`${path}: line ${lineNumber + 1} is missing: ${loss}`);
  else if (lacksNewline) warn(`${path}: line ${lineNumber} has no newline, but is complete and was used`);
  return state;
}

function restore(path: string, lastLine: number, log: ReturnType<KeepParser['finish']>): StateSnapshot {
  try {
    const state = replay(log);
    if (findInvalidPath(state) === undefined) return state;
  } catch {
    // Only damage in a file without checksums gets here.
  }
  throw corruptionError(path, lastLine, 'the records up to this line do not form a valid store');
}

function corruptionError(path: string, line: number, reason: string): FileError {
  return new FileError(`${path}: line ${line}: ${reason}; the file was not changed`);
}

/** Holds one line in memory at a time. Accepts CRLF. */
function* readLines(file: number): Generator<Line> {
  let parts: Buffer[] = [];
  const take = () => {
    const text = Buffer.concat(parts).toString('utf8');
    parts = [];
    return text.endsWith('\r') ? text.slice(0, -1) : text;
  };
  let position = 0;
  for (let chunk = readChunk(file, 0); chunk.length > 0; chunk = readChunk(file, position)) {
    position += chunk.length;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE)) {
      parts.push(chunk.subarray(0, end));
      yield { text: take(), hasNewline: true };
      chunk = chunk.subarray(end + 1);
    }
    if (chunk.length > 0) parts.push(chunk);
  }
  if (parts.length > 0) yield { text: take(), hasNewline: false };
}

function readChunk(file: number, position: number): Buffer {
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  return chunk.subarray(0, readSync(file, chunk, 0, CHUNK_BYTES, position));
}

/** Reads, writes and runs the shell lines of `commands.txt`: `$ ` marks the command, `| ` standard output, `! ` standard error. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface Answer {
  readonly exit: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Program extends Answer {
  readonly line: string;
}

/** Placeholder for the release's folder in a command line. */
export const FILES = 'FILES/';

/**
 * Runs a line in a shell.
 * @param checkout the working directory
 * @param files the release's folder, absolute, with a trailing slash
 * @param path the shell's PATH
 */
export function runLine(line: string, checkout: string, files: string, path = process.env.PATH): Answer {
  const scratch = mkdtempSync(join(tmpdir(), 'etcdscope-released-'));
  const { status, stdout, stderr } = spawnSync(line.replaceAll(FILES, files), {
    shell: true,
    cwd: checkout,
    encoding: 'utf8',
    // A user's shell lacks the variables that npm and Vitest set for their children.
    env: { PATH: path, HOME: process.env.HOME, SCRATCH: scratch },
  });
  rmSync(scratch, { recursive: true });
  return { exit: status, stdout: stdout.replaceAll(files, FILES), stderr: stderr.replaceAll(files, FILES) };
}

export function readPrograms(text: string): readonly Program[] {
  const blocks = text.split(/^\$ /m).slice(1);
  return blocks.map((block) => {
    const [line = '', ...rest] = block.split('\n');
    const linesWith = (mark: string) => rest.filter((each) => each.startsWith(mark)).map((each) => `${each.slice(2)}\n`);
    return { line, exit: Number(linesWith('= ')[0] ?? 0), stdout: linesWith('| ').join(''), stderr: linesWith('! ').join('') };
  });
}

export function writePrograms(programs: readonly Program[]): string {
  const marked = (mark: string, text: string) =>
    text === ''
      ? []
      : text
          .trimEnd()
          .split('\n')
          .map((line) => mark + line);
  const blocks = programs.map(({ line, exit, stdout, stderr }) =>
    [`$ ${line}`, ...marked('| ', readable(stdout)), ...marked('! ', stderr), ...(exit === 0 ? [] : [`= ${exit}`]), ''].join('\n'),
  );
  return blocks.join('\n');
}

/** Formats one-line JSON with one field per line. */
function readable(text: string): string {
  const value = readObject(text);
  if (value === undefined) return text;
  const fields = Object.entries(value).map(([name, field]) => {
    const isLong = Array.isArray(field) && field.some((item) => typeof item === 'object');
    const json = isLong ? `[\n    ${field.map((item) => JSON.stringify(item)).join(',\n    ')}\n  ]` : JSON.stringify(field);
    return `  ${JSON.stringify(name)}: ${json}`;
  });
  return `{\n${fields.join(',\n')}\n}`;
}

/** Parses output as a JSON object; undefined if it is not one, or is one on each of several lines. */
export function readObject(text: string): object | undefined {
  return text.startsWith('{') && !text.includes('}\n{') ? (JSON.parse(text) as object) : undefined;
}

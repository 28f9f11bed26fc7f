/** Turns the operands of `etcdscope grade` into inputs: files, folders, links and standard input. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Assignment, printable, type Received } from '../../assignments/index.ts';
import { type Input, inputOfText, readInputs } from '../../assignments/inputs/index.ts';
import { ENGLISH, formatDocumentError } from '../../i18n/index.ts';
import { UsageError } from '../shared/parseArguments.ts';
import { statsOf } from '../shared/statsOf.ts';

/** Rejects with {@link UsageError} unless the operand holds exactly one assignment. */
export async function readAssignment(operand: string): Promise<Assignment> {
  const received = await readOperand(operand);
  const [assignment, another] = received.flatMap(({ read }) =>
    read.ok && read.value.type === 'assignment' ? read.value.assignment : [],
  );
  if (assignment !== undefined && another === undefined) return assignment;
  const [first] = received;
  const why =
    first?.read.ok === false && another === undefined
      ? formatDocumentError(ENGLISH, first.read.error)
      : 'The first operand must hold exactly one assignment.';
  throw new UsageError(printable(`${isLink(operand) ? 'the link' : operand}: ${why}`));
}

/** @param csv the path of the output, which an earlier run may have left among the files */
export function readOperands(operands: readonly string[], csv: string | undefined): Promise<readonly Received[]> {
  const links = operands.filter(isLink);
  const isInput = (path: string) => csv === undefined || resolve(path) !== resolve(csv);

  /** Links to folders are not followed. */
  function folderAt(path: string): Input {
    const list = async () =>
      readdirSync(path, { withFileTypes: true })
        .map((entry) => (entry.isDirectory() ? folderAt : fileAt)(join(path, entry.name)))
        .filter(({ name }) => isInput(name));
    return { name: path, list };
  }

  return readInputs(
    operands
      .filter(isInput)
      .map((operand) =>
        statsOf(operand)?.isDirectory() ? folderAt(operand) : inputOf(operand, `link ${links.indexOf(operand) + 1}`),
      ),
  );
}

export function readOperand(operand: string): Promise<readonly Received[]> {
  return readInputs([inputOf(operand, 'link')]);
}

function inputOf(operand: string, linkName: string): Input {
  if (isLink(operand)) return inputOfText(linkName, operand);
  return operand === '-' ? { name: 'standard input', read: async () => readFileSync(0) } : fileAt(operand);
}

function fileAt(path: string): Input {
  async function read(): Promise<Uint8Array> {
    try {
      return readFileSync(path);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException; // readFileSync throws nothing else
      if (code === 'ENOENT') throw new Error('no such file');
      throw new Error(code === 'EISDIR' ? 'it is a folder' : message);
    }
  }
  return { name: path, size: statsOf(path)?.size, read };
}

function isLink(operand: string): boolean {
  return /^https?:|(?:#|%23)(?:assignment|submission)/.test(operand) && !existsSync(operand);
}

/** Reads the operands of `etcdscope grade`: files, folders, links and standard input. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Assignment, printable, type Received, readDocuments, receivedFrom } from '../../assignments/index.ts';
import { fail, utf8Encode } from '../../base/index.ts';
import { ENGLISH, formatDocumentError } from '../../i18n/index.ts';
import { UsageError } from '../shared/parseArguments.ts';

/** Hidden files, and what operating systems and archivers add to a folder. */
const SYSTEM_FILE = /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i;

/** Throws {@link UsageError} unless the operand holds exactly one assignment. */
export function readAssignment(operand: string): Assignment {
  const received = readOperand(operand);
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

/** @param skipped the path of the output, which an earlier run may have left among the files */
export function readOperands(operands: readonly string[], skipped: string | undefined): readonly Received[] {
  const links = operands.filter(isLink);
  return operands
    .flatMap(filesOf)
    .filter((path) => skipped === undefined || resolve(path) !== resolve(skipped))
    .flatMap((operand) => readOperand(operand, `link ${links.indexOf(operand) + 1}`));
}

export function readOperand(operand: string, linkName = 'link'): readonly Received[] {
  if (isLink(operand)) return receivedFrom(linkName, readDocuments(utf8Encode(operand)));
  const source = operand === '-' ? 'standard input' : operand;
  try {
    return receivedFrom(source, readDocuments(readFileSync(operand === '-' ? 0 : operand, 'latin1')));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException; // only readFileSync throws
    const why = code === 'ENOENT' ? 'no such file' : code === 'EISDIR' ? 'it is a folder' : message;
    return [{ source, read: fail({ code: 'unreadable', message: why }) }];
  }
}

function isLink(operand: string): boolean {
  return /^https?:|(?:#|%23)(?:assignment|submission)/.test(operand) && !existsSync(operand);
}

/** A folder's files at any depth, by name; links to folders are not followed. Anything else stays, and reading it gives the error. */
function filesOf(operand: string): readonly string[] {
  try {
    if (!statSync(operand).isDirectory()) return [operand];
    return readdirSync(operand, { withFileTypes: true })
      .filter(({ name }) => !SYSTEM_FILE.test(name))
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .flatMap((entry) => (entry.isDirectory() ? filesOf(join(operand, entry.name)) : join(operand, entry.name)));
  } catch {
    return [operand];
  }
}

/** Encodes, names and downloads run files. */
import type { Bytes, Result } from '../../../base/index.ts';
import { loadRunFormat, type RunReadError, type SavedRun } from '../../../workers/index.ts';
import { download } from '../../core/files/downloadFile.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';

/**
 * Downloads a run without its hidden passwords. Rejects if the format's chunk fails to load.
 * @returns the error that opening the file would give; nothing is downloaded then
 */
export async function downloadRunFile(run: SavedRun): Promise<RunReadError | undefined> {
  const { replaceHiddenPasswords } = await loadRunFormat();
  const file = await encodeRunFile(replaceHiddenPasswords(run).run);
  if (!file.ok) return file.error;
  download(fileNameOf(run), file.value);
  return undefined;
}

/**
 * Keeps every password, for a file that stays in this browser. Rejects if the format's chunk fails to load.
 * @returns the bytes, or the error that opening the file would give
 */
export async function encodeRunFile(run: SavedRun): Promise<Result<Bytes, RunReadError>> {
  const { toRunFile } = await loadRunFormat();
  const base = thisCopy().schemaBaseUrl;
  // An editor that cannot reach the schema only loses completion.
  return toRunFile(run, base === undefined ? undefined : (fileName) => new URL(fileName, base).href);
}

/** Without the extension. File systems allow 255 bytes, and a Chinese character takes three. */
const MAX_NAME_LENGTH = 60;

/** From the title or, without one, from cluster size and duration. */
export function fileNameOf({
  title,
  scenario,
  end,
}: Pick<SavedRun, 'title' | 'end'> & { readonly scenario: { readonly members: number } }): string {
  const name = safeFileName(title);
  const seconds = formatClock(end).replace(/\..*/, '').replace(':', 'm');
  return `${name === '' ? `${scenario.members}-members-${seconds}s` : name}.etcdscope.json`;
}

/** A title as a file's name, without an extension. It may be empty. */
export function safeFileName(title: string): string {
  // Remove what some file system rejects or treats specially: separators, wildcards, invisible characters, a leading dot.
  const cleaned = title.replace(/[\\/:*?"<>|\p{C}\s]+/gu, ' ').replace(/^[ .]+/, '');
  return [...cleaned]
    .slice(0, MAX_NAME_LENGTH)
    .join('')
    .replace(/[ .]+$/, '');
}

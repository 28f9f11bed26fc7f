/** Reads dropped or chosen files and folders as assignments and submissions. */
import type { Assignment, Received } from '../../../../assignments/index.ts';
import { type Input, isSystemFile, readInputs } from '../../../../assignments/inputs/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { gradingSessionOf, openGrading } from './openGrading.ts';

export async function openDocuments(app: AppServices, files: readonly File[]): Promise<void> {
  await openGrading(app, { received: await readFiles(app, files) });
}

/** A chosen folder arrives as its files, and a dropped one as an entry. Rejects if a chunk fails to load. */
export function readFiles(app: AppServices, files: readonly (File | FileSystemEntry)[]): Promise<readonly Received[]> {
  const inputs = files.map((each) =>
    each instanceof File ? inputOfFile(each, each.webkitRelativePath || each.name) : inputOfFolder(each),
  );
  return gradingSessionOf(app).whileReading(readInputs(inputs.filter(({ name }) => !isSystemFile(name))));
}

/** The assignment of a file that has nothing else, except for the other attachments of the teacher's mail. */
export function soleAssignment(received: readonly Received[]): Assignment | undefined {
  const [first, ...rest] = received.filter(({ role, read }) => read.ok || role === undefined);
  if (first?.read.ok !== true || first.read.value.type !== 'assignment') return undefined;
  const isUnrelated = ({ source, read }: Received) => !read.ok && source.startsWith(`${first.source}/`);
  return rest.every(isUnrelated) ? first.read.value.assignment : undefined;
}

function inputOfFile(file: File, name: string): Input {
  return { name, size: file.size, read: async () => new Uint8Array(await file.arrayBuffer()) };
}

function inputOfFolder(entry: FileSystemEntry): Input {
  return { name: pathOf(entry), list: () => listFolder(entry as FileSystemDirectoryEntry) }; // only folders are passed as entries
}

async function listFolder(folder: FileSystemDirectoryEntry): Promise<readonly Input[]> {
  const reader = folder.createReader();
  const inputs: Input[] = [];
  // Chrome returns 100 entries at a time.
  for (;;) {
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (entries.length === 0) return inputs;
    inputs.push(...(await Promise.all(entries.map((entry) => (entry.isDirectory ? inputOfFolder(entry) : openFileEntry(entry))))));
  }
}

function openFileEntry(entry: FileSystemEntry): Promise<Input> {
  const name = pathOf(entry);
  return new Promise((resolve) =>
    // An entry that is no folder is a file.
    (entry as FileSystemFileEntry).file(
      (file) => resolve(inputOfFile(file, name)),
      (error) => resolve({ name, read: () => Promise.reject(error) }),
    ),
  );
}

function pathOf({ fullPath }: FileSystemEntry): string {
  return fullPath.replace(/^\//, '');
}

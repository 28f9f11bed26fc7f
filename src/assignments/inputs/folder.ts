/** Walks a folder, by name and at any depth. */
import type { Received } from '../model.ts';
import { failedInput, type Input, type InputFile, type InputFolder, LIMITS, overLimit, unreadable } from './input.ts';

/** Whether operating systems and archivers add this path to a folder. Such files are not inputs. */
export function isSystemFile(path: string): boolean {
  return /(?:^|[\\/])(?:__MACOSX(?:[\\/]|$)|(?:\._[^\\/]*|\.DS_Store|Thumbs\.db|desktop\.ini)$)/i.test(path);
}

/** A folder with too many files is refused before any is read. */
export async function readFolder(
  root: InputFolder,
  readFile: (file: InputFile) => Promise<readonly Received[]>,
): Promise<readonly Received[]> {
  const found: (InputFile | readonly Received[])[] = [];
  let count = 0;

  async function walk(folder: InputFolder): Promise<void> {
    let inputs: readonly Input[];
    try {
      inputs = (await folder.list()).filter(({ name }) => !isSystemFile(name));
    } catch (error) {
      found.push(failedInput(folder.name, unreadable(error)));
      return;
    }
    count += inputs.length;
    if (inputs.length === 0) found.push(failedInput(folder.name, { code: 'emptyFolder' }, 'extra'));
    for (const input of inputs.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      if (count > LIMITS.files) return;
      if (/(?:^|[\\/])\.[^\\/]*$/.test(input.name)) found.push(failedInput(input.name, { code: 'hidden' }, 'extra'));
      else if ('list' in input) await walk(input);
      else found.push(input);
    }
  }

  await walk(root);
  if (count > LIMITS.files) return failedInput(root.name, overLimit('files'));
  const received: Received[] = [];
  for (const each of found) received.push(...('read' in each ? await readFile(each) : each));
  return received;
}

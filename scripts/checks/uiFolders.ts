/** Checks the structure inside `src/ui`: the direction of imports between its folders, and their sizes. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { MAX_UI_FOLDER_FILES, UI_FOLDERS } from './layers.ts';

/** Both paths begin with `src/ui/`. Undefined: the import is allowed. */
export function uiImportError(from: string, target: string): string | undefined {
  const [own = '', ownFeature] = from.split('/').slice(2);
  const [other = '', otherFeature] = target.split('/').slice(2);
  if (own === 'features' && other === 'features' && ownFeature !== otherFeature)
    return `features/${ownFeature} must not import features/${otherFeature}: features are independent`;
  const [ownRank, otherRank] = [UI_FOLDERS.indexOf(own), UI_FOLDERS.indexOf(other)];
  return otherRank >= 0 && otherRank < ownRank ? `ui/${own} must not import ui/${other}: imports point down` : undefined;
}

export function crowdedUiFolders(root: string, folder = 'src/ui'): { file: string; line: number; why: string }[] {
  if (!existsSync(join(root, folder))) return [];
  const entries = readdirSync(join(root, folder), { withFileTypes: true });
  const count = entries.filter((entry) => entry.isFile()).length;
  const own =
    count > MAX_UI_FOLDER_FILES ? [{ file: folder, line: 1, why: `has ${count} files: at most ${MAX_UI_FOLDER_FILES}` }] : [];
  return [...own, ...entries.flatMap((entry) => (entry.isDirectory() ? crowdedUiFolders(root, `${folder}/${entry.name}`) : []))];
}

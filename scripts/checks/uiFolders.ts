/** Checks the direction of imports between the folders of `src/ui`. */
import { UI_FOLDERS } from './layers.ts';

/** Both paths begin with `src/ui/`. Undefined: the import is allowed. */
export function uiImportError(from: string, target: string): string | undefined {
  const [own = '', ownFeature] = from.split('/').slice(2);
  const [other = '', otherFeature] = target.split('/').slice(2);
  if (own === 'features' && other === 'features' && ownFeature !== otherFeature)
    return `features/${ownFeature} must not import features/${otherFeature}: features are independent`;
  const ownRank = UI_FOLDERS.indexOf(own);
  const otherRank = UI_FOLDERS.indexOf(other);
  return otherRank >= 0 && otherRank < ownRank ? `ui/${own} must not import ui/${other}: imports point down` : undefined;
}

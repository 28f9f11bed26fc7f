/** Names the active faults in a sentence, where the page predicts nothing. */
import type { ActionDescription } from '../../view/index.ts';
import { actions } from './actions.ts';
import { nameFaults } from './actionTexts.ts';

/** '' if there is none. `isBlocking`: they stop what the preceding sentence describes. */
export function describeFaults(faults: readonly ActionDescription[], isBlocking = false): string {
  if (faults.length === 0) return '';
  const { named, more } = nameFaults(actions, faults);
  const text = `${named.join('; ')}${more === 0 ? '' : `, and ${more} more`}`;
  if (isBlocking) return `Blocked by a fault: ${text.charAt(0).toLowerCase()}${text.slice(1)}.`;
  return `${faults.length === 1 ? 'Active fault' : 'Active faults'}: ${text}.`;
}

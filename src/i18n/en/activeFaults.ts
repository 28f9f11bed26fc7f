/** Names the active faults in a sentence, where the page predicts nothing. */
import type { ActionDescription } from '../../view/index.ts';
import { actions } from './actions.ts';
import { nameFaults } from './actionTexts.ts';

/** '' if there is none. `isBlocking`: they stop what the preceding sentence describes. */
export function describeFaults(faults: readonly ActionDescription[], isBlocking = false): string {
  if (faults.length === 0) return '';
  if (isBlocking) return `Blocked by ${faults.length === 1 ? 'a fault' : 'faults'}: ${faultClause(faults)}.`;
  return `${faults.length === 1 ? 'Active fault' : 'Active faults'}: ${listFaults(faults)}.`;
}

/** The faults, for the middle of a sentence. */
export function faultClause(faults: readonly ActionDescription[]): string {
  return listFaults(faults).replace(/^./, (first) => first.toLowerCase());
}

function listFaults(faults: readonly ActionDescription[]): string {
  const { named, more } = nameFaults(actions, faults);
  return `${named.join('; ')}${more === 0 ? '' : `, and ${more} more`}`;
}

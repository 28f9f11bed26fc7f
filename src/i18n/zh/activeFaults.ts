/** Names the active faults in a Chinese sentence. */
import type { ActionDescription } from '../../view/index.ts';
import { nameFaults } from '../en/actionTexts.ts';
import { actions } from './actions.ts';

export function describeFaults(faults: readonly ActionDescription[], isBlocking = false): string {
  return faults.length === 0 ? '' : `${isBlocking ? '受故障影响，暂时无法继续' : '当前故障'}：${faultClause(faults)}。`;
}

export function faultClause(faults: readonly ActionDescription[]): string {
  const { named, more } = nameFaults(actions, faults);
  return `${named.join('；')}${more === 0 ? '' : `；另有 ${more} 项故障`}`;
}

/** Removes from a console hint the advice that the run's challenge would refuse, or that a drill hides. */
import type { Hint } from '../../../console/index.ts';
import { type ProcedureHintType, procedureHint } from '../../../view/index.ts';
import type { ActionKind } from '../../../workers/index.ts';
import { isOffered } from '../../core/actions/offeredActions.ts';
import type { ChallengeActions } from '../../core/stores/pageState.ts';

/** These advise stopping a member in order to replace its data, or say only that a wipe failed. */
const NEED_A_WIPE: readonly ProcedureHintType[] = ['running', 'partialChange', 'cannotWipe', 'notEmpty', 'othersRunning'];

/** @param actions undefined unless a challenge is undecided */
export function restrictHint(hint: Hint, actions: ChallengeActions | undefined): Hint {
  const allowed = actions?.allowed;
  if (allowed === undefined) return hint;
  if (hint.code === 'faultInstead') return hint.lines.every((line) => isAllowed(line, allowed)) ? hint : { code: 'faultForbidden' };
  if (hint.code === 'procedure' && NEED_A_WIPE.includes(hint.type) && !allowed.includes('wipe'))
    return procedureHint('wipeForbidden');
  if (hint.code !== 'notHere') return hint;
  if (hint.shownBy === 'network') return { ...hint, shownBy: 'reachability' };
  const isUnfit = hint.shownBy === 'start' || (hint.shownBy === 'load' && !allowed.includes('write'));
  return isUnfit ? { ...hint, shownBy: 'host' } : hint;
}

function isAllowed(line: string, allowed: readonly ActionKind[]): boolean {
  const [word = ''] = line.split(' ');
  if (line.endsWith('--force-new-cluster')) return allowed.includes('forceNewCluster');
  return word === 'wipe' ? allowed.includes(word) : isOffered(word, { allowed });
}

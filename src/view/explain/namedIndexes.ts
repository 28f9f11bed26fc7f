/** Finds the log indexes that the headline's small line names, so that the log can show those entries in full. */
import type { CommandResult } from '../frame/commandResult.ts';
import type { LockStatus } from '../frame/lockTypes.ts';
import type { Rationale } from './explanation.ts';

export function namedIndexes(why: Rationale): readonly number[] {
  switch (why.type) {
    case 'result':
      return [...indexesOfResult(why.result), ...indexOf(why.request)];
    case 'request':
      return indexOf(why.state);
    case 'lostWrite':
      return [why.write.index];
    case 'breach':
      return indexOf(why.breach);
    case 'overwrites':
      return why.conflicts.map(({ index }) => index);
    case 'lags':
      return [why.matchIndex, why.last];
    case 'snapshot':
      return [why.index ?? why.compacted];
    case 'refused':
      return 'candidateIndex' in why.refused ? [why.refused.index, why.refused.candidateIndex] : [];
    default:
      return indexOf(why);
  }
}

function indexesOfResult(result: CommandResult): readonly number[] {
  const own = [...indexOf(result.entry), ...(result.divergedAt === undefined ? [] : [result.divergedAt])];
  if (result.type === 'lock') return [...indexOfDeparture(result.status), ...own];
  return result.type === 'leaseList' ? indexOf(result.stale) : own;
}

function indexOfDeparture(status: LockStatus): readonly number[] {
  if (status.state === 'waiting') return [];
  return indexOf(status.state === 'left' ? status.departure : status.previous);
}

function indexOf(fact: object | undefined): readonly number[] {
  return fact !== undefined && 'index' in fact && typeof fact.index === 'number' ? [fact.index] : [];
}

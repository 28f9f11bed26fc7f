/** The history query of the leases, by the leader's clock. */
import { formatHex, type Id64, keyText } from '../../base/index.ts';
import { type History, leasesAt, type SimTime } from '../../sim/index.ts';
import type { PastLeases } from './leaseData.ts';

const MAX_LEASE_KEYS = 20;

export function leasesOf(history: History, time: SimTime, isWanted?: (id: Id64) => boolean): PastLeases {
  const { clock, leases } = leasesAt(history, time, isWanted);
  return {
    clock,
    leases: leases.map(({ id, ttl, endsAt, rate, isExtended, keys }) => ({
      id: formatHex(id),
      ttl,
      endsAt,
      ...(rate !== 1 && { rate }),
      isExtended,
      keys: keys.slice(0, MAX_LEASE_KEYS).map(keyText),
      keyCount: keys.length,
    })),
  };
}

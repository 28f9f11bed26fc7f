/** Parses the auto-compaction flags as etcd does (etcd-io/etcd:server/embed/etcd.go, parseCompactionRetention). */
import { parseGoDuration } from '../../base/index.ts';
import type { AutoCompaction } from '../../engine/server/index.ts';
import { SECOND } from '../../sim/index.ts';
import { UsageError } from '../shared/parseArguments.ts';

const HOUR = 3_600 * SECOND;

/** @returns undefined: nothing is compacted. Throws {@link UsageError}. */
export function autoCompactionOf(mode = 'periodic', retention = '0'): AutoCompaction | undefined {
  const count = /^\d{1,15}$/.test(retention) ? Number(retention) : undefined;
  if (mode === 'revision') {
    if (count === undefined) throw new UsageError(`--auto-compaction-retention is a number of revisions, not "${retention}"`);
    return count === 0 ? undefined : { mode, retention: count };
  }
  if (mode !== 'periodic') throw new UsageError(`--auto-compaction-mode is periodic or revision, not "${mode}"`);
  const period = count === undefined ? parseGoDuration(retention) : { ok: true as const, value: count * HOUR };
  if (!period.ok || period.value < 0 || !Number.isSafeInteger(period.value))
    throw new UsageError(`--auto-compaction-retention is a duration such as 10m, or a number of hours, not "${retention}"`);
  return period.value === 0 ? undefined : { mode, period: period.value };
}

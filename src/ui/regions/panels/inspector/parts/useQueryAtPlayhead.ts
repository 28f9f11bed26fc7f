/** A history query whose result depends on the exact time, such as a message's fate or a member's timers. */
import type { RunHistory } from '../../../../../workers/index.ts';
import { useTimedFrame } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/playhead/useHistoryQuery.ts';

/** @returns undefined until the first result, which comes with the playhead at which it was queried */
export function useQueryAtPlayhead<T>(
  query: (run: RunHistory, time: number) => Promise<T>,
): { readonly result: T; readonly playhead: number } | undefined {
  const playhead = useTimedFrame((frame) => frame.time);
  return useHistoryQuery(String(playhead), async (run, time) => ({ result: await query(run, time), playhead: time - 1 }));
}

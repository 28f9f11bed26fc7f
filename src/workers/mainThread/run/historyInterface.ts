/** `Run`'s interface for reading past states: the historian's queries, and the digests that verify a replay. */
import type { QueryArgs, QueryName, QueryResult } from '../../historian/queries.ts';

export interface RunHistory {
  /**
   * Runs a query of `src/workers/historian/queries.ts` on the state just before `time`, or at live if `time` is later. Rejects if
   * the historian has failed. It waits until the run has started.
   *
   * @example await run.query('store', run.playhead() + 1, member, prefix)
   */
  query<N extends QueryName>(name: N, time: number, ...args: QueryArgs<N>): Promise<QueryResult<N>>;
  /** Whether a query or a checkpoint has been requested, and has not arrived. */
  isQuerying(): boolean;
  /** Each running member's digest of its whole state at live, by ordinal - 1 ('' for a stopped one). */
  digests(): Promise<readonly string[]>;
  /** Digest of the whole trace up to live: equal for every driver of the same scenario and journal. */
  traceHash(): string;
  /** Has the historian replay up to live and compares the digests; the result is in `RunState.replayCheck`. */
  verifyReplay(): Promise<void>;
}

/**
 * Result digests at a run's annotations and at its end are saved with it, so that a later release can warn if it replays the run
 * differently.
 */
import type { Run, RunHistory, SavedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';

type Digest = SavedRun['digests'][number];

/** @param timeoutMs see {@link computeDigests} */
export async function addResultDigests(run: Pick<RunHistory, 'query'>, saved: SavedRun, timeoutMs: number): Promise<SavedRun> {
  return { ...saved, digests: await computeDigests(run, saved, timeoutMs) };
}

/** The digests at the annotations and the end, in time order. The end is computed first; those not done in time are omitted. */
export async function computeDigests(
  run: Pick<RunHistory, 'query'>,
  { end, marks }: Pick<SavedRun, 'end' | 'marks'>,
  timeoutMs: number,
): Promise<readonly Digest[]> {
  const found: Digest[] = [];
  let isTimedOut = false;
  const compute = async () => {
    for (const at of new Set([end, ...marks.map((mark) => mark.at)])) {
      const digest = await run.query('resultDigest', at);
      if (isTimedOut) return;
      found.push({ at, digest });
    }
  };
  const timeout = new Promise<void>((resolve) => setTimeout(resolve, timeoutMs));
  await Promise.race([compute().catch(() => undefined), timeout]); // a failed run is exported without digests
  isTimedOut = true;
  return found.toSorted((a, b) => a.at - b.at);
}

/**
 * Compares a run's digests with stored ones. Digests of another version are skipped.
 *
 * @returns the time of the last match before the first mismatch, 0 if the first digest differs, undefined if none differs
 */
export async function lastMatchingTime(run: Pick<RunHistory, 'query'>, digests: readonly Digest[]): Promise<number | undefined> {
  let lastMatch = 0;
  for (const { at, digest } of digests) {
    const now = await run.query('resultDigest', at);
    if (versionOf(now) !== versionOf(digest)) continue;
    if (now !== digest) return lastMatch;
    lastMatch = at;
  }
  return undefined;
}

/** The version precedes the colon. */
function versionOf(digest: string): string {
  return digest.replace(/:.*/, '');
}

/** Compares the digests in the background once the run has replayed, and shows a toast if they differ. */
export async function warnIfReplayDiffers({ runs, toasts }: AppServices, run: Run, digests: readonly Digest[]): Promise<void> {
  if (digests.length === 0) return;
  await run.whenIdle();
  // A replay that stopped at the row budget has no results for later times.
  const reached = digests.filter(({ at }) => at <= run.live());
  // A disposed run needs no warning, and a failed run has shown its own error.
  const time = await lastMatchingTime(run, reached).catch(() => undefined);
  if (time === undefined || runs.getState().run !== run) return;
  const clock = time === 0 ? '' : formatClock(time);
  toasts.getState().show({ text: (messages) => messages.share.diverges(clock), undo: undefined, tone: 'done' });
}

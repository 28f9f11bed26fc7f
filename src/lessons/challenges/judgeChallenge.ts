/** Judges an attempt by replaying its journal on the challenge's own scenario. */
import { minRows } from '../../runs/index.ts';
import {
  advanceInline,
  createInlineRun,
  initialStoreOf,
  type JournalEntry,
  MAX_RUN_ROWS,
  packRows,
  renewRowBudget,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import { createRecording, record } from '../../view/index.ts';
import type { Challenge } from './challenge.ts';
import { checkJournal } from './checkJournal.ts';
import { Judge } from './judge.ts';
import type { ChallengeVerdict } from './verdict.ts';

/**
 * How far the replay runs ahead of the judge, in time and in rows. Messages that multiply can reach any number of rows within a
 * second.
 */
const MAX_STEP = SECOND;
const STEP_ROWS = 5_000;

/**
 * The verdict that the page shows for the same actions. Pure.
 *
 * @param journal the whole journal, including the entries of the challenge's start
 * @param end how far the attempt was played; by default up to the time limit
 */
export function judgeChallenge(
  challenge: Challenge,
  journal: readonly JournalEntry[],
  end: SimTime = Number.POSITIVE_INFINITY,
): ChallengeVerdict {
  const replay = replayChallenge(challenge, journal, end);
  let step = replay.next();
  while (step.done !== true) step = replay.next();
  return step.value;
}

/** {@link judgeChallenge} in slices: yields the number of rows so far, each time it has grown by some thousands. */
export function* replayChallenge(
  challenge: Challenge,
  journal: readonly JournalEntry[],
  end: SimTime,
): Generator<number, ChallengeVerdict> {
  const { scenario, journal: setup, end: start } = challenge.run;
  const { accepted, rejection } = checkJournal(challenge, journal);
  if (rejection?.outcome === 'changedStart') return rejection;
  if (minRows(challenge.run, start) > MAX_RUN_ROWS) return { outcome: 'tooLong', at: start };
  const played = [...setup, ...journal.slice(setup.length, accepted)].map(({ at, action }, order) => ({ at, order, action }));
  const run = createInlineRun(scenario, { journal: played });
  const recording = createRecording(scenario.members, scenario);
  recording.initialStore = initialStoreOf(scenario);
  const judge = new Judge(challenge, recording);
  let live = start;
  let step = MAX_STEP;
  let yieldedRows = 0;
  while (judge.verdict === undefined && live < end) {
    // Each action begins a step, so that everything before an action that throws has been judged.
    const nextAction = played.find(({ at }) => at > live)?.at ?? end;
    const until = Math.min(end, live + step, nextAction);
    const before = { time: run.kernel.now, rows: recording.count };
    renewRowBudget(run.kernel, STEP_ROWS);
    try {
      const released = advanceInline(run, until);
      record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    } catch {
      // The kernel asserts what the page guarantees, such as a latency above the jitter.
      return judge.fail('invalid', live);
    }
    // The budget ends an advance one round trip late, in which such messages multiply again. Shorter steps limit that.
    const isTooLarge = recording.count - before.rows > 2 * STEP_ROWS;
    step = isTooLarge ? Math.ceil((run.kernel.now - before.time) / 2) : Math.min(MAX_STEP, 2 * step);
    live = Math.max(start, run.kernel.now);
    if (live > start) judge.advance(journal, live);
    else if (recording.count > MAX_RUN_ROWS) return judge.fail('tooLong', start);
    if (recording.count - yieldedRows < STEP_ROWS) continue;
    yieldedRows = recording.count;
    yield yieldedRows;
  }
  return judge.verdict ?? judge.fail('unfinished', live);
}

/** Judges an attempt by replaying its journal on the challenge's own scenario. */
import {
  advanceInline,
  createInlineRun,
  initialStoreOf,
  type JournalEntry,
  packRows,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import { createRecording, record } from '../../view/index.ts';
import type { Challenge } from './challenge.ts';
import { checkJournal } from './checkJournal.ts';
import { Judge } from './judge.ts';
import type { Verdict } from './verdict.ts';

/** How far the replay runs ahead of the judge. */
const REPLAY_STEP = SECOND;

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
): Verdict {
  const { scenario, journal: setup, end: start } = challenge.run;
  const { accepted, rejection } = checkJournal(challenge, journal);
  if (rejection?.outcome === 'changedStart') return rejection;
  const played = [...setup, ...journal.slice(setup.length, accepted)].map(({ at, action }, order) => ({ at, order, action }));
  const run = createInlineRun(scenario, { journal: played });
  const recording = createRecording(scenario.members, scenario);
  recording.begun = initialStoreOf(scenario);
  const judge = new Judge(challenge, recording);
  let live = start;
  while (judge.verdict === undefined && live < end) {
    // Each action begins a step, so that everything before an action that throws has been judged.
    const nextAction = played.find(({ at }) => at > live)?.at ?? end;
    const until = Math.min(end, live + REPLAY_STEP, nextAction);
    try {
      const released = advanceInline(run, until);
      record(recording, { ...released, rows: packRows(released.rows) }, until);
    } catch {
      // The kernel asserts what the page guarantees, such as a latency above the jitter.
      return judge.fail('invalid', live);
    }
    live = until;
    judge.advance(journal, live);
  }
  return judge.verdict ?? judge.fail('unfinished', live);
}

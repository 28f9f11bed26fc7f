/** Identifies the headline's large line and how soon it may be replaced, so that playback can leave time to read it. */

import { clamp } from '../base/index.ts';
import { phaseRowOf, REPAIR_LINES } from './choosePhaseRow.ts';
import { type Explanation, explain } from './explainHeadline.ts';
import { leadersAmong } from './facts/leader.ts';
import { activeFaultsOf } from './fold/faults/table.ts';
import { isPlainHeartbeat } from './fold/flights.ts';
import { memoize } from './frame/discreteState.ts';
import type { Frame } from './frame/frame.ts';
import type { FrameBuilder } from './frameBuilder.ts';
import type { LargeLine } from './speed/chooseSpeed.ts';
import { earliestDeadline, isSyncingBriefly, ROUTINE_FLIGHTS } from './speed/speedMode.ts';

/** Returns the headline's lines as the page shows them. */
export type HeadlineWording = (explanation: Explanation) => readonly string[];

export interface HeadlineReader {
  readonly exampleCalls: number;
  readonly wording: HeadlineWording;
}

/** A headline is read at five words a second, within these limits. */
const READING_MS = { perWord: 200, min: 1_500, max: 3_000 };
/** The clock rests for this long at a decision of the row of phases. The marks of a repair take longer to read than a tally. */
const REST_MS = { request: 500, election: 500, repair: 1_500 };
/** Two Chinese characters count as a word. */
const WORD = /\p{Script=Han}{1,2}|[^\s\p{Script=Han}，。：；、（）]+/gu;

/** @param discrete an earlier frame with the same discrete state, whose line is cached */
export function largeLineOf({ frame, fold }: FrameBuilder, discrete: Frame, reader: HeadlineReader, nextWake: number): LargeLine {
  const { isRoutine, outlastsHeartbeats, ...statement } = statementOf(discrete, reader);
  const { time, flights, calls, members } = frame;
  const running = members.filter(({ health }) => health === 'up');
  const leaderCount = leadersAmong(members).length;
  const hasLeader = leaderCount > 0;
  const awaitsSync = !isRoutine && running.some((member) => isSyncingBriefly(frame, member));
  // The frame does not say when an old leader checks its quorum, or when an fsync ends.
  if (leaderCount > 1 || awaitsSync) return { ...statement, dependsOnHeartbeats: hasLeader, safeUntil: time };

  // A member or a request counts as late at the deadline of the fold.
  const events = [nextWake, earliestDeadline(frame), fold.changeState.deadline];
  for (const call of calls) {
    events.push(call.answer?.arrivesAt ?? call.deadline);
    if (!isRoutine) events.push(call.arrivesAt);
  }
  const dependsOnReplication = hasLeader && !isRoutine;
  for (const flight of flights) {
    // A member that has started forwards its attributes to the leader.
    if (outlastsHeartbeats && (isPlainHeartbeat(flight) || flight.kind === 'forward')) continue;
    if (dependsOnReplication || !ROUTINE_FLIGHTS.has(flight.kind)) events.push(flight.arrivesAt);
  }
  const dependsOnHeartbeats = hasLeader && !outlastsHeartbeats;
  return { ...statement, dependsOnHeartbeats, safeUntil: Math.min(...events.filter((at) => at >= time)) };
}

/** `isRoutine` means that the line is about a request that goes well. Replication alone does not replace such a line. */
const statementOf = memoize((frame: Frame, { exampleCalls, wording }: HeadlineReader) => {
  const explanation = explain(frame, { exampleCalls, isPlaying: true });
  const { activity, owner, leaderStatus } = explanation;
  const lines = wording(explanation);
  const words = Math.max(0, ...lines.map((line) => line.match(WORD)?.length ?? 0));
  // The large line does not show a request's phase and claims, or which of a command's requests is open.
  const omitted = activity?.type === 'command' ? ['phase', 'claims', 'call', 'isStuck'] : ['phase', 'claims'];
  const worded = (name: string, value: unknown) => (omitted.includes(name) ? undefined : value);
  const isHealthy = leaderStatus.type === 'leads' && activeFaultsOf(frame).length === 0;
  const isRoutine = activity?.type === 'result' || (activity?.type === 'command' && isHealthy);
  const row = phaseRowOf(frame, exampleCalls);
  const isSearching = row?.current === 'check' || row?.current === 'backUp';
  // A changed number needs no second reading.
  const texts = lines.map((line) => line.replace(/\b\d[\d.]*/g, ''));
  return {
    key: JSON.stringify([activity ?? leaderStatus, owner, texts], worded),
    readingMs: clamp(words * READING_MS.perWord, READING_MS.min, READING_MS.max),
    decidedAt: row?.decidedAt,
    restMs: row === undefined ? 0 : REST_MS[row.type],
    isRoutine,
    outlastsHeartbeats: isSearching && activity !== undefined && REPAIR_LINES[activity.type] === 'before',
  };
});

/** Moves the playhead to the next or previous step, which the historian finds in its event log (`view/steps`). Lazy-loaded. */
import { SECOND, type StopAt } from '../../sim/index.ts';
import { type PlaybackStep, visitedPhaseOf } from '../../view/index.ts';
import { previousAnnotationTime } from './annotationStops.ts';
import type { RunHistory } from './run/historyInterface.ts';
import type { StepDirection } from './run/playbackInterface.ts';
import { MAX_STEP, previousStepTime } from './stepTargets.ts';
import type { TraceBuffer } from './traceBuffer.ts';

/** How long after a decision of the trace its last step is sought. */
const MAX_STEP_DELAY = SECOND;

export interface StepContext extends Pick<RunHistory, 'query'> {
  readonly trace: TraceBuffer;
  canAdvance(): boolean;
  /** Sends the pending actions, and advances to just after the next `stop`, but not beyond `goal`. */
  releaseAndAdvance(goal: number, stop: StopAt): Promise<void>;
}

/** Resolves to false if the event log is not available yet. Gives up if the user plays or seeks meanwhile. */
export async function moveToStep(context: StepContext, direction: StepDirection): Promise<boolean> {
  const { publisher } = context.trace;
  const { phase, missing, playing, atLive } = publisher.state();
  if (playing) return true;
  if (phase !== 'ready' || missing !== undefined) return false;
  if (direction === 'previous') await seekPrevious(context);
  else if (atLive) await publisher.withhold(() => advanceToNext(context));
  else await seekNext(context);
  return true;
}

/** Shows the step on which the playhead already stands, or else that of the phase in whose middle it stands. */
export async function showStepAtPlayhead({ trace, query }: StepContext): Promise<void> {
  const playhead = trace.playhead();
  const at = playhead - (trace.publisher.state().atLive ? 1 : 0);
  // A run that has not advanced opens with its situation, and not with the start of its members.
  if (trace.recording.live <= 1) return;
  const target = visitedPhaseOf(trace.frameBuilder.frame, trace.recording.live);
  const next = await query('nextStep', at + 1, at - 1);
  const step = next?.at === at ? next : target && (await query('phaseStep', target.searchEnd, target));
  if (step !== undefined && step.at <= at && isStillAt(trace, playhead)) trace.publisher.update({ step: { ...step, at } });
}

async function seekPrevious({ trace, query }: StepContext): Promise<void> {
  const { atLive, annotations } = trace.publisher.state();
  const start = trace.playhead();
  const before = start - (atLive ? 1 : 0);
  const mark = previousAnnotationTime(annotations.marks, before);
  let limit = Math.max(mark, before - MAX_STEP);
  let step = await query('previousStep', before, limit);
  if (step === undefined && limit > mark) {
    // The historian replays what it searches, which is too slow for a long idle time. The trace shows where that time began.
    const idleSince = limit;
    limit = Math.max(mark, previousStepTime(trace.history.timeline, trace.recording, idleSince));
    step = await query('previousStep', Math.min(idleSince, limit + MAX_STEP_DELAY), limit);
  }
  if (isStillAt(trace, start)) show(trace, step, step?.at ?? limit);
}

async function seekNext({ trace, query }: StepContext): Promise<void> {
  const start = trace.playhead();
  const { live } = trace.recording;
  const limit = Math.min(trace.nextStop(start), start + MAX_STEP, live);
  const until = Math.min(limit + 1, live);
  const found = await query('nextStep', until, start);
  if (!isStillAt(trace, start)) return;
  const step = found !== undefined && found.at < until ? found : undefined;
  // The step that ends the recording leads back to live, where the user can act.
  show(trace, step, step === undefined || (step.at === live - 1 && limit === live) ? limit : step.at);
  trace.pauseAtMark(start);
}

/** Advances in small parts, so that live ends just after the step and the user can act there. */
async function advanceToNext({ trace, query, canAdvance, releaseAndAdvance }: StepContext): Promise<void> {
  const { recording, publisher } = trace;
  const { stoppedAt } = publisher.state();
  const limit = Math.min(trace.nextStop(recording.live), recording.live + MAX_STEP);
  // The arrival of a heartbeat is no activity, but may be a step if its sending was one.
  const arrivals = trace.frameBuilder.frame.flights.filter(({ kind }) => kind === 'heartbeat').map(({ arrivesAt }) => arrivesAt);
  for (let after = recording.live - 1; publisher.state().atLive;) {
    const { live } = recording;
    const step = await query('nextStep', live, after);
    if (!isStillAt(trace, live)) return;
    if (step !== undefined && step.at < live) return show(trace, step, step.at === live - 1 ? live : step.at);
    if (live >= limit || !canAdvance() || publisher.state().stoppedAt !== stoppedAt) return;
    after = live - 1;
    // A message that is old, delayed or repeated may be ignored, which is a step without a row.
    const { flights, members } = trace.frameBuilder.frame;
    const outdated = flights.filter(
      ({ to, term, lostAt, fault }) => lostAt === undefined && (fault !== undefined || term < (members[to - 1]?.term ?? 0)),
    );
    const candidate = Math.min(
      step?.at ?? limit,
      ...[...arrivals, ...outdated.map(({ arrivesAt }) => arrivesAt)].filter((at) => at >= live),
    );
    await releaseAndAdvance(Math.min(limit, candidate + 1), 'activity');
  }
}

function isStillAt(trace: TraceBuffer, time: number): boolean {
  return !trace.publisher.state().playing && trace.playhead() === time;
}

function show(trace: TraceBuffer, step: PlaybackStep | undefined, playhead: number): void {
  trace.seekTo(playhead);
  trace.publisher.update({ step });
}

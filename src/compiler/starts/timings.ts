/** The ways to time a run's events in a lesson, from the most readable to the most exact. */
import { MILLISECOND, ordinalsUpTo, type Scenario, SECOND, type SimTime } from '../../sim/index.ts';
import type { ObservedRun } from './observeRun.ts';
import type { RecordedEvent } from './runEvent.ts';

export interface LessonTiming {
  /** The wait before each event. */
  readonly waits: readonly SimTime[];
  /** The first wait must end on time, and not at the next trace row. */
  readonly isExact: boolean;
  readonly electionTimeouts?: Scenario['electionTimeouts'];
}

/** Added to a shortened wait, so that it is still long enough after an edit. */
const MARGIN = 200 * MILLISECOND;

export function timingsOf(events: readonly RecordedEvent[], scenario: Scenario, observed: ObservedRun): readonly LessonTiming[] {
  const { electionTimeout = SECOND, heartbeatInterval = 100 * MILLISECOND } = scenario.options ?? {};
  const exact = exactWaits(events);
  const [short = [], withCountdowns = []] = [[], observed.countdowns].map((countdowns) =>
    neededWaits(events, { ...observed, countdowns }, electionTimeout),
  );
  const rounded = (needed: readonly SimTime[]) => exact.map((wait, i) => roundWait(Math.min(wait, needed[i] ?? wait)));
  // Cutting whole heartbeat intervals keeps each event's position between two ticks, which matters for a stop within an election.
  const inPhase = (spare: number) =>
    exact.map((wait, i) => {
      const ticks = Math.floor((wait - (withCountdowns[i] ?? wait)) / heartbeatInterval) - spare;
      return roundTo(wait - Math.max(0, ticks) * heartbeatInterval, MILLISECOND);
    });
  // The page starts a new member at the response that adds it, which may come a little later in the lesson.
  const lateJoins = exact.map((wait, i) => wait + (isJoin(events[i], scenario) ? MARGIN : 0));
  const timings: readonly LessonTiming[] = [
    ...[rounded(short), rounded(withCountdowns)].flatMap((waits) =>
      [rankedTimeouts(scenario, observed.leaders), undefined].map((electionTimeouts) => ({
        waits,
        isExact: false,
        electionTimeouts,
      })),
    ),
    ...[inPhase(0), inPhase(1), inPhase(2), exact, lateJoins].map((waits) => ({ waits, isExact: true })),
  ];
  return [...new Map(timings.map((timing) => [JSON.stringify(timing), timing])).values()];
}

function isJoin(event: RecordedEvent | undefined, { members }: Scenario): boolean {
  return event?.type === 'control' && Number(/^start n(\d)$/.exec(event.line)?.[1]) > members;
}

/** A lesson goes on 1 ms after its opening and after each stop, so these move back if the next event is closer than that. */
function exactWaits(events: readonly RecordedEvent[]): readonly SimTime[] {
  const times = events.map(({ at }) => at);
  for (let i = events.length - 2; i >= 0; i--)
    if (events[i]?.type === 'stop') times[i] = Math.min(times[i] ?? 0, (times[i + 1] ?? 0) - MILLISECOND);
  let now = 0;
  return times.map((at, i) => {
    if (events[i - 1]?.type === 'stop') now += MILLISECOND;
    const wait = Math.max(0, at - now);
    now += wait;
    return wait;
  });
}

/** For each event, the time after the previous one from which the cluster is idle. */
function neededWaits(events: readonly RecordedEvent[], observed: ObservedRun, electionTimeout: SimTime): readonly SimTime[] {
  let lastFaultAt = 0;
  return events.map(({ at }, i) => {
    const previous = events[i - 1];
    const from = previous?.at ?? 0;
    if (previous?.type === 'control') lastFaultAt = from;
    // Election timers may be running down.
    if (at - lastFaultAt < 2 * electionTimeout) return Number.POSITIVE_INFINITY;
    const lastOf = (times: readonly SimTime[]) => Math.max(0, (times.findLast((time) => time <= at) ?? 0) - from);
    const busy = Math.max(lastOf(observed.changes), lastOf(observed.countdowns));
    if (busy === 0 && previous?.type === 'stop') return 0;
    const hasElection = lastOf(observed.roleChanges) > (previous?.type === 'control' ? MARGIN : 0);
    const needed = Math.max(busy + MARGIN, hasElection ? 3 * electionTimeout : 0);
    const unit = needed > SECOND ? SECOND : 100 * MILLISECOND;
    return Math.ceil(needed / unit) * unit;
  });
}

function roundWait(wait: SimTime): SimTime {
  return roundTo(wait, wait < MARGIN ? MILLISECOND : 100 * MILLISECOND);
}

function roundTo(time: SimTime, unit: SimTime): SimTime {
  return Math.round(time / unit) * unit;
}

/**
 * Random timeouts often tie, and then any edit can change the winner. These are two ticks apart, in the order of the run's leaders.
 */
function rankedTimeouts(
  { members, electionTimeouts, options }: Scenario,
  leaders: readonly number[],
): Scenario['electionTimeouts'] {
  if (leaders.length < 2 || (electionTimeouts ?? options?.electionTimeout ?? options?.heartbeatInterval) !== undefined)
    return undefined;
  const ranked = [...new Set([...leaders, ...ordinalsUpTo(members)])];
  return Object.fromEntries(ranked.map((member, rank) => [member, [Math.min(19, 10 + 2 * rank)]]));
}

/**
 * Divides a run into windows of equal length, and traces each on demand from a copy of the run. It caches a bounded number of
 * windows and of the states between them, and resolves the causes that lie in earlier windows.
 */
import { assert } from '../../base/index.ts';
import { loadJournal } from '../kernel/index.ts';
import { SECOND, type SimTime } from '../run/scenario.ts';
import type { EventRef } from './eventRef.ts';
import type { CausalEvent } from './events.ts';
import { type EventRecording, markOf, type RunBetweenAdvances, type SpanFilter } from './recording.ts';
import { traceRun } from './tracer.ts';

/** Limit on the cached events. The least recently used windows are dropped first. */
const MAX_EVENTS = 60_000;
/** Limit on the cached states. They share most of their memory with the history's checkpoints. */
const MAX_STATES = 96;

/** A growing run with its checkpoints, and the driver that replays it. */
export interface ReplaySource<Run extends RunBetweenAdvances = RunBetweenAdvances> {
  readonly run: Run;
  /** In ascending time. */
  readonly checkpoints: readonly Run[];
  clone(run: Run): Run;
  advance(run: Run, until: SimTime): unknown;
}

export interface Window {
  readonly number: number;
  readonly end: SimTime;
  /** In order. Their references may be placeholders; see {@link resolvePlaceholders}. */
  readonly events: readonly CausalEvent[];
  readonly recording: EventRecording;
}

export interface Windows {
  readonly source: ReplaySource;
  readonly length: SimTime;
  /** The time of the first checkpoint when the caches were filled. */
  begin: SimTime;
  /** By number, least recently used first. */
  readonly traced: Map<number, Window>;
  /** The run at the start of a window, likewise. */
  readonly states: Map<number, RunBetweenAdvances>;
}

/** The run's election timeout, but at least a second. Searches that must cover a timer scale with it. */
export function searchUnit({ source }: Windows): SimTime {
  return Math.max(SECOND, source.run.kernel.scenario.options?.electionTimeout ?? 0);
}

export function createWindows(source: ReplaySource, length: SimTime): Windows {
  return { source, length, begin: 0, traced: new Map(), states: new Map() };
}

/** The time before which all events are known. */
export function endOf({ source }: Windows): SimTime {
  return source.run.kernel.now;
}

/** The time from which events are known: 0, unless the history began in the middle of its run. */
function beginOf(windows: Windows): SimTime {
  const begin = windows.source.checkpoints[0]?.kernel.now ?? 0;
  if (begin !== windows.begin) {
    windows.begin = begin;
    windows.traced.clear();
    windows.states.clear();
  }
  return begin;
}

/** The window that contains a time; undefined if that is outside the history. */
export function windowAt(windows: Windows, time: SimTime): Window | undefined {
  return time >= beginOf(windows) && time < endOf(windows) ? windowOf(windows, Math.floor(time / windows.length)) : undefined;
}

function windowOf(windows: Windows, number: number): Window {
  const { traced, length } = windows;
  const end = Math.min((number + 1) * length, endOf(windows));
  let window = traced.get(number);
  if (window?.end !== end) {
    const run = windows.source.clone(stateOf(windows, number));
    const recording = traceRun(run, () => advanceTo(windows, run, end));
    if (end === (number + 1) * length) keepState(windows, number + 1, run);
    const records = recording.records.splice(0).sort((a, b) => a.event.at - b.event.at || a.source - b.source || a.order - b.order);
    window = { number, end, events: records.map(({ event }) => event), recording };
    let count = window.events.length;
    traced.delete(number);
    for (const other of traced.values()) count += other.events.length + 1;
    for (const other of traced.values()) {
      if (count <= MAX_EVENTS) break;
      count -= other.events.length + 1;
      traced.delete(other.number);
    }
  }
  traced.delete(number);
  traced.set(number, window);
  return window;
}

/** The run at the start of a window, for reading only. */
function stateOf(windows: Windows, number: number): RunBetweenAdvances {
  const { source, states, length } = windows;
  const time = Math.max(number * length, beginOf(windows));
  if (time >= endOf(windows)) return source.run;
  const cached = states.get(number);
  if (cached !== undefined) return keepState(windows, number, cached);
  const checkpoint = source.checkpoints.findLast(({ kernel }) => kernel.now <= time);
  assert(checkpoint !== undefined, 'a checkpoint exists at or before the window', { time });
  let from = number;
  while (from * length > checkpoint.kernel.now && !states.has(from)) from--;
  let state = (from * length > checkpoint.kernel.now ? states.get(from) : undefined) ?? checkpoint;
  while (from < number) {
    state = source.clone(state);
    advanceTo(windows, state, ++from * length);
    keepState(windows, from, state);
  }
  return state;
}

function keepState({ states }: Windows, number: number, state: RunBetweenAdvances): RunBetweenAdvances {
  states.delete(number);
  states.set(number, state);
  for (const oldest of states.keys()) if (states.size > MAX_STATES) states.delete(oldest);
  return state;
}

function advanceTo({ source }: Windows, run: RunBetweenAdvances, until: SimTime): void {
  const { journal } = source.run.kernel;
  const from = run.kernel.journal.length;
  let to = from;
  while ((journal[to]?.at ?? until) < until) to++;
  loadJournal(run.kernel, journal.slice(from, to));
  source.advance(run, until);
}

/** The run just before a time, for reading only. */
export function stateBefore(windows: Windows, time: SimTime): RunBetweenAdvances {
  const state = time >= endOf(windows) ? windows.source.run : stateOf(windows, Math.floor(time / windows.length));
  if (state.kernel.now >= time || state === windows.source.run) return state;
  const copy = windows.source.clone(state);
  advanceTo(windows, copy, time);
  return copy;
}

/**
 * The windows that overlap [from, to) and pass the filter. The filter is asked about the span between two checkpoints first, so
 * most of a run is skipped without a replay.
 */
export function* windowsWhere(
  windows: Windows,
  from: SimTime,
  to: SimTime,
  filter: SpanFilter,
  direction: 'forward' | 'backward' = 'forward',
): Generator<Window> {
  const { source, length } = windows;
  const begin = Math.max(from, beginOf(windows));
  const end = Math.min(to, endOf(windows));
  if (begin >= end) return;
  const first = Math.floor(begin / length);
  const last = Math.floor((end - 1) / length);
  const step = direction === 'forward' ? 1 : -1;
  let number = step > 0 ? first : last;
  while (number >= first && number <= last) {
    // The span reaches from the search's position to the next checkpoint in its direction.
    const near = number + (step > 0 ? 0 : 1);
    const { checkpoints, run } = source;
    const far =
      step > 0
        ? (checkpoints.find(({ kernel }) => kernel.now >= (number + 1) * length) ?? run)
        : (checkpoints.findLast(({ kernel }) => kernel.now <= number * length) ?? stateOf(windows, number));
    const stop =
      step > 0
        ? Math.max(number + 1, Math.floor(far.kernel.now / length))
        : Math.min(number, Math.ceil(far.kernel.now / length)) - 1;
    const mayMatch = step > 0 ? filter(stateOf(windows, near), far) : filter(far, stateOf(windows, near));
    if (!mayMatch) {
      number = stop;
      continue;
    }
    if (filter(stateOf(windows, number), stateOf(windows, number + 1))) yield windowOf(windows, number);
    number += step;
  }
}

/** The windows that overlap [from, to). */
export function* windowsBetween(windows: Windows, from: SimTime, to: SimTime): Generator<Window> {
  const end = Math.min(to, endOf(windows));
  for (let time = Math.max(from, beginOf(windows)); time < end;) {
    const window = windowOf(windows, Math.floor(time / windows.length));
    time = window.end;
    yield window;
  }
}

/** Fills in the placeholders of a window's event, which may trace earlier windows. Call it before an event leaves the log. */
export function resolvePlaceholders<Event extends CausalEvent>(windows: Windows, window: Window, event: Event): Event {
  const known: CausalEvent = event;
  resolvePlaceholder(windows, window, known.cause);
  if ('origin' in known) resolvePlaceholder(windows, window, known.origin);
  if ('waitedFor' in known) resolvePlaceholder(windows, window, known.waitedFor);
  if ('sent' in known) resolvePlaceholder(windows, window, known.sent);
  if (known.kind === 'timer' && known.timer === 'election') {
    const { id } = known.resetBy;
    Object.assign(known, { isForced: id.startsWith('action:'), cause: id.includes(':election') ? null : known.resetBy });
  }
  return event;
}

function resolvePlaceholder(windows: Windows, window: Window, ref: EventRef | null): void {
  const { lookups } = window.recording;
  const lookup = ref && lookups.get(ref);
  if (!ref || !lookup) return;
  lookups.delete(ref);
  for (const earlier of windowsWhere(windows, 0, window.number * windows.length, lookup.filter, 'backward')) {
    const found = markOf(earlier.recording, lookup.keys);
    if (found === undefined) continue;
    resolvePlaceholder(windows, earlier, found);
    Object.assign(ref, found);
    return;
  }
}

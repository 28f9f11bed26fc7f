/**
 * Moves each stop to an instant without events. An advance excludes its end, and a frame includes its time, so the events of a
 * stop's own instant would be missing when it is played to, and present when it is returned to.
 */
import { type Mark, type MarkStop, type SavedRun, stopsOf } from '../runs/index.ts';
import { advanceInline, createInlineRun, type InlineRun, nextEvent, type SimTime } from '../sim/index.ts';

/**
 * Each stop moves to the first such instant from its own, usually by at most 1 µs. The journal and the end, and so the trace, stay
 * as they are.
 */
export function placeStops(scene: SavedRun): SavedRun {
  const { scenario, journal, marks, place, end } = scene;
  const run = createInlineRun(scenario, { journal });
  const times = new Map(stopsOf(marks).map(({ at }) => [at, Math.min(end, firstIdleInstant(run, at))]));
  const moved = <Stop extends MarkStop>(stop: Stop): Stop => ({ ...stop, at: times.get(stop.at) ?? stop.at });
  return {
    ...scene,
    marks: marks.map(
      (mark): Mark => moved(mark.type === 'question' && mark.reveal ? { ...mark, reveal: moved(mark.reveal) } : mark),
    ),
    place: moved(place),
  };
}

function firstIdleInstant(run: InlineRun, from: SimTime): SimTime {
  advanceInline(run, from);
  for (let at = from; ; at++) {
    const hasEvent = nextEvent(run.kernel) === at;
    const { rows, actions } = advanceInline(run, at + 1);
    if (!hasEvent && rows.length === 0 && actions.length === 0) return at;
  }
}

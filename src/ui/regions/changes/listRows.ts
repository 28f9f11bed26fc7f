/**
 * The rows of the list: the changes of the trace, and among them the programs that the page has ended. Before and after them stand
 * the actions of the rest of the run, which come from its timeline.
 */
import { firstWhere } from '../../../base/index.ts';
import { type ChangeRow, ONE_ACTION, type TimelineEvent } from '../../../view/index.ts';
import type { EndedProgram } from '../../core/consoles/endedPrograms.ts';
import { mergeSimultaneous } from '../timeline/markers.ts';

/** An action whose changes are no longer listed, or one after the playhead. */
export interface OutlineRow {
  readonly type: 'earlier' | 'later';
  readonly id: number;
  readonly at: number;
  readonly event: TimelineEvent;
}

export type ListRow = ChangeRow | OutlineRow | (EndedProgram & { readonly type: 'ended'; readonly id: number });

/** The most actions on either side. Going to the furthest of them lists more. */
const MAX_OUTLINE_ROWS = 100;
/** The ids of earlier actions lie below those of all changes, and the ids of later ones above. */
const FIRST_IDS = { earlier: -1e9, later: 1e9 } as const;

/** The number of actions up to and including `time`. */
export function countUpTo(events: readonly TimelineEvent[], time: number): number {
  return firstWhere(events.length, (i) => (events[i]?.time ?? 0) > time);
}

/** The rows of the first `count` actions. */
export function earlierRowsOf(events: readonly TimelineEvent[], count: number): readonly OutlineRow[] {
  return outlineOf('earlier', events, Math.max(0, count - MAX_OUTLINE_ROWS), count);
}

/** The rows of the actions after the first `count`. */
export function laterRowsOf(events: readonly TimelineEvent[], count: number): readonly OutlineRow[] {
  return outlineOf('later', events, count, count + MAX_OUTLINE_ROWS);
}

/** A row's id follows from its position in the run, so it stays the same while the playhead moves. */
function outlineOf(type: OutlineRow['type'], events: readonly TimelineEvent[], start: number, end: number): readonly OutlineRow[] {
  const named = events.slice(start, end).filter(({ kind, text }) => kind !== 'call' || text !== '');
  let index = -1;
  return mergeSimultaneous(atActionTimes(named)).flatMap((event, i, merged) => {
    // A partition that moves a member is two events with one description.
    if (event.action !== undefined && event.action === merged[i - 1]?.action) return [];
    index = Math.max(index + 1, countUpTo(events, event.time - 1));
    return { type, id: FIRST_IDS[type] + index, at: event.time, event };
  });
}

/** A program ends when its branch begins, which is before the user's action of that moment. */
export function listRowsOf(changes: readonly ChangeRow[], programs: readonly EndedProgram[]): readonly ListRow[] {
  const ended = programs.map((program, i): ListRow => {
    // Ids must rise down the list, which forms its blocks by them.
    const idAbove = changes.findLast(({ at }) => at < program.at)?.id ?? -1;
    return { ...program, type: 'ended', id: idAbove + (i + 1) / (programs.length + 1) };
  });
  return [...ended, ...changes].sort((a, b) => a.at - b.at);
}

/** The faults of one line or click take effect one after another. Each gets the time of the first, so that they can merge. */
function atActionTimes(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  let time = Number.NEGATIVE_INFINITY;
  return events.map((event) => {
    if (event.time - time >= ONE_ACTION) time = event.time;
    return { ...event, time };
  });
}

/** The translated labels of the timeline's bands and events. */
import { truncate } from '../../../base/index.ts';
import { formatAction, type Messages } from '../../../i18n/index.ts';
import {
  bandLeaderAt,
  latestViolation,
  type TermBand,
  type TimelineEvent,
  type Violation,
  violationTimes,
} from '../../../view/index.ts';
import type { TimelineLabels, ViolationMarker } from './timelineView.ts';

export function timelineLabels(messages: Messages, names: readonly string[]): TimelineLabels {
  const { chrome, persistence } = messages;
  const name = (ordinal: number) => names[ordinal - 1] ?? '';
  return {
    missing: persistence.restoringHistory,
    band: (term, leader) => [...(leader === undefined ? [] : [chrome.band(term, name(leader))]), chrome.bandShort(term)],
    event({ kind, action, text, members: [member = 0] }) {
      if (kind === 'call') return shortened(text);
      return action === undefined
        ? [chrome.memberFailedEvent(name(member)), name(member)]
        : formatAction(messages, action, name).label;
    },
  };
}

/**
 * The leader in the label of a band that is visible from `from`; 0 = none. Undefined where "no leader" would mislead: the term may
 * have had one before the run began, or an earlier term's leader still leads.
 */
export function labelledLeader(bands: readonly TermBand[], index: number, from: number): number | undefined {
  const band = bands[index];
  if (band === undefined) return undefined;
  if (band.leader > 0) return bandLeaderAt(band, from);
  const led = bands.findLast(({ leader }, i) => i < index && leader > 0);
  return band.from === bands[0]?.from || (led !== undefined && bandLeaderAt(led, Math.max(from, band.from)) > 0) ? undefined : 0;
}

/**
 * The label of a higher rank is placed first. Nothing covers a fault, and a term's label may cover any other marker. Requests rank
 * lowest, except for `featured` and for a leadership transfer, which explains the term that follows it.
 */
export function eventRank(event: TimelineEvent, featured: TimelineEvent | undefined): number {
  if (event.fault) return 3;
  const isOrdinaryRequest = event.kind === 'call' && event !== featured && !event.text.startsWith('move-leader');
  return isOrdinaryRequest ? 0 : 1;
}

/** One marker for each instant at which an invariant was first violated. */
export function violationMarkers(
  messages: Messages,
  violations: readonly Violation[],
  mayName: boolean,
): readonly ViolationMarker[] {
  const { names, marker, state } = messages.panels.invariants;
  return [...new Set(violationTimes(violations))].flatMap((time) => {
    const first = latestViolation(violations, time);
    if (first === undefined) return [];
    // Markers show ahead of the playhead, where the invariant's name would be a hint in Find the bug.
    return { time, labels: [mayName ? marker(names[first.invariant]) : state(false), state(false)] };
  });
}

/** Labels for a command, from longest to shortest: the whole line, its first two words, its first word. */
function shortened(text: string): readonly string[] {
  const words = text.split(/:? /); // a request of a lock reads `lock job: txn`
  return [truncate(text, 28), truncate(words.slice(0, 2).join(' '), 16), words[0] ?? ''];
}

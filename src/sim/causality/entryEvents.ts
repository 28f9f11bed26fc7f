/** Finds the events of a log entry on all members. */
import { raftLastIndex, raftTermAt } from '../../engine/raft/index.ts';
import type { SimTime } from '../run/scenario.ts';
import type { LogPosition } from './checks.ts';
import type { EventRef } from './eventRef.ts';
import type { CausalEvent } from './events.ts';
import { eventsWithGeneration, forcedBoots, originOf } from './generations.ts';
import type { RunBetweenAdvances, SpanFilter } from './recording.ts';
import { resolvePlaceholders, type Windows, windowsWhere } from './windows.ts';

/** Returns a predicate for an entry's events. It must be given all events in order, because it tracks who holds the entry. */
export function entryMatcher({ term, index }: LogPosition): (event: CausalEvent) => boolean {
  const holders = new Set<number>();
  const covers = (run: { readonly index: number; readonly last: number }) => run.index <= index && index <= run.last;
  return (event) => {
    switch (event.kind) {
      case 'append':
        if (!covers(event)) return false;
        holders[event.term === term ? 'add' : 'delete'](event.member);
        return event.term === term;
      case 'truncate':
        if (event.index <= index) holders.delete(event.member);
        return event.removed.some((entry) => entry.term === term && entry.index === index);
      case 'snapshot':
        if (event.isFromLeader) holders.delete(event.member);
        return false;
      case 'fsync':
        return event.entries.some((run) => run.term === term && covers(run));
      case 'commit':
        return event.previous < index && index <= event.index && holders.has(event.member);
      case 'apply':
        return event.entry?.term === term && event.index === index;
      default:
        return false;
    }
  };
}

export function eventsOfEntry(windows: Windows, entry: LogPosition, until: SimTime, known?: EventRef): CausalEvent[] {
  const boots = forcedBoots(windows, until);
  /** By the generation that wrote the entry. */
  const found = new Map<number, { readonly matches: (event: CausalEvent) => boolean; readonly events: CausalEvent[] }>();
  for (const window of windowsWhere(windows, 0, until, entryFilter(entry, boots.size > 0))) {
    for (const [event, generation] of eventsWithGeneration(windows, window, until)) {
      const origin = originOf(boots, generation, entry.index);
      const own = found.get(origin) ?? { matches: entryMatcher(entry), events: [] };
      found.set(origin, own);
      if (own.matches(event)) own.events.push(resolvePlaceholders(windows, window, event));
    }
  }
  const current = originOf(boots, Math.max(0, ...boots.keys()), entry.index);
  const candidates = [current, ...[...found.keys()].sort((a, b) => b - a)].map((origin) => found.get(origin)?.events ?? []);
  return candidates.find((events) => events.some(({ id }) => known === undefined || id === known.id)) ?? [];
}

/**
 * For a forward search. Unless indexes are reused, a member is ignored once it has applied the index, so its restarts cost nothing.
 */
function entryFilter({ term, index }: LogPosition, isReused: boolean): SpanFilter {
  const finished = new Set<number>();
  const memberState = ({ kernel, hosts }: RunBetweenAdvances, ordinal: number) => {
    const host = hosts.get(ordinal);
    const incarnation = kernel.members[ordinal - 1]?.incarnation;
    if (host === undefined) return `down ${incarnation}`;
    const { raft, appliedIndex } = host.member;
    const reached = [host.emitted.durable, raft.log.committed, appliedIndex].map((position) => position >= index);
    return `${incarnation} ${raft.term} ${raftTermAt(raft, index)} ${reached}`;
  };
  const isPending = ({ hosts }: RunBetweenAdvances) => {
    const rafts = [...hosts.values()].map(({ member }) => member.raft);
    // The entry's leader has not appended it, or the latest leader is of an earlier term.
    const leader = rafts.find((raft) => raft.role === 'StateLeader' && rafts.every((other) => other.term <= raft.term));
    return leader !== undefined && (leader.term < term || (leader.term === term && raftLastIndex(leader) < index));
  };
  return (before, after) => {
    if (!isReused) {
      for (const [ordinal, { member }] of before.hosts) if (member.appliedIndex >= index) finished.add(ordinal);
      if (before.kernel.hasStarted && isPending(after)) return false;
    }
    return after.kernel.members.some(
      ({ ordinal }) => !finished.has(ordinal) && memberState(before, ordinal) !== memberState(after, ordinal),
    );
  };
}

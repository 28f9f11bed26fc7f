/** Finds changes of role, and the events of a term's election. */
import { diskRecords } from '../environment/disk.ts';
import type { SimTime } from '../run/scenario.ts';
import type { CausalEvent, EventOf } from './events.ts';
import { eventsWithGeneration, hasGenerations } from './generations.ts';
import { roleVersionOf } from './memberTrace.ts';
import { changeFilter, type RunBetweenAdvances, type SpanFilter } from './recording.ts';
import { resolvePlaceholders, searchUnit, stateBefore, type Windows, windowsBetween, windowsWhere } from './windows.ts';

/**
 * A repeated PreVote round changes no state, so it is found only this many `searchUnit`s before a change. It covers an election
 * timeout.
 */
const LOOKBACK = 2;

function versionOf({ kernel, hosts }: RunBetweenAdvances, member: number): string {
  const host = hosts.get(member);
  return `${kernel.members[member - 1]?.incarnation ?? 0} ${host && roleVersionOf(host.member)}`;
}

export function lastRoleChange(
  windows: Windows,
  member: number,
  time: SimTime,
  field: 'role' | 'term' | 'any',
): EventOf<'role'> | undefined {
  const matches = (event: CausalEvent): event is EventOf<'role'> => {
    if (event.kind !== 'role' || event.member !== member || event.at >= time) return false;
    const { reason, before, after } = event;
    return field === 'any' || reason === 'boot' || after.term !== before.term || (field === 'role' && after.role !== before.role);
  };
  const read = (run: RunBetweenAdvances) => {
    const host = run.hosts.get(member);
    return field === 'term' && host !== undefined ? `${host.config.incarnation} ${host.member.raft.term}` : versionOf(run, member);
  };
  for (const window of windowsWhere(windows, 0, time, changeFilter(read), 'backward')) {
    const event = window.events.findLast(matches);
    if (event !== undefined) return resolvePlaceholders(windows, window, event);
  }
  return undefined;
}

export function eventsOfTerm(windows: Windows, term: number, until: SimTime, member?: number): CausalEvent[] {
  const matches = (event: CausalEvent) => {
    if (event.kind === 'vote') return event.term === term;
    if (event.kind === 'timer') return event.timer === 'election' && event.term === term - 1;
    if (event.kind !== 'role') return false;
    const { before, after } = event;
    const isPreCampaign = before.term === term - 1 && (before.role === 'StatePreCandidate' || after.role === 'StatePreCandidate');
    return before.term === term || after.term === term || isPreCampaign;
  };
  const byGeneration: CausalEvent[][] = [];
  let searched = 0;
  for (const { number, end } of windowsWhere(windows, 0, until, termFilter(term, hasGenerations(windows)))) {
    for (const window of windowsBetween(
      windows,
      Math.max(searched, number * windows.length - LOOKBACK * searchUnit(windows)),
      end,
    )) {
      for (const [event, generation] of eventsWithGeneration(windows, window, until)) {
        byGeneration[generation] ??= [];
        if (matches(event)) byGeneration[generation].push(resolvePlaceholders(windows, window, event));
      }
    }
    searched = end;
  }
  if (member !== undefined && hasGenerations(windows))
    return byGeneration[stateBefore(windows, until).kernel.members[member - 1]?.generation ?? 0] ?? [];
  const found = byGeneration.filter((events) => events.length > 0);
  const isWin = (event: CausalEvent) => event.kind === 'role' && event.reason === 'elected' && event.after.term === term;
  return found.findLast((events) => events.some(isWin)) ?? found.at(-1) ?? [];
}

/**
 * The spans in which a member that is in the term, or enters or passes it, changes its role. If terms are reused, they also fall at
 * a boot.
 */
function termFilter(term: number, isReused: boolean): SpanFilter {
  return (before, after) =>
    after.kernel.members.some(
      ({ ordinal, generation }) =>
        versionOf(before, ordinal) !== versionOf(after, ordinal) &&
        ((termOf(before, ordinal) <= term && termOf(after, ordinal) >= term - 1) ||
          (isReused && before.kernel.members[ordinal - 1]?.generation !== generation)),
    );
}

/** A member's term; if it is down, the term on its disk. */
function termOf({ kernel, hosts }: RunBetweenAdvances, member: number): number {
  const running = hosts.get(member)?.member.raft.term;
  const disk = kernel.members[member - 1]?.disk;
  if (running !== undefined || disk === undefined) return running ?? 0;
  return diskRecords(disk).findLast((record) => record.type === 'hardState')?.hardState.term ?? 0;
}

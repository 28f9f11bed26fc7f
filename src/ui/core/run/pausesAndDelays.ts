/** Derives paused members and slow links from the journal, because the trace, and so the frame, records neither. */
import type { Frame } from '../../../view/index.ts';
import type { Action, JournalEntry, Run } from '../../../workers/index.ts';
import type { Links } from './linkCuts.ts';

/** Latency of a link that the user slows down, µs: far more than usual, but less than an election timeout. */
export const SLOW_LATENCY = 200_000;

export interface PausesAndDelays {
  /** Ordinals of members whose process is paused. */
  readonly paused: ReadonlySet<number>;
  /** Latency in µs by `from>to`. Other links have the scenario's latency. */
  readonly slow: ReadonlyMap<string, number>;
}

/** @param time virtual µs */
export function pausesAndDelaysAt(run: Pick<Run, 'journal'>, time: number): PausesAndDelays {
  const paused = new Set<number>();
  const stopped = new Set<number>();
  const slow = new Map<string, number>();
  for (const { at, action } of faultsIn(run.journal())) {
    if (at > time) break;
    if (action.type === 'slow') {
      for (const [from, to] of action.links) {
        if (action.latency === undefined) slow.delete(`${from}>${to}`);
        else slow.set(`${from}>${to}`, action.latency);
      }
      continue;
    }
    const { type, member } = action;
    if (type === 'crash') stopped.add(member);
    else if (type === 'restart') stopped.delete(member);
    // A crashed member cannot be paused, and a crash ends a pause.
    if (type === 'pause' && !stopped.has(member)) paused.add(member);
    else if (type === 'resume' || type === 'crash') paused.delete(member);
  }
  return { paused, slow };
}

/** The frame for explanations, with paused members marked: like crashed ones, they neither receive nor send. */
export function withPaused(frame: Frame, run: Pick<Run, 'journal'>): Frame {
  const { paused } = pausesAndDelaysAt(run, frame.time);
  if (paused.size === 0) return frame;
  const members = frame.members.map((member) =>
    paused.has(member.ordinal) && member.health === 'up' ? { ...member, health: 'paused' as const } : member,
  );
  return { ...frame, members };
}

/** The larger latency of the two directions, µs. Undefined: neither is slowed. */
export function linkDelayOf({ slow }: PausesAndDelays, a: number, b: number): number | undefined {
  const ways = [slow.get(`${a}>${b}`), slow.get(`${b}>${a}`)].filter((way) => way !== undefined);
  return ways.length === 0 ? undefined : Math.max(...ways);
}

/** The actions that restore the current latency of these links. */
export function actionsToRestoreDelays({ slow }: PausesAndDelays, links: Links): readonly Action[] {
  const latencyOf = ([from, to]: Links[number]) => slow.get(`${from}>${to}`);
  return [...new Set(links.map(latencyOf))].map((latency) => ({
    type: 'slow',
    links: links.filter((link) => latencyOf(link) === latency),
    ...(latency !== undefined && { latency }),
  }));
}

type Fault = Extract<Action, { type: 'pause' | 'resume' | 'crash' | 'restart' | 'slow' }>;
type FaultEntry = JournalEntry & { readonly action: Fault };

/** The faults of each journal, scanned incrementally: a journal only grows, and most of its entries are calls. */
const known = new WeakMap<readonly JournalEntry[], { read: number; readonly faults: FaultEntry[] }>();

function faultsIn(journal: readonly JournalEntry[]): readonly FaultEntry[] {
  const before = known.get(journal) ?? { read: 0, faults: [] };
  known.set(journal, before);
  for (; before.read < journal.length; before.read++) {
    const entry = journal[before.read];
    if (entry !== undefined && isFault(entry)) before.faults.push(entry);
  }
  return before.faults;
}

function isFault(entry: JournalEntry): entry is FaultEntry {
  return ['pause', 'resume', 'crash', 'restart', 'slow'].includes(entry.action.type);
}

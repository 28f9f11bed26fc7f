/**
 * The view of each fault: its description, its effect on `Frame.faults`, and the actions that undo it. The trace has no rows for
 * pauses, latencies and walls, so they are folded from the journal.
 */
import { type Action, type Fault, type FaultOf, isFault, type Links } from '../../sim/index.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { Frame } from '../frame/frame.ts';
import { isCut } from '../frame/links.ts';
import type { Fold } from './state.ts';

interface FaultView<F extends Fault> {
  describe(fault: F): Omit<ActionDescription, 'text'> & { readonly text?: string };
  /** Whether it harms the cluster, unlike a repair. */
  isHarmful(fault: F): boolean;
  /** Applies the state that no trace row records. */
  fold?(fold: Fold, fault: F, time: number): void;
  /** @param frame the frame before the fault */
  undo(fault: F, frame: Frame): readonly Fault[];
}

const FAULT_VIEWS: { readonly [Type in Fault['type']]: FaultView<FaultOf<Type>> } = {
  crash: {
    describe: ({ member }) => ({ is: 'stop', members: [member] }),
    isHarmful: () => true,
    fold(fold, { member }) {
      setPaused(fold, member, false);
      setStartedAt(fold, member, undefined);
    },
    undo: ({ member }) => [{ type: 'restart', member }],
  },
  restart: {
    describe: ({ member }) => ({ is: 'start', members: [member] }),
    isHarmful: () => false,
    fold(fold, { member }, time) {
      if (isRunning(fold, member, time)) return;
      setPaused(fold, member, false);
      setStartedAt(fold, member, time);
    },
    undo: ({ member }) => [{ type: 'crash', member }],
  },
  pause: {
    describe: ({ member }) => ({ is: 'pause', members: [member] }),
    isHarmful: () => true,
    fold: (fold, { member }, time) => setPaused(fold, member, isRunning(fold, member, time)),
    undo: ({ member }) => [{ type: 'resume', member }],
  },
  resume: {
    describe: ({ member }) => ({ is: 'resume', members: [member] }),
    isHarmful: () => false,
    fold: (fold, { member }) => setPaused(fold, member, false),
    undo: ({ member }) => [{ type: 'pause', member }],
  },
  electionTimeout: {
    describe: ({ members }) => ({ is: 'timeout', members }),
    isHarmful: () => false,
    undo: () => [],
  },
  cut: {
    describe({ cause, links }) {
      if (cause.startsWith('wall')) return { is: 'split', members: [] };
      if (cause.startsWith('isolate')) return { is: 'isolate', members: [Number(cause.slice('isolate:'.length))] };
      const [only, another] = links;
      if (only !== undefined && another === undefined) return { is: 'cut', members: only, variant: 'oneWay' };
      return { is: 'cut', members: endsOf(links) };
    },
    isHarmful: () => true,
    fold(fold, { cause, links, wall }, since) {
      if (wall !== undefined) fold.walls = [...fold.walls, { id: Number(cause.slice('wall:'.length)), line: wall, links, since }];
    },
    undo({ cause, links }, frame) {
      // All cuts by hand share one cause, so healing a link that was cut before would undo that earlier cut too.
      const added = cause === 'hand' ? links.filter(([from, to]) => !isCut(frame, from, to)) : links;
      return added.length === 0 ? [] : [{ type: 'heal', cause, links: added }];
    },
  },
  heal: {
    describe: ({ cause, links }) => ({ is: 'heal', members: endsOf(links), ...(cause.startsWith('wall') && { variant: 'split' }) }),
    isHarmful: () => false,
    fold(fold, { cause, links }) {
      fold.walls = fold.walls.filter((wall) =>
        cause === 'all' ? !wall.links.every((link) => hasLink(links, link)) : cause !== `wall:${wall.id}`,
      );
    },
    undo: ({ cause, links }, frame) => cutsOn(frame, links).filter((cut) => cause === 'all' || cut.cause === cause),
  },
  slow: {
    describe: ({ links, latency }) => ({ is: 'slow', members: endsOf(links), ...(latency === undefined && { variant: 'reset' }) }),
    isHarmful: ({ latency }) => latency !== undefined,
    fold(fold, { links, latency }) {
      const latencies = { ...fold.faults.latencies };
      for (const [from, to] of links) {
        if (latency === undefined) delete latencies[`${from}>${to}`];
        else latencies[`${from}>${to}`] = latency;
      }
      fold.faults = { ...fold.faults, latencies };
    },
    undo({ links }, { faults }) {
      const latencyOf = ([from, to]: Links[number]) => faults.latencies[`${from}>${to}`];
      return [...new Set(links.map(latencyOf))].map((latency) => ({
        type: 'slow',
        links: links.filter((link) => latencyOf(link) === latency),
        ...(latency !== undefined && { latency }),
      }));
    },
  },
};

function viewOf<Type extends Fault['type']>({ type }: { readonly type: Type }): FaultView<FaultOf<Type>> {
  return FAULT_VIEWS[type];
}

export function describeFault(fault: Fault): ActionDescription {
  return { text: '', ...viewOf(fault).describe(fault) };
}

/** Undefined for an action that is not shown: a cancellation, or a call without a label. */
export function describeAction(action: Action): ActionDescription | undefined {
  if (isFault(action)) return describeFault(action);
  return action.type === 'call' && action.text !== '' ? { is: 'call', members: [], text: action.text } : undefined;
}

export function isHarmful(fault: Fault): boolean {
  return viewOf(fault).isHarmful(fault);
}

export function foldFault(fold: Fold, fault: Fault, time: number): void {
  viewOf(fault).fold?.(fold, fault, time);
}

/** The actions that reverse a fault; empty if it cannot be reversed. @param frame the frame before the fault */
export function undoFault(fault: Fault, frame: Frame): readonly Fault[] {
  return viewOf(fault).undo(fault, frame);
}

/** The ordinals that occur in the links, ascending. */
export function membersOf(links: Links): readonly number[] {
  return [...new Set(links.flat())].sort((a, b) => a - b);
}

/** The two ends of a single link; empty if there are more links. */
function endsOf(links: Links): readonly number[] {
  const members = membersOf(links);
  return members.length === 2 ? members : [];
}

function hasLink(links: Links, [from, to]: Links[number]): boolean {
  return links.some(([a, b]) => a === from && b === to);
}

/** The actions that recreate the current cuts on these links: the walls, and every other cut as one by hand. */
function cutsOn(frame: Frame, links: Links): readonly FaultOf<'cut'>[] {
  const walls = frame.walls.map(
    ({ id, line, links: crossed }) =>
      ({ type: 'cut', cause: `wall:${id}`, links: crossed.filter((link) => hasLink(links, link)), wall: line }) as const,
  );
  const byHand = links.filter((link) => isCut(frame, ...link) && !walls.some((wall) => hasLink(wall.links, link)));
  return [...walls, { type: 'cut', cause: 'hand', links: byHand } as const].filter((cut) => cut.links.length > 0);
}

/** A boot row follows all action rows of its instant, so `health` alone misses a member that has just been started. */
function isRunning({ members }: Fold, ordinal: number, time: number): boolean {
  const member = members[ordinal - 1];
  return member?.startedAt !== undefined && (member.health === 'up' || member.startedAt === time);
}

function setStartedAt({ members }: Fold, ordinal: number, time: number | undefined): void {
  const member = members[ordinal - 1];
  if (member !== undefined) member.startedAt = time;
}

function setPaused(fold: Fold, ordinal: number, paused: boolean): void {
  if (fold.faults.paused.includes(ordinal) === paused) return;
  const others = fold.faults.paused.filter((other) => other !== ordinal);
  fold.faults = { ...fold.faults, paused: paused ? [...others, ordinal] : others };
}

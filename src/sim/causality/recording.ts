/**
 * The events of one traced window, and the links to causes before it. The tracer marks an event under a key when a later event may
 * need it as its cause. If a key has no mark in this window, the tracer gets a placeholder, which `windows.ts` fills in on demand
 * from the marks of earlier windows.
 */
import type { Host } from '../host/index.ts';
import { type Kernel, MESSAGE_IDS_PER_MEMBER } from '../kernel/index.ts';
import { type EventRef, START_REF } from './eventRef.ts';
import type { CausalEvent, EventKind, EventOf, RaftStep } from './events.ts';

/** The state of a run between two advances. */
export interface RunBetweenAdvances {
  readonly kernel: Kernel;
  readonly hosts: ReadonlyMap<number, Host>;
}

/** Whether something may have happened between two states of a run. It lets a search skip the time between them. */
export type SpanFilter = (before: RunBetweenAdvances, after: RunBetweenAdvances) => boolean;

/** How to find a placeholder's event: in the latest earlier window that has a mark for one of the keys. */
export interface Lookup {
  /** In order of preference. */
  readonly keys: readonly string[];
  readonly filter: SpanFilter;
}

export interface EventRecording {
  /** By the id of the event that they belong to. */
  readonly localSteps: Map<string, readonly RaftStep[]>;
  /** Events of one instant are ordered by the kernel's source number, and then by `order`. */
  readonly records: { readonly source: number; readonly order: number; readonly event: CausalEvent }[];
  readonly byId: Map<string, CausalEvent>;
  readonly marks: Map<string, EventRef>;
  /** The placeholders that have not been filled in. */
  readonly lookups: Map<EventRef, Lookup>;
  /** Placeholders by their first key. */
  readonly placeholders: Map<string, EventRef>;
  nextOrder: number;
}

type BodyOf<Event> = Event extends unknown ? Omit<Event, 'id' | 'at' | 'cause'> : never;
export type EventBody = BodyOf<CausalEvent>;

export function createRecording(): EventRecording {
  return {
    localSteps: new Map(),
    records: [],
    byId: new Map(),
    marks: new Map(),
    lookups: new Map(),
    placeholders: new Map(),
    nextOrder: 0,
  };
}

/** Adds an event. Returns its reference, which has a suffix if the id was taken. */
export function record(
  recording: EventRecording,
  source: number,
  wanted: EventRef,
  cause: EventRef | null,
  body: EventBody,
  order: number = recording.nextOrder++,
): EventRef {
  let ref = wanted;
  for (let count = 2; recording.byId.has(ref.id); count++) ref = { id: `${wanted.id}~${count}`, at: wanted.at };
  const event: CausalEvent = Object.assign({ id: ref.id, at: ref.at, cause }, body);
  recording.byId.set(ref.id, event);
  recording.records.push({ source, order, event });
  return ref;
}

/** Sets the fields of an event that are known only after its effects. */
export function amend<Kind extends EventKind>(recording: EventRecording, { id }: EventRef, fields: Partial<EventOf<Kind>>): void {
  Object.assign(recording.byId.get(id) ?? {}, fields);
}

export function markOf({ marks }: EventRecording, keys: readonly string[]): EventRef | undefined {
  for (const key of keys) if (marks.has(key)) return marks.get(key);
  return undefined;
}

/** The event that was last marked with one of the keys, or a placeholder for it. If there is none, it becomes the start. */
export function markedOrPlaceholder(recording: EventRecording, keys: readonly [string, ...string[]], filter: SpanFilter): EventRef {
  const known = markOf(recording, keys) ?? recording.placeholders.get(keys[0]);
  if (known !== undefined) return known;
  const placeholder = { ...START_REF };
  recording.placeholders.set(keys[0], placeholder);
  recording.lookups.set(placeholder, { keys, filter });
  return placeholder;
}

/** A filter for the spans over which a value differs. */
export function changeFilter(read: (run: RunBetweenAdvances) => unknown): SpanFilter {
  return (before, after) => read(before) !== read(after);
}

/** A filter for the span in which a message was sent. */
export function sendFilter(flight: number): SpanFilter {
  const sender = Math.floor(flight / MESSAGE_IDS_PER_MEMBER);
  const number = flight % MESSAGE_IDS_PER_MEMBER;
  return changeFilter(({ kernel }) => (kernel.members[sender - 1]?.sent ?? 0) > number);
}

/** Tracks the origin of each action of a run. The journal does not record it, because it does not affect the simulation. */
import type { Action, JournalEntry, SimTime } from '../../sim/index.ts';
import { decodeOrigins, encodeOrigins, type Origin, type OriginSpan } from '../shared/origin.ts';
import type { UserInput } from './replayPlan.ts';

export interface ActionOrigins {
  of(action: Action): Origin;
  set(action: Action, origin: Origin): void;
  /** A new input, in the current group. */
  nextInput(): NonNullable<Origin['input']>;
  endGroup(): void;
  /** Call it for every entry of the journal, in order. @param sent the action as it was performed; undefined for a replayed one */
  append(entry: JournalEntry, sent: Action | undefined): void;
  /** Gives the actions that were pending when the run was stored their stored origins. */
  restorePending(): void;
  /** Of the journal, followed by `pending`. */
  spans(pending: readonly Action[]): readonly OriginSpan[];
  /** Whether the journal or `pending` has an input that Again can replay. */
  hasInput(pending: readonly Action[]): boolean;
  /** The latest input up to `time`, and any other inputs made during the same pause. */
  latestInputs(time: SimTime): readonly UserInput[];
}

const UNKNOWN: Origin = {};

/** @param stored of the journal that the run replays, followed by `storedPending` */
export function createActionOrigins(stored: readonly OriginSpan[] = [], storedPending: readonly Action[] = []): ActionOrigins {
  const origins = new WeakMap<Action, Origin>();
  /** By the index of the journal entry. */
  const executed = decodeOrigins(stored);
  const pendingOrigins = executed.splice(executed.length - storedPending.length);
  let executedCount = 0;
  const inputs: { readonly id: number; readonly group: number; readonly at: SimTime; readonly actions: Action[] }[] = [];
  const lastInput = stored.findLast(({ origin }) => origin.input !== undefined)?.origin.input;
  let lastId = lastInput?.id ?? 0;
  let group = (lastInput?.group ?? 0) + 1;
  const of = (action: Action): Origin => origins.get(action) ?? UNKNOWN;
  /** Undefined: Again does not replay this action. */
  const replayedInputOf = (action: Action) => (action.type === 'workload' ? undefined : of(action).input);

  return {
    of,
    set: (action, origin) => void origins.set(action, origin),
    nextInput: () => ({ id: ++lastId, group }),
    endGroup: () => void group++,
    append({ at, action }, sent) {
      const origin = sent === undefined ? (executed[executedCount] ?? UNKNOWN) : of(sent);
      executed[executedCount++] = origin;
      origins.set(action, origin);
      const input = replayedInputOf(action);
      if (input === undefined) return;
      if (inputs.at(-1)?.id !== input.id) inputs.push({ ...input, at, actions: [] });
      inputs.at(-1)?.actions.push(action);
    },
    restorePending() {
      for (const [i, action] of storedPending.entries()) origins.set(action, pendingOrigins[i] ?? of(action));
    },
    spans: (pending) => encodeOrigins([...executed, ...pending.map(of)]),
    hasInput: (pending) => inputs.length > 0 || pending.some((action) => replayedInputOf(action) !== undefined),
    latestInputs(time) {
      const last = inputs.findLast(({ at }) => at <= time);
      return inputs.filter((input) => input.at <= time && (input.group === last?.group || input.at === last?.at));
    },
  };
}

/** Chooses the sentences for the state of a lock or an election. Each language supplies them as `LockSentences`. */
import type { LockDeparture, LockOwner, LockStatus } from '../../view/index.ts';

type Lines = readonly [short: string, statement: string];

/** The sentences about one contender. Those that return a string are details. */
export interface LockSentences {
  readonly waiting: (holder: LockOwner) => Lines;
  readonly holding: (isUnaware: boolean) => Lines;
  readonly gaveUp: Lines;
  readonly released: Lines;
  readonly lost: (wasHolder: boolean, isUnaware: boolean) => Lines;
  readonly position: (position: number) => string;
  readonly waiter: (waiter: LockOwner) => string;
  readonly waiters: (count: number) => string;
  /** These three say how the previous holder left. */
  readonly previousReleased: (previous: LockDeparture) => string;
  readonly previousDeleted: (previous: LockDeparture) => string;
  readonly previousLost: (previous: LockDeparture, cause: LossCause) => string;
  readonly loss: (cause: LossCause, index: number, successor: string) => string;
  readonly successor: (successor: LockOwner) => string;
}

type LossCause = Exclude<LockDeparture['cause'], 'released'>;

export function lockWording(status: LockStatus, say: LockSentences): readonly [...Lines, detail?: string] {
  if (status.state === 'waiting') return [...say.waiting(status.holder), status.position > 1 ? say.position(status.position) : ''];
  if (status.state === 'holding') return [...say.holding(status.isUnaware), holderDetail(status, say)];
  const { cause, index, isUnaware } = status.departure;
  const successor = status.successor ? say.successor(status.successor) : '';
  if (cause !== 'released') return [...say.lost(status.wasHolder, isUnaware), say.loss(cause, index, successor)];
  return status.wasHolder ? [...say.released, successor] : say.gaveUp;
}

/** Says from whom the holder took over, or else who waits for it. */
function holderDetail({ previous, waiters }: LockStatus & { readonly state: 'holding' }, say: LockSentences): string {
  if (previous?.cause === 'released') return say.previousReleased(previous);
  if (previous !== undefined)
    return previous.client === 0 ? say.previousDeleted(previous) : say.previousLost(previous, previous.cause);
  if (waiters.length > 1) return say.waiters(waiters.length);
  return waiters[0] === undefined ? '' : say.waiter(waiters[0]);
}

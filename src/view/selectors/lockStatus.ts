/**
 * Derives who holds a lock or has won an election, and how it changed hands. Of the keys below `NAME/`, the oldest holds it. The
 * store decides this, so a client may not know yet.
 */

import { formatHex, keyText, readableKey, replaceControlChars } from '../../base/index.ts';
import { committedEntry } from '../facts/fate.ts';
import { hasPassed } from '../frame/discreteState.ts';
import { isLeaseRevoke } from '../frame/entryTexts.ts';
import type { Frame } from '../frame/frame.ts';
import { keepAliveDeadline, type LockContender, type LockSession } from '../frame/lockContenders.ts';
import type { LockDeparture, LockOwner, LockStatus } from '../frame/lockTypes.ts';
import { highestAppliedIndex } from './storeLag.ts';

/** The indexes of the entries that created and deleted a key; `deleted` is Infinity while it exists. */
interface KeyLifetime {
  readonly key: string;
  readonly created: number;
  deleted: number;
}

/** Returns undefined until the contender's key is in the store. @param applied the last index to read */
export function lockStatusOf(frame: Frame, contender: LockContender, applied = highestAppliedIndex(frame)): LockStatus | undefined {
  const lifetimes = keyLifetimes(frame, keyText(`${contender.name}/`), applied);
  const ownKey = keyText(contender.key);
  const at = lifetimes.findLastIndex(({ key }) => key === ownKey);
  const own = lifetimes[at];
  if (own === undefined) return undefined;
  const subject = { kind: contender.kind, name: readableKey(contender.name), client: contender.client };
  const older = lifetimes.slice(0, at);
  const newer = lifetimes.slice(at + 1);
  const ahead = older.filter(({ deleted }) => deleted >= own.deleted);
  const [holder] = ahead;
  if (Number.isFinite(own.deleted)) {
    const wasHolder = holder === undefined;
    const next = wasHolder ? newer.find(({ created, deleted }) => created <= own.deleted && deleted > own.deleted) : undefined;
    return { ...subject, state: 'left', departure: departureOf(frame, own), wasHolder, successor: next && ownerOf(frame, next) };
  }
  if (holder !== undefined) return { ...subject, state: 'waiting', holder: ownerOf(frame, holder), position: ahead.length };
  const freedAt = older.reduce((last, { deleted }) => Math.max(last, deleted), 0);
  const before = older.find(({ deleted }) => deleted === freedAt);
  const previous = before && departureOf(frame, before);
  const hasWaited = freedAt > own.created;
  return {
    ...subject,
    state: 'holding',
    waiters: newer.filter(({ deleted }) => !Number.isFinite(deleted)).map((each) => ownerOf(frame, each)),
    previous: hasWaited || previous?.isUnaware === true ? previous : undefined,
    isUnaware: hasWaited && sessionOf(frame, ownKey)?.step === 'wait',
  };
}

export function holderOf(frame: Frame, name: string): LockOwner | undefined {
  const oldest = keyLifetimes(frame, `${name}/`, highestAppliedIndex(frame)).find(({ deleted }) => !Number.isFinite(deleted));
  return oldest && ownerOf(frame, oldest);
}

/** Returns the lifetimes of the keys with this prefix, oldest first. Entries after the index `applied` are ignored. */
function keyLifetimes(frame: Frame, prefix: string, applied: number): readonly KeyLifetime[] {
  const initial = frame.initialStore.values;
  const lifetimes: KeyLifetime[] = [];
  for (const key of new Set([...initial.keys(), ...frame.changes.keys()].filter((each) => each.startsWith(prefix)))) {
    let current: KeyLifetime | undefined;
    for (const { index, value } of [{ index: 0, value: initial.get(key) }, ...(frame.changes.get(key) ?? [])]) {
      if (index > applied) break;
      if (value !== undefined && current === undefined) {
        current = { key, created: index, deleted: Number.POSITIVE_INFINITY };
        lifetimes.push(current);
      } else if (value === undefined && current !== undefined) {
        current.deleted = index;
        current = undefined;
      }
    }
  }
  return lifetimes.sort((a, b) => a.created - b.created);
}

function sessionOf({ lockSessions }: Frame, key: string): LockSession | undefined {
  return lockSessions?.find((session) => keyText(session.key) === key);
}

function ownerOf(frame: Frame, { key }: KeyLifetime): LockOwner {
  return { client: sessionOf(frame, key)?.client ?? 0, key: replaceControlChars(key) };
}

function departureOf(frame: Frame, lifetime: KeyLifetime): LockDeparture {
  const index = lifetime.deleted;
  const session = sessionOf(frame, lifetime.key);
  const entry = committedEntry(frame, index);
  const isRevoked = entry !== undefined && isLeaseRevoke(entry);
  const isReleased = session?.step === 'release' && session.calls.at(-1) === entry?.call;
  const revokeCause = entry?.call === 0 ? 'expired' : 'revoked';
  const deleteCause = isReleased ? 'released' : 'deleted';
  const cause = isRevoked ? revokeCause : deleteCause;
  const isUnaware = session !== undefined && isRunning(frame, session);
  return { ...ownerOf(frame, lifetime), cause, index, revision: frame.revisionAt.get(index), isUnaware };
}

/**
 * Whether the command certainly still runs. It ends on a response that lacks its key or lease, or one TTL after the last response
 * to a keep-alive. A paused process notices neither.
 */
function isRunning(frame: Frame, session: LockSession): boolean {
  const { time, faults, callIndex } = frame;
  const { client, step, calls, pausedAt } = session;
  const now = faults.pausedClients.includes(client) ? pausedAt : time;
  const deadline = keepAliveDeadline(session);
  if (step === 'release' || (hasPassed(frame, deadline) && now >= deadline)) return false;
  return !callIndex.commands.some(({ result }) => {
    if (result.client !== client || result.at > now) return false;
    if (result.type === 'leaseMissing') return result.lease === formatHex(session.lease);
    return step === 'confirm' && result.call === calls.at(-1) && (result.type !== 'get' || result.count === 0);
  });
}

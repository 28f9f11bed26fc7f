/**
 * Recognizes the requests that make up a `lock` or `elect` command. The journal has only the requests, so this goes by their shape,
 * which is that of etcd's client library (`src/console/commands/lock.ts`). Unlike a typed get, del or txn, they have no timeout.
 */
import { type Bytes, formatHex, type Id64, readableKey } from '../../base/index.ts';
import type { CallAction } from '../../sim/index.ts';

/** A client's attempt to acquire a lock or win an election. */
export interface LockContender {
  readonly client: number;
  readonly kind: 'lock' | 'election';
  readonly name: Bytes;
  /** Such as `lock job` or `elect db alice`. */
  readonly command: string;
  /** `NAME/LEASE_ID`. */
  readonly key: Bytes;
  readonly lease: Id64;
}

/** The purpose of a request: to put the key, wait for older keys, read the key back, delete it, or renew its lease. */
export type LockStep = 'enqueue' | 'wait' | 'confirm' | 'release' | 'keepAlive';

/** A contender with its client's progress. Times are virtual µs. */
export interface LockSession extends LockContender {
  /** Its latest step other than a keep-alive, and the calls of all such steps. */
  readonly step: LockStep;
  readonly calls: readonly number[];
  /** As requested; 0 = unknown. */
  readonly ttl: number;
  /** The last keep-alive that was answered, and when its response arrived. */
  readonly renewalCall?: number;
  readonly renewedAt: number;
  /** When its keep-alive stream last failed. The client reads no responses to the keep-alives that it had sent by then. */
  readonly streamFailedAt?: number;
  /** When its client was last paused. */
  readonly pausedAt: number;
}

/** etcdctl's default dial timeout plus a second, in µs. */
const FIRST_KEEP_ALIVE_TIMEOUT = 3_000_000;

/** From this time on, a client without a further response may have given up its session. */
export function keepAliveDeadline({ renewalCall, renewedAt, ttl }: LockSession): number {
  return renewedAt + (renewalCall === undefined ? Math.min(ttl, FIRST_KEEP_ALIVE_TIMEOUT) : ttl);
}

/** The contender that the call enqueues, if any. */
export function contenderOf({ client, request, timeout }: CallAction): LockContender | undefined {
  if (request.type !== 'txn' || timeout !== undefined) return undefined;
  const [compare] = request.compare;
  const [put, ownerQuery] = request.success;
  if (compare?.target !== 'create' || put?.type !== 'put' || put.key !== compare.key) return undefined;
  const { key, lease, value } = put;
  if (!key.endsWith(`/${formatHex(lease)}`)) return undefined;
  const name = key.slice(0, key.lastIndexOf('/'));
  return ownerQuery === undefined
    ? { client, kind: 'election', name, command: `elect ${readableKey(name)} ${readableKey(value)}`, key, lease }
    : { client, kind: 'lock', name, command: `lock ${readableKey(name)}`, key, lease };
}

/** The NAME of `elect -l NAME`; undefined for any other command. */
export function observedElection(command: string | undefined): string | undefined {
  return command?.match(/^elect -l (.*)/)?.[1];
}

/** The step that a later call takes for a contender whose latest step was `step`; undefined if it is not one of its calls. */
export function nextStepOf(
  { client, name, key, lease, step }: LockContender & { readonly step: LockStep },
  { request, ...call }: CallAction,
): LockStep | undefined {
  if (call.client !== client || call.timeout !== undefined || step === 'release') return undefined;
  switch (request.type) {
    case 'leaseKeepAlive':
      return request.id === lease ? 'keepAlive' : undefined;
    case 'range':
      if (request.key === key) return 'confirm';
      return step !== 'confirm' && request.key === `${name}/` && request.maxCreateRevision > 0 ? 'wait' : undefined;
    case 'watch':
      return step === 'wait' && request.key.startsWith(`${name}/`) && request.rangeEnd === '' ? 'wait' : undefined;
    case 'deleteRange':
      return request.key === key ? 'release' : undefined;
    case 'txn':
      return request.success.some((op) => op.type === 'deleteRange' && op.key === key) ? 'release' : undefined;
    default:
      return undefined;
  }
}

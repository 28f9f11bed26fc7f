/** Server flags, their defaults and their validation. Defaults follow etcd (etcd-io/etcd:server/etcdmain/help.go). */

import { BCRYPT_MAX_COST, BCRYPT_MIN_COST } from '../../../base/index.ts';
import { readAuthToken } from './authTokenFlag.ts';

/** The feature gates that have an effect here. etcd: --feature-gates. */
export type FeatureGate = 'LeaseCheckpoint' | 'LeaseCheckpointPersist';

/** How much history auto-compaction retains. */
export type AutoCompaction =
  /** Retains the last `period` virtual µs. */
  | { readonly mode: 'periodic'; readonly period: number }
  /** Retains the last `retention` revisions. */
  | { readonly mode: 'revision'; readonly retention: number };

export interface ServerOptions {
  /** Virtual µs between ticks, and so between heartbeats. Default: 0.1 s. etcd: --heartbeat-interval. */
  readonly heartbeatInterval?: number;
  /** Virtual µs. Default: 1 s. etcd: --election-timeout. */
  readonly electionTimeout?: number;
  /** Lines below this level are not generated. etcd: --log-level. */
  readonly logLevel?: 'debug' | 'info';
  /** Default: disabled. etcd: --auto-compaction-mode, --auto-compaction-retention. */
  readonly autoCompaction?: AutoCompaction;
  /** 4 to 31. Default: 4, because etcd's default of 10 would block for about 0.1 s per hash. etcd: --bcrypt-cost. */
  readonly bcryptCost?: number;
  /** The token provider, in the flag's syntax (`authTokenFlag.ts`). Default: `simple`. etcd: --auth-token. */
  readonly authToken?: string;
  /** Seconds after which an unused simple token expires. Default: 300. etcd: --auth-token-ttl. */
  readonly authTokenTtl?: number;
  /** Limit on operations in each list of a transaction. Default: 128. etcd: --max-txn-ops. */
  readonly maxTxnOps?: number;
  /** Default: 1.5 MiB. etcd: --max-request-bytes. */
  readonly maxRequestBytes?: number;
  /** Virtual µs between progress notifications to idle watchers. Default: 10 min. etcd: --watch-progress-notify-interval. */
  readonly watchProgressNotifyInterval?: number;
  /** Rejects membership changes that could lose the quorum. Default: true. etcd: --strict-reconfig-check. */
  readonly strictReconfigCheck?: boolean;
  /** Default: 1. etcd: --max-learners. */
  readonly maxLearners?: number;
  /** Enabled feature gates. Default: none. */
  readonly featureGates?: readonly FeatureGate[];
}

/** Virtual µs between ticks. */
export function tickIntervalOf(options: ServerOptions | undefined): number {
  return options?.heartbeatInterval ?? 100_000;
}

export function electionTicks(options: ServerOptions | undefined): number {
  return Math.floor((options?.electionTimeout ?? 1_000_000) / tickIntervalOf(options));
}

/** Allowance for the gRPC overhead around a request. etcd: grpcOverheadBytes. */
const GRPC_OVERHEAD = 512 * 1024;

export function maxRequestBytes(options: ServerOptions | undefined): number {
  return options?.maxRequestBytes ?? 1_572_864;
}

/** Size limit of one incoming or outgoing message, in bytes. etcd: MaxRequestBytesWithOverhead. */
export function maxMessageBytes(options: ServerOptions | undefined): number {
  return maxRequestBytes(options) + GRPC_OVERHEAD;
}

export function maxLearners(options: ServerOptions | undefined): number {
  return options?.maxLearners ?? 1;
}

export function isFeatureEnabled(options: ServerOptions | undefined, gate: FeatureGate): boolean {
  return options?.featureGates?.includes(gate) ?? false;
}

const MAX_ELECTION_MS = 50_000;

/** Validates options and returns the first error, or undefined (etcd-io/etcd:server/embed/config.go, Validate). */
export function optionsError(options: ServerOptions): string | undefined {
  if (isFeatureEnabled(options, 'LeaseCheckpointPersist') && !isFeatureEnabled(options, 'LeaseCheckpoint')) {
    return 'enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint';
  }
  const { autoCompaction } = options;
  if (autoCompaction?.mode === 'periodic' && !isPositiveInteger(autoCompaction.period))
    return 'auto-compaction-retention is a time';
  if (autoCompaction?.mode === 'revision' && !isPositiveInteger(autoCompaction.retention))
    return 'auto-compaction-retention is a count';
  const { bcryptCost = BCRYPT_MIN_COST } = options;
  const isCost = Number.isInteger(bcryptCost) && bcryptCost >= BCRYPT_MIN_COST && bcryptCost <= BCRYPT_MAX_COST;
  if (!isCost) return 'bcrypt-cost is between 4 and 31';
  if (options.authTokenTtl !== undefined && !isPositiveInteger(options.authTokenTtl)) return 'auth-token-ttl is a count of seconds';
  const tick = tickIntervalOf(options);
  const election = options.electionTimeout ?? 1_000_000;
  if (!isPositiveInteger(tick) || !isPositiveInteger(election)) return '--heartbeat-interval and --election-timeout must be >0';
  const tickMs = tick / 1_000;
  const electionMs = election / 1_000;
  if (5 * tick > election)
    return `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${tickMs}ms]`;
  if (electionMs > MAX_ELECTION_MS)
    return `--election-timeout[${electionMs}ms] is too long, and should be set less than ${MAX_ELECTION_MS}ms`;
  const counts = [options.maxTxnOps, options.maxRequestBytes, options.watchProgressNotifyInterval, options.maxLearners];
  if (!counts.every((count) => count === undefined || isPositiveInteger(count)))
    return 'max-txn-ops, max-request-bytes, watch-progress-notify-interval and max-learners are more than nothing';
  const provider = readAuthToken(options.authToken ?? 'simple');
  return provider.ok ? undefined : provider.error;
}

function isPositiveInteger(value: number): boolean {
  return Number.isSafeInteger(value) && value > 0;
}

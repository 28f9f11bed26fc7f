/** Unlabelled Prometheus counters since the process started. Used only for `/metrics`. */
import { type LabelledMetrics, observe } from './labelledMetrics.ts';

/** Keyed by etcd's metric names. Mutated in place; each clone of a member has its own. */
export type Counters = Record<(typeof COUNTERS)[number], number>;

const COUNTERS = [
  'etcd_debugging_lease_granted_total',
  'etcd_debugging_lease_renewed_total',
  'etcd_debugging_lease_revoked_total',
  'etcd_debugging_server_lease_expired_total',
  'etcd_debugging_mvcc_db_compaction_keys_total',
  'etcd_debugging_mvcc_events_total',
  'etcd_debugging_mvcc_total_put_size_in_bytes',
  'etcd_mvcc_delete_total',
  'etcd_mvcc_put_total',
  'etcd_mvcc_range_total',
  'etcd_mvcc_txn_total',
  'etcd_network_client_grpc_received_bytes_total',
  'etcd_network_client_grpc_sent_bytes_total',
  'etcd_server_health_failures',
  'etcd_server_health_success',
  'etcd_server_heartbeat_send_failures_total',
  'etcd_server_leader_changes_seen_total',
  'etcd_server_learner_promote_successes',
  'etcd_server_proposals_failed_total',
  'etcd_server_read_indexes_failed_total',
  'etcd_server_slow_apply_total',
  'etcd_server_slow_read_indexes_total',
] as const;

export function createCounters(): Counters {
  return Object.fromEntries(COUNTERS.map((name) => [name, 0])) as Counters; // one number for each name
}

/** Operation counts of one store transaction (etcd-io/etcd:server/storage/mvcc/metrics_txn.go). */
export interface StoreTxnStats {
  /** Includes the reads for conditions and the reads that precede a put or a delete. */
  ranges: number;
  puts: number;
  deletes: number;
  /** Bytes of keys and values. */
  putSize: number;
}

export function createStoreTxnStats(): StoreTxnStats {
  return { ranges: 0, puts: 0, deletes: 0, putSize: 0 };
}

/** Counts a finished store transaction. etcd's txn counter counts any with several operations, whatever the request type. */
export function countStoreTxn(counters: Counters, { ranges, puts, deletes, putSize }: StoreTxnStats): void {
  counters.etcd_mvcc_range_total += ranges;
  counters.etcd_mvcc_put_total += puts;
  counters.etcd_mvcc_delete_total += deletes;
  counters.etcd_debugging_mvcc_total_put_size_in_bytes += putSize;
  if (ranges + puts + deletes > 1) counters.etcd_mvcc_txn_total++;
}

/** Counts a standalone range, which is its own store transaction. */
export function countRange(
  { counters, labelledMetrics }: { readonly counters: Counters; readonly labelledMetrics: LabelledMetrics },
  isSuccess: boolean,
): void {
  counters.etcd_mvcc_range_total++;
  observe(labelledMetrics, 'etcd_server_range_duration_seconds', 0, [['success', String(isSuccess)]]);
}

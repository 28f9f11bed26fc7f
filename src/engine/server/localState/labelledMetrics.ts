/** Labelled Prometheus counters, gauges and histograms since the process started. Used only for `/metrics`. */

/** In display order. */
export type Labels = readonly (readonly [name: string, value: string])[];

/** Mutated in place; each clone of a member has its own. */
export interface LabelledMetrics {
  /** By name and labels. */
  readonly counts: Map<string, LabelledCount>;
  readonly histograms: Map<string, Histogram>;
  /** The applied index at the last backend commit. */
  committedIndex: number;
}

export interface LabelledCount {
  readonly name: string;
  readonly labels: Labels;
  value: number;
}

export interface Histogram {
  readonly name: HistogramName;
  readonly labels: Labels;
  /** Observations per bucket, not cumulative: above the previous bound and up to the bound at the same index. */
  readonly counts: number[];
  count: number;
  sum: number;
}

/** Upper bucket bounds as in etcd, each twice the previous one. */
const BOUNDS = {
  etcd_debugging_lease_ttl_total: powersFrom(1, 24),
  etcd_disk_backend_commit_duration_seconds: powersFrom(0.001, 14),
  etcd_disk_wal_fsync_duration_seconds: powersFrom(0.001, 14),
  etcd_mvcc_hash_duration_seconds: powersFrom(0.01, 15),
  etcd_mvcc_hash_rev_duration_seconds: powersFrom(0.01, 15),
  etcd_network_peer_round_trip_time_seconds: powersFrom(0.0001, 16),
  etcd_server_apply_duration_seconds: powersFrom(0.0001, 20),
  etcd_server_range_duration_seconds: powersFrom(0.0001, 20),
} as const;

export type HistogramName = keyof typeof BOUNDS;

/** Unlabelled histograms, which are exported even before their first observation. */
const UNLABELLED_HISTOGRAMS: readonly HistogramName[] = [
  'etcd_debugging_lease_ttl_total',
  'etcd_disk_backend_commit_duration_seconds',
  'etcd_disk_wal_fsync_duration_seconds',
  'etcd_mvcc_hash_duration_seconds',
  'etcd_mvcc_hash_rev_duration_seconds',
];

export function createLabelledMetrics(): LabelledMetrics {
  const labelledMetrics: LabelledMetrics = { counts: new Map(), histograms: new Map(), committedIndex: 0 };
  for (const name of UNLABELLED_HISTOGRAMS) histogramOf(labelledMetrics, name, NO_LABELS);
  return labelledMetrics;
}

export function cloneLabelledMetrics({ counts, histograms, committedIndex }: LabelledMetrics): LabelledMetrics {
  return {
    committedIndex,
    counts: new Map([...counts].map(([key, count]) => [key, { ...count }])),
    histograms: new Map([...histograms].map(([key, one]) => [key, { ...one, counts: one.counts.slice() }])),
  };
}

export function boundsOf(name: HistogramName): readonly number[] {
  return BOUNDS[name];
}

/** Adds to a counter. Adding 0 creates the series. */
export function addCount(labelledMetrics: LabelledMetrics, name: string, labels: Labels, value: number): void {
  counterOf(labelledMetrics, name, labels).value += value;
}

/** A counter, which is created on first use. */
export function counterOf({ counts }: LabelledMetrics, name: string, labels: Labels): LabelledCount {
  const key = keyOf(name, labels);
  let count = counts.get(key);
  if (count === undefined) {
    count = { name, labels, value: 0 };
    counts.set(key, count);
  }
  return count;
}

/** Sets a gauge. */
export function setCount(labelledMetrics: LabelledMetrics, name: string, labels: Labels, value: number): void {
  labelledMetrics.counts.set(keyOf(name, labels), { name, labels, value });
}

/** Records an observation in a histogram. */
export function observe(labelledMetrics: LabelledMetrics, name: HistogramName, value: number, labels: Labels = NO_LABELS): void {
  const histogram = histogramOf(labelledMetrics, name, labels);
  histogram.count++;
  histogram.sum += value;
  const bucket = BOUNDS[name].findIndex((bound) => value <= bound);
  if (bucket >= 0) histogram.counts[bucket] = (histogram.counts[bucket] ?? 0) + 1;
}

const NO_LABELS: Labels = [];

function histogramOf({ histograms }: LabelledMetrics, name: HistogramName, labels: Labels): Histogram {
  const key = keyOf(name, labels);
  let histogram = histograms.get(key);
  if (histogram === undefined) {
    histogram = { name, labels, counts: BOUNDS[name].map(() => 0), count: 0, sum: 0 };
    histograms.set(key, histogram);
  }
  return histogram;
}

function keyOf(name: string, labels: Labels): string {
  let key = name;
  for (const [, value] of labels) key += `,${value}`;
  return key;
}

function powersFrom(first: number, count: number): readonly number[] {
  const bounds: number[] = [];
  for (let bound = first; bounds.length < count; bound *= 2) bounds.push(bound);
  return bounds;
}

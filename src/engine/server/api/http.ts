/** Request and response types behind a member's HTTP endpoints (`/version`, `/health`, `/metrics`). Not part of the gRPC API. */
import type { ResponseHeader } from './header.ts';
import type { AlarmMember } from './maintenance.ts';

/** Fetches the data for a member's HTTP endpoints. Answered immediately and without authentication. */
export interface InspectRequest {
  readonly type: 'inspect';
}

export interface InspectResponse {
  readonly type: 'inspect';
  readonly header: ResponseHeader;
  /** The member's clock, ms since 1970. */
  readonly wallTime: number;
  /** Server version, such as `3.6.14`. */
  readonly version: string;
  /** `3.6.0`, or '' until the leader has set it. */
  readonly clusterVersion: string;
  readonly storageVersion: string;
  readonly hasLeader: boolean;
  readonly isLearner: boolean;
  readonly alarms: readonly AlarmMember[];
  readonly metrics: readonly MetricSample[];
  /** Replace the `metrics` of the same name. They are outside the trace digest, so that released digests stay valid. */
  readonly corrections?: Readonly<Record<string, readonly Omit<MetricSample, 'name'>[]>>;
  readonly histograms: readonly HistogramSample[];
  readonly commandLine: readonly string[];
  /** Raft's status in etcd's JSON format. */
  readonly raftStatus: string;
}

/** One counter or gauge value, under its Prometheus name in etcd. */
export interface MetricSample {
  readonly name: string;
  /** In display order. */
  readonly labels: readonly (readonly [name: string, value: string])[];
  readonly value: number;
}

/** One Prometheus histogram. */
export interface HistogramSample {
  readonly name: string;
  /** In display order. */
  readonly labels: readonly (readonly [name: string, value: string])[];
  /** Cumulative counts of observations up to each bound, in ascending order. */
  readonly buckets: readonly (readonly [bound: number, count: number])[];
  /** Number of observations. */
  readonly count: number;
  readonly sum: number;
}

/** The checks behind `/livez` and `/readyz`, in the order in which they run here. etcd's order is random. */
export const HEALTH_CHECKS = {
  livez: ['serializable_read'],
  readyz: ['data_corruption', 'serializable_read', 'linearizable_read', 'non_learner'],
} as const;

/** A request to `/health`, `/livez` or `/readyz`. */
export interface HealthRequest {
  readonly type: 'health';
  readonly page: 'health' | 'livez' | 'readyz';
  /** The name of a single check to run; undefined runs all checks of the endpoint. */
  readonly part: string | undefined;
  /** Alarms or checks to ignore. */
  readonly excluded: readonly string[];
  /** Skips the leader check and the linearizable read. For `/health` only. */
  readonly serializable: boolean;
}

export interface HealthResponse {
  readonly type: 'health';
  readonly header: ResponseHeader;
  readonly isHealthy: boolean;
  /** For `/health`, the failure reason or ''. For the other endpoints, one line per check. */
  readonly reason: string;
}

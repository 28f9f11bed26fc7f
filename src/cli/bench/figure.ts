/** One measured value. */
export interface BenchFigure {
  /** A path that names the case, such as `raft/members=3/batch=1`. */
  readonly id: string;
  readonly value: number;
  /** 'ms', 'MB' (1,000,000 bytes), 'kB', 'B', '1/s', 'count'. */
  readonly unit: string;
}

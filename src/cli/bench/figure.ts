/** One measured value. */
export interface BenchFigure {
  /** Stable: the documentation and users' scripts refer to it. */
  readonly id: string;
  readonly value: number;
  /** 'ms', 'MB' (1,000,000 bytes), 'kB', 'B', '1/s', 'count'. */
  readonly unit: string;
}

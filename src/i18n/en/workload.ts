/** Messages for the background workload: its dialog and its chart. */

export const workload = {
  title: 'Background workload',
  command: 'Background workload…',
  commandNote: 'Steady reads and writes, with a chart of what the client sees',
  lead: (prefix: string, timeoutSeconds: number) =>
    `A client sends puts and linearizable reads for the keys ${prefix}1, ${prefix}2, … to random members, and gives up on a request after ${timeoutSeconds} s. The timeline charts its throughput, latency and errors.`,
  fields: { rate: 'Requests per second', reads: 'Share of reads (%)', keys: 'Number of keys' },
  range: (min: number, max: number) => `${min} to ${max}`,
  invalid: (min: number, max: number) => `Enter a whole number from ${min} to ${max}.`,
  start: 'Start',
  apply: 'Apply',
  stop: 'Stop workload',
  stopShort: 'Stop',
  request: 'a request of the workload',

  short: 'Workload',
  change: 'Workload settings',
  okRate: (count: number) => `${count} OK/s`,
  errorRate: (count: number) => `${count} ${count === 1 ? 'error' : 'errors'}/s`,
  latency: (mean: string) => `mean latency ${mean}`,
  table: 'Requests that ended in each second before the playhead',
  columns: ['Time', 'OK', 'Errors', 'Mean latency', 'Highest latency'],
};

/**
 * Recognizes log lines of etcdctl or its client library, progress bars and the number of a started job: output that is not part of
 * a command's result.
 */
export function isLogOrProgressLine(text: string): boolean {
  return /^(?:\{"level":"[a-z]+","ts":"|\d{4}-\d\d-\d\dT[\d:]+Z\t[a-z]+\t|\d+ \/ \d+ \[|\[\d+\] \d+$)/.test(text);
}

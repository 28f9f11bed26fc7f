/** Recognizes log lines of etcdctl or its client library, and progress bars: output that is not part of a command's result. */
export function isLogOrProgressLine(text: string): boolean {
  return /^(?:\{"level":"[a-z]+","ts":"|\d{4}-\d\d-\d\dT[\d:]+Z\t[a-z]+\t|\d+ \/ \d+ \[)/.test(text);
}

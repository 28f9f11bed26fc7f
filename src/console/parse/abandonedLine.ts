/** A line that Ctrl-C abandoned at the prompt stays in the transcript with a mark, as in bash. It never ran. */

const MARK = '^C';

export function markAbandoned(text: string): string {
  return text + MARK;
}

export function isAbandonedLine(text: string): boolean {
  return text.trimEnd().endsWith(MARK);
}

/** Converts just-bash's unified diff to the normal format of `diff A B`. */

/**
 * @param unified with any context
 * @returns commands as `2,3c2`, with the lines that differ
 */
export function toNormalDiff(unified: string): string {
  let left = 0;
  let right = 0;
  let removed: string[] = [];
  let added: string[] = [];
  let out = '';
  const flush = (): void => {
    if (removed.length + added.length === 0) return;
    const operation = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
    const count = (lines: readonly string[]): number => lines.filter((line) => !line.startsWith('\\')).length;
    out += `${rangeOf(left, count(removed))}${operation}${rangeOf(right, count(added))}\n${removed.join('')}`;
    out += `${operation === 'c' ? '---\n' : ''}${added.join('')}`;
    removed = [];
    added = [];
  };
  for (const line of unified.split('\n').slice(0, -1)) {
    const hunk = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/.exec(line);
    const rest = `${line.slice(1)}\n`;
    if (hunk !== null) {
      flush();
      // An empty range is numbered by the line before it.
      left = Number(hunk[1]) - (hunk[2] === '0' ? 0 : 1);
      right = Number(hunk[3]) - (hunk[4] === '0' ? 0 : 1);
    } else if (/^(?:=+|--- .*|\+\+\+ .*)$/.test(line) && left + right + removed.length + added.length === 0) continue;
    else if (line.startsWith('-')) {
      left++;
      removed.push(`< ${rest}`);
    } else if (line.startsWith('+')) {
      right++;
      added.push(`> ${rest}`);
    } else if (line.startsWith('\\')) (added.length > 0 ? added : removed).push(`${line}\n`);
    else {
      flush();
      left++;
      right++;
    }
  }
  flush();
  return out;
}

/** @param last the range's last line */
function rangeOf(last: number, count: number): string {
  return count < 2 ? String(last) : `${last - count + 1},${last}`;
}

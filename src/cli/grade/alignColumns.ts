/** Aligns a table in a terminal, where a Chinese character takes two columns. */

/** Unicode's East Asian Width W and F, and emoji. */
const WIDE =
  /^[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\p{Emoji_Presentation}]|\ufe0f/u;
const INVISIBLE = /^[\p{Cf}\p{M}]+$/u;
const GRAPHEMES = new Intl.Segmenter();

export function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = rows.map((row) => row.map(widthOf));
  const widest = (widths[0] ?? []).map((_, column) => widths.reduce((most, row) => Math.max(most, row[column] ?? 0), 0));
  return rows.map((row, i) =>
    row
      .map((cell, column) => cell + ' '.repeat((widest[column] ?? 0) - (widths[i]?.[column] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
}

function widthOf(text: string): number {
  let width = 0;
  for (const { segment } of GRAPHEMES.segment(text)) {
    if (!INVISIBLE.test(segment)) width += WIDE.test(segment) ? 2 : 1;
  }
  return width;
}

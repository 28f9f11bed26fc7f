/** Finds the places at which a line of Chinese may begin, with the browser's dictionary of words. */

/** Firefox before 125 has no segmenter. */
const HAS_SEGMENTER = 'Segmenter' in Intl;
let segmenter: Intl.Segmenter | undefined;

/**
 * Matches a segment at which a line may begin, with the two characters before it. The dictionary lacks many technical terms and
 * splits them into characters (落|盘, 多数|派). So a single character begins a line only after 的 or punctuation, or if it is a
 * function word, and the first character of a phrase never ends one.
 */
const LINE_START = /^(?:\p{sc=Han}{2}(?:\p{sc=Han}{2}|[在和与或把被向从就也都还才会已是（“])|.[的，。、：；？！）”][\p{L}\d（“])/u;

/** The characters that the dictionary wrongly separates when the second could begin a word (链|路上, 另|一个). */
const INSEPARABLE = /^.(?:[不没另同每第哪那某]|链路|节点|写入|宕机|重放|只会|正在)/;

/** False if the text has no Chinese, or the browser cannot find its words. */
export function canSplitWords(text: string): boolean {
  return HAS_SEGMENTER && /\p{sc=Han}/u.test(text);
}

/** Splits between Chinese words and at Chinese punctuation, but not at spaces. */
export function splitWords(text: string): readonly string[] {
  if (!canSplitWords(text)) return [text];
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  const starts = [0];
  for (const { segment, index } of segmenter.segment(text)) {
    const boundary = (text[index - 2] ?? ' ') + text.charAt(index - 1) + segment;
    if (index > 0 && LINE_START.test(boundary) && !INSEPARABLE.test(boundary)) starts.push(index);
  }
  return starts.map((start, i) => text.slice(start, starts[i + 1]));
}

/** Finds the JSON of submissions that were pasted into other text, such as a mail. */

export interface JsonText {
  /** Up to its closing brace, or the rest of the text if it has none. */
  readonly text: string;
  readonly linesBefore: number;
  /** In its first line. */
  readonly columnsBefore: number;
}

/** `format` is the first field of every file that the page writes. */
const START = /\{[\s>]*"format"\s*:[\s>]*"etcdscope submission /g;

export function* findSubmissionJson(text: string): Generator<JsonText> {
  const starts = Array.from(text.matchAll(START), ({ index }) => index);
  let linesBefore = 0;
  let lineStart = 0;
  let at = 0;
  for (const [i, start] of starts.entries()) {
    for (; at < start; at++)
      if (text[at] === '\n') {
        linesBefore = linesBefore + 1;
        lineStart = at + 1;
      }
    yield { text: firstObject(text.slice(start, starts[i + 1])), linesBefore, columnsBefore: start - lineStart };
  }
}

/** Mail programs indent with `>` and no-break spaces. These become spaces, which changes no string, as none spans lines. */
function firstObject(text: string): string {
  let depth = 0;
  let end = 0;
  let isInString = false;
  do {
    const character = text[end++];
    if (character === '"') isInString = !isInString;
    else if (isInString) end += Number(character === '\\');
    else if (character === '{') depth++;
    else if (character === '}') depth--;
  } while (depth > 0 && end < text.length);
  return text.slice(0, end).replace(/(?<=\n)[ \t>\u00a0]+/g, (indent) => ' '.repeat(indent.length));
}

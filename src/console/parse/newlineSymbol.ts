/** Shows a multi-line command in a single-line field or terminal row, which would drop newlines or break at them. */

/** The symbol that replaces a newline. */
const NEWLINE = '⏎';

export function encodeNewlines(text: string): string {
  return text.replaceAll('\n', NEWLINE);
}

/** The inverse of {@link encodeNewlines}. */
export function decodeNewlines(text: string): string {
  return text.replaceAll(NEWLINE, '\n');
}

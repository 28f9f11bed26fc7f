/** Makes a student's text safe to show in one line of a table. */

/** Replaces line breaks and tabs with a space, and other control characters, including those that reverse the text, with U+FFFD. */
export function printable(text: string): string {
  return text.replace(/[\t\n\r\u2028\u2029]+/g, ' ').replace(/[\p{Cc}\p{Bidi_Control}]/gu, '\ufffd');
}

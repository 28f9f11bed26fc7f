/** A homework file is etcdscope's single file with the JSON of an assignment in a script element, which is otherwise empty. */

const ELEMENT = /(<script type="application\/json" id="assignment">)([^<]*)(?=<\/script>)/;

/** @param json '' removes the assignment @returns undefined if `html` is not the single file */
export function withAssignmentJson(html: string, json: string): string | undefined {
  // In JSON, `<` occurs only in strings. Without it, no text can end the element or start a comment.
  return ELEMENT.test(html) ? html.replace(ELEMENT, (_, startTag) => startTag + json.replaceAll('<', '\\u003c')) : undefined;
}

/** Undefined: `html` is not a homework file. */
export function assignmentJsonOf(html: string): string | undefined {
  return ELEMENT.exec(html)?.[2] || undefined;
}

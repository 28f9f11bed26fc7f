/** A homework file is etcdscope's single file with the JSON of an assignment in a script element, which is otherwise empty. */

const ELEMENT = /(<script type="application\/json" id="assignment">)([^<]*)(?=<\/script>)/;
const EDITOR_PAYLOAD = /(<script type="application\/gzip" id="editor-payload">)[^<]*/;

/**
 * A file with an assignment is for students, and loses the lesson editor.
 *
 * @param json '' removes the assignment
 * @returns undefined if `html` is not the single file
 */
export function withAssignmentJson(html: string, json: string): string | undefined {
  const file = json === '' ? html : html.replace(EDITOR_PAYLOAD, '$1');
  // In JSON, `<` occurs only in strings. Without it, no text can end the element or start a comment.
  return ELEMENT.test(file) ? file.replace(ELEMENT, (_, startTag) => startTag + json.replaceAll('<', '\\u003c')) : undefined;
}

/** Undefined: `html` is not a homework file. */
export function assignmentJsonOf(html: string): string | undefined {
  return ELEMENT.exec(html)?.[2] || undefined;
}

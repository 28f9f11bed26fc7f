/** Putting an assignment into the single file, and taking it out. */
import { expect, test } from 'vitest';
import { assignmentJsonOf, withAssignmentJson } from '../../src/assignments/homeworkFile.ts';
import { writeDocumentFile } from '../../src/assignments/index.ts';
import { inputOfText, readInputs } from '../../src/assignments/inputs/index.ts';
import { utf8Decode } from '../../src/base/index.ts';
import { ASSIGNMENT } from './support.ts';

const PLAIN = '<p>a</p><script type="application/json" id="assignment"></script><script>b</script>';

test.each(['</script><script>alert(1)</script>', '<!--<script>', "$& $1 $'", '\\<作业'])('%s stays text', (title) => {
  const html = withAssignmentJson(PLAIN, JSON.stringify({ title })) ?? '';
  expect(html.split('<')).toHaveLength(PLAIN.split('<').length);
  expect(JSON.parse(assignmentJsonOf(html) ?? '')).toEqual({ title });
  expect(withAssignmentJson(html, '')).toBe(PLAIN);
});

test('grading reads the assignment of a homework file', async () => {
  const assignment = { ...ASSIGNMENT, title: '作业 </script>' };
  const file = writeDocumentFile(assignment);
  const html = withAssignmentJson(PLAIN, file.ok ? utf8Decode(file.value) : '') ?? '';
  expect(await readInputs([inputOfText('a.html', html)])).toMatchObject([{ read: { value: { assignment } } }]);
});

test('another page takes no assignment, and the plain file has none', () => {
  expect(withAssignmentJson('<h1>Not found</h1>', '{}')).toBeUndefined();
  expect(assignmentJsonOf(PLAIN)).toBeUndefined();
});

test('only a file without an assignment keeps the editor', () => {
  const html = `${PLAIN}<script type="application/gzip" id="editor-payload">H4sI</script>`;
  expect(withAssignmentJson(html, '')).toBe(html);
  expect(withAssignmentJson(html, '{}')).toContain('id="editor-payload"></script>');
});

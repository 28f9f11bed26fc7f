/** Putting an assignment into the single file, and taking it out. */
import { expect, test } from 'vitest';
import { assignmentJsonOf, withAssignmentJson } from '../../src/assignments/homeworkFile.ts';

const PLAIN = '<p>a</p><script type="application/json" id="assignment"></script><script>b</script>';

test.each(['</script><script>alert(1)</script>', '<!--<script>', "$& $1 $'", '\\<作业'])('%s stays text', (title) => {
  const html = withAssignmentJson(PLAIN, JSON.stringify({ title })) ?? '';
  expect(html.split('<')).toHaveLength(PLAIN.split('<').length);
  expect(JSON.parse(assignmentJsonOf(html) ?? '')).toEqual({ title });
  expect(withAssignmentJson(html, '')).toBe(PLAIN);
});

test('another page takes no assignment, and the plain file has none', () => {
  expect(withAssignmentJson('<h1>Not found</h1>', '{}')).toBeUndefined();
  expect(assignmentJsonOf(PLAIN)).toBeUndefined();
});

// Formatting of a real cluster's values, which may be binary (Kubernetes stores binary data in etcd).
import { expect, test } from 'vitest';
import { utf8Encode } from '../../../../src/base/index.ts';
import { formatValue } from '../../../../src/ui/pages/live/formatValue.ts';

test('text is shown unchanged and binary data is quoted', () => {
  expect(formatValue(utf8Encode('{\n\t"name": "值"\r\n}'))).toBe('{\n\t"name": "值"\r\n}');
  expect(formatValue('k8s\0\n\x0c\n\x02v1')).toBe('"k8s\\x00\\n\\f\\n\\x02v1"');
  expect(formatValue('\xff\xfe')).toBe('"\\xff\\xfe"');
});

test('truncated text is never mistaken for binary data', () => {
  for (const before of ['', 'a', 'ab']) expect(formatValue(utf8Encode(before + '值'.repeat(400)))).toMatch(/^[ab]*值+… \(1/);
});

// The journal keeps a text for every call: its size must not depend on the size or the bytes of a key or value.
import { expect, test } from 'vitest';
import { utf8Encode, ZERO_ID } from '../../../src/base/index.ts';
import { callLabel, callText } from '../../../src/sim/index.ts';

const textOf = (key: string, value: string) =>
  callText({ type: 'put', key, value, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false });

test.each([
  ['\0', '·'.repeat(100)],
  ['\xff', '\ufffd'.repeat(100)],
  ['x', 'x'.repeat(100)],
  [utf8Encode('中'), '中'.repeat(33)],
])('a long run of %j is cut at a character boundary', (unit, shown) => {
  expect(textOf('k', unit.repeat(10_000))).toBe(`put k ${shown}…`);
  expect(textOf(unit.repeat(10_000), 'v')).toBe(`put ${shown}… v`);
});

test('100 bytes are shown in full', () => {
  expect(textOf('k', 'x'.repeat(100))).toBe(`put k ${'x'.repeat(100)}`);
});

test('records a control of text direction as released runs do, and shows a dot for it', () => {
  const request = {
    type: 'put',
    key: 'k',
    value: utf8Encode('a\u202eb'),
    lease: ZERO_ID,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as const;
  expect(callText(request)).toBe('put k a\u202eb');
  expect(callLabel({ request })).toBe('put k a·b');
  expect(callLabel({ request: { ...request, key: utf8Encode('שלום'), value: '1' } })).toBe('put שלום\u200e 1');
});

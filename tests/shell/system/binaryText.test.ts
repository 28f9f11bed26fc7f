/** Binary data survives just-bash's strings and pipes, and valid text is unchanged. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { utf8Encode } from '../../../src/base/index.ts';
import { toBytes, toText, unescapeBytes } from '../../../src/shell/system/binaryText.ts';
import { scaled } from '../../scale.ts';

/** Favours UTF-8 lead bytes and the encoding of escaped bytes. */
const byte = fc.oneof(fc.integer({ min: 0, max: 255 }), fc.constantFrom(0xee, 0xbe, 0xbf, 0x80, 0xff, 0xe4, 0xbd, 0xa0));
const bytes = fc.array(byte, { maxLength: 40 }).map((codes) => String.fromCharCode(...codes));

test('any bytes round-trip', { tags: 'long' }, async () => {
  await fc.assert(
    fc.property(bytes, (data) => {
      const text = toText(data);
      expect(toBytes(text)).toBe(data);
      // A pipe of just-bash passes text on as UTF-8.
      expect(unescapeBytes(utf8Encode(text))).toBe(data);
    }),
    { numRuns: scaled(2000) },
  );
});

test('valid text is unchanged', () => {
  for (const text of ['', 'a b', '你好 é', '👩‍🚀']) expect(toText(utf8Encode(text))).toBe(text);
});

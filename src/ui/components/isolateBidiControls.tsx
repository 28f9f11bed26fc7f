/**
 * Keeps a control of text direction, such as U+202E, from reordering what follows it, by giving it an element of its own. Unlike
 * `replaceControlChars`, it leaves the text that is copied unchanged.
 */
import type { ReactNode } from 'react';
import { BIDI_CONTROL } from '../../base/index.ts';

const CAPTURED_CONTROL = new RegExp(`(${BIDI_CONTROL.source})`);

export function isolateBidiControls(text: string): ReactNode {
  if (!BIDI_CONTROL.test(text)) return text;
  // biome-ignore lint/suspicious/noArrayIndexKey: a text can have the same control twice, and the elements hold no state
  return text.split(CAPTURED_CONTROL).map((part, i) => (i % 2 === 1 ? <bdi key={i}>{part}</bdi> : part));
}

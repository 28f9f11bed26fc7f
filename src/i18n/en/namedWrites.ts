/** Chooses the writes that a sentence names, for both languages. */
import type { NamedWrites } from '../../view/explainHeadline.ts';

/** The large line names both of two writes, and the first of more. A row of the list names up to ten. */
export function namedWrites({ write, later = [] }: NamedWrites, isRow: boolean) {
  const all = [write, ...later.map((each) => each.write)];
  const inLargeLine = all.length === 2 ? 2 : 1;
  const named = all.slice(0, isRow ? 10 : inLargeLine);
  return { named, count: all.length, more: all.length - named.length };
}

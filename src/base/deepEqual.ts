/** Structural equality for plain data. */

/** Compares two values deeply. Maps and sets must have the same order. Cycles are not supported. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => deepEqual(item, b[i]));
  if (a instanceof Map) return b instanceof Map && deepEqual([...a], [...b]);
  if (a instanceof Set) return b instanceof Set && deepEqual([...a], [...b]);
  if (Array.isArray(b) || b instanceof Map || b instanceof Set) return false;
  const one = a as Readonly<Record<string, unknown>>; // a plain object is a record of its own fields
  const other = b as Readonly<Record<string, unknown>>;
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => name in other && deepEqual(one[name], other[name]));
}

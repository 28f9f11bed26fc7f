/** Deep equality of plain data: records, arrays and primitives. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((item, at) => deepEqual(item, b[at]));
  }
  const left = Object.entries(a);
  const right = b as Readonly<Record<string, unknown>>; // a non-array object, so any key may be read
  return left.length === Object.keys(b).length && left.every(([key, value]) => key in b && deepEqual(value, right[key]));
}

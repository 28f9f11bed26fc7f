/** Parses the sizes that head, tail, dd and truncate accept. */

const UNITS: Readonly<Record<string, number>> = { '': 0, K: 1, M: 2, G: 3 };

/** 512, 4k, 1M, 1MiB (by 1024); 1kB, 1MB (by 1000); 2b (blocks of 512). NaN for what is no size. */
export function sizeOf(text: string): number {
  const [, digits = '', unit = '', rest = ''] = /^(\d+)(?:([kKMG]?)(iB|B)?)$/.exec(text) ?? [];
  if (/^\d+b$/.test(text)) return Number(text.slice(0, -1)) * 512;
  if (digits === '' || (unit === '' && rest !== '')) return Number.NaN;
  return Number(digits) * (rest === 'B' ? 1000 : 1024) ** (UNITS[unit.toUpperCase()] ?? 0);
}

/** The largest `head -c` size in a script. A size known only at run time counts as larger than a valid request. */
export function largestHeadSize(script: string): number {
  const sizes = [...script.matchAll(/\bhead\b[^|;\n]*?\s(?:-c\s*|--bytes[= ])"?([^\s"|;)]+)/g)].map(([, size = '']) => size);
  return Math.max(0, ...sizes.map((size) => (size.startsWith('$') ? 2 * 1024 * 1024 : sizeOf(size) || 0)));
}

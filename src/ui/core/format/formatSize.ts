/** Formats byte sizes in decimal units (1 kB = 1000 B), as etcdctl does. */

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** From 1 kB on, shows at least two significant digits. @param bytes must not be negative */
export function formatSize(bytes: number): string {
  const power = bytes < 1_000 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(bytes) / 3));
  const value = bytes / 1_000 ** power;
  return `${value < 10 && power > 0 ? value.toFixed(1) : Math.round(value)} ${UNITS[power]}`;
}

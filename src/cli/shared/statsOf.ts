/** Reads a path's metadata without throwing. */
import { type Stats, statSync } from 'node:fs';

/** Undefined on any error. */
export function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

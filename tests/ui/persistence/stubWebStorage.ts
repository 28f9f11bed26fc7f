/** In-memory web storage for tests that run without a DOM. */
import { vi } from 'vitest';

/** Replaces one storage area until the current test ends. Returns its contents. */
export function stubWebStorage(area: 'localStorage' | 'sessionStorage'): Map<string, string> {
  const items = new Map<string, string>();
  vi.stubGlobal(area, {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  return items;
}

/** In-memory web storage for tests that run without a DOM. */
import { vi } from 'vitest';

/** Makes the area refuse every write, or those to one key, until the result is restored. */
export function fillWebStorage(area: 'localStorage' | 'sessionStorage', onlyKey?: string) {
  const { setItem } = globalThis[area];
  return vi.spyOn(globalThis[area], 'setItem').mockImplementation((key, value) => {
    if (key === (onlyKey ?? key)) throw new Error('storage is full');
    setItem(key, value);
  });
}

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

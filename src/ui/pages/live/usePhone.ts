/** Hook that reports whether the window matches the phone media query, where the live page shows one tab at a time. */
import { useSyncExternalStore } from 'react';
import { PHONE } from '../../core/theme/mediaQueries.ts';

export function usePhone(): boolean {
  return useSyncExternalStore(subscribe, () => matchMedia(PHONE).matches);
}

function subscribe(listener: () => void): () => void {
  const media = matchMedia(PHONE);
  media.addEventListener('change', listener);
  return () => media.removeEventListener('change', listener);
}

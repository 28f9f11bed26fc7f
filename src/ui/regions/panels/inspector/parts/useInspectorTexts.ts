/** The inspector's messages in the user's language. */
import { useMessages } from '../../../../core/appContext.tsx';

export function useInspectorTexts() {
  return useMessages().inspector;
}

/** Formats virtual µs as ms, with a decimal below 100 ms. */
export function formatMs(duration: number): string {
  return String(Number((duration / 1000).toFixed(duration < 100_000 ? 1 : 0)));
}

/** The inspector's messages in the user's language, and the names of members. */
import { useMessages } from '../../../../core/appContext.tsx';
import { useRun } from '../../../../core/hooks.ts';

export function useInspectorTexts() {
  return useMessages().inspector;
}

/** A member's name by its ordinal. Names never change, so this does not subscribe to the frame. */
export function useMemberName(): (member: number) => string {
  const run = useRun();
  return (member) => run.publishedFrame().members[member - 1]?.name ?? `n${member}`;
}

/** Formats virtual µs as ms, with a decimal below 100 ms. */
export function formatMs(duration: number): string {
  return String(Number((duration / 1000).toFixed(duration < 100_000 ? 1 : 0)));
}

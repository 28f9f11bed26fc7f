/** Who performed an action, and with which click or line. The page stores this beside the journal, run-length encoded. */

export type Actor = 'user' | 'script' | 'chaos';

export interface Origin {
  readonly actor?: Actor | undefined;
  /** Omitted: a program or the page has acted by itself. Inputs have the same `group` if the run did not play between them. */
  readonly input?: { readonly id: number; readonly group: number } | undefined;
}

/** The origin of `count` consecutive actions. */
export interface OriginSpan {
  readonly origin: Origin;
  readonly count: number;
}

export function encodeOrigins(origins: readonly Origin[]): readonly OriginSpan[] {
  const spans: { readonly origin: Origin; count: number }[] = [];
  for (const origin of origins) {
    const last = spans.at(-1);
    if (last !== undefined && last.origin.actor === origin.actor && last.origin.input?.id === origin.input?.id) last.count++;
    else spans.push({ origin, count: 1 });
  }
  return spans;
}

export function decodeOrigins(spans: readonly OriginSpan[]): Origin[] {
  return spans.flatMap(({ origin, count }) => Array.from({ length: count }, () => origin));
}

/** The origins of the first `count` actions. */
export function firstOrigins(spans: readonly OriginSpan[], count: number): readonly OriginSpan[] {
  return encodeOrigins(decodeOrigins(spans).slice(0, count));
}

/** The view of the page that a caption or a question opens. */
import type { SimTime } from '../../sim/index.ts';

/** The panels, the Store and its tables, and the time views, in the order of the released schemas. */
export const VIEW_NAMES = [
  ...(['inspector', 'store', 'keys', 'watches', 'leases'] as const),
  ...(['memberLog', 'invariants'] as const),
  ...(['console', 'timeline', 'sequence', 'events', 'history'] as const),
] as const;

export interface ShownView {
  readonly view: (typeof VIEW_NAMES)[number];
  /** The member whose state the Store or a panel shows. */
  readonly member?: number | undefined;
  /** The server log highlights its last line that contains this text. */
  readonly line?: string | undefined;
  /** At most one of the following is selected, in place of the member. */
  readonly entry?: { readonly term: number; readonly index: number } | undefined;
  /** A request, by its number in the journal. */
  readonly call?: number | undefined;
  readonly message?: { readonly id: number; readonly sentAt: SimTime } | undefined;
}

/** Defines a table of checks that has a row for each type of a union, and in each row a result for each field of that type. */
import type { Instant } from './realHistory.ts';

/** Some statements can be refuted only by the rest of the run. Their result is a function, which is called at its end. */
export type Holds = boolean | (() => boolean);
export type Results = Readonly<Record<string, Holds>>;

/** The optional result `type` is for what the type itself asserts. */
export type FieldChecks<Data extends { readonly type: string }, Skipped extends string = never> = {
  readonly [Type in Data['type']]: (
    data: Data & { readonly type: Type },
    instant: Instant,
  ) => Record<Exclude<keyof (Data & { readonly type: Type }), Skipped | 'type'>, Holds> & { readonly type?: Holds };
};

/** Marks a field that the oracle cannot judge, so that a search finds all of them. */
export const unchecked = (_reason: string) => true;

export function checkFields(
  table: Readonly<Record<string, (data: never, instant: Instant) => Results>>,
  data: { readonly type: string },
  instant: Instant,
): Results {
  return table[data.type]?.(data as never, instant) ?? {}; // the row is that of the data's own type
}

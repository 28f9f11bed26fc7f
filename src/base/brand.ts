/** Branded (nominal) types. */
declare const brand: unique symbol;

/** A `Base` that is not assignable from other values of that type. Each brand has one constructor, which validates the value. */
export type Brand<Base, Name extends string> = Base & { readonly [brand]: Name };

/**
 * Type-checked cloning of plain records. Every Map, Set and array field is copied automatically, so a new field cannot be
 * forgotten, and the compiler requires an explicit copier for any field with deeper mutable state.
 */

/** A record whose fields are immutable values, or Maps, Sets and arrays of immutable values. */
export type Flat<T> = { readonly [K in keyof T]: IsFlat<T[K]> extends true ? T[K] : 'a copy would share what changes in it' };

/** A copy function for each field that is not flat. */
export type Copiers<T> = { readonly [K in keyof T as IsFlat<T[K]> extends true ? never : K]-?: (value: T[K]) => T[K] };

export function copyFlat<T extends Flat<T>>(record: T): T {
  return copyFields(record, {});
}

export function copyWith<T extends object>(record: T, copiers: Copiers<T>): T {
  return copyFields(record, copiers);
}

function copyFields<T>(record: T, copiers: Readonly<Record<string, (value: never) => unknown>>): T {
  const copy = { ...record } as Record<string, unknown>; // any object is a record of its own fields
  for (const field in copy) {
    const copier = copiers[field] ?? shallowCopy;
    copy[field] = copier(copy[field] as never); // each copier accepts its field's type
  }
  return copy as T; // each field holds its original value or a copy
}

function shallowCopy(value: unknown): unknown {
  if (value instanceof Map) return new Map(value);
  if (value instanceof Set) return new Set(value);
  return Array.isArray(value) ? value.slice() : value;
}

/** Whether copying the outermost Map, Set or array is enough to make a field independent. */
type IsFlat<T> = [T] extends [Map<infer Key, infer Value>]
  ? IsImmutable<Key | Value>
  : [T] extends [Set<infer Item> | readonly (infer Item)[]]
    ? IsImmutable<Item>
    : IsImmutable<T>;

/** Whether a type is deeply `readonly`. Maps and Sets fail the test, because their methods are not readonly. */
type IsImmutable<T> = IsSame<AsDeclared<T>, AllReadonly<T>>;
type AllReadonly<T> = T extends Leaf ? T : { readonly [K in keyof T]: AllReadonly<T[K]> };
type AsDeclared<T> = T extends Leaf ? T : { [K in keyof T]: AsDeclared<T[K]> };
type Leaf = string | number | boolean | bigint | undefined | ((...args: never[]) => unknown);
/** Exact type equality. Mutual assignability is not enough, because it ignores `readonly`. */
type IsSame<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;

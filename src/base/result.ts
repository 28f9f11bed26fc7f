/** The `Result` type for expected failures. */
/** Either a value or an error from a closed set. Bugs throw instead (`assert`). */
export type Result<T, E> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E };

export function ok<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value };
}

/** Errors are data, such as codes. The layer that displays one chooses its wording. */
export function fail<E>(error: E): { readonly ok: false; readonly error: E } {
  return { ok: false, error };
}

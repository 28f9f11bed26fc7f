/** Parser combinators for stored JSON. A parser throws if the value has another shape. The first paint loads this file. */

export type Parser<T> = (json: unknown) => T;

type Fields = Readonly<Record<string, Parser<unknown>>>;
type OptionalKeys<F extends Fields> = { [K in keyof F]: undefined extends ReturnType<F[K]> ? K : never }[keyof F];
type Results<F extends Fields> = { readonly [K in keyof F]: Exclude<ReturnType<F[K]>, undefined> };
type ObjectOf<F extends Fields> = Omit<Results<F>, OptionalKeys<F>> & Partial<Results<F>>;

export function mismatch(): never {
  throw new TypeError('a stored value has an unexpected shape');
}

export const string: Parser<string> = (json) => (typeof json === 'string' ? json : mismatch());
export const boolean: Parser<boolean> = (json) => (typeof json === 'boolean' ? json : mismatch());
export const number: Parser<number> = (json) => (typeof json === 'number' ? json : mismatch());
/** Not negative. */
export const integer: Parser<number> = (json) => (Number.isSafeInteger(json) && Number(json) >= 0 ? Number(json) : mismatch());
export const array: Parser<readonly unknown[]> = (json) => (Array.isArray(json) ? json : mismatch());
export const object: Parser<Readonly<Record<string, unknown>>> = (json) =>
  typeof json === 'object' && json !== null && !Array.isArray(json) ? { ...json } : mismatch();

export function oneOf<const T>(values: readonly T[]): Parser<T> {
  return (json) => values.find((value) => value === json) ?? mismatch();
}

export function optional<T>(parse: Parser<T>): Parser<T | undefined> {
  return (json) => (json === undefined ? undefined : parse(json));
}

export function arrayOf<T>(parse: Parser<T>): Parser<readonly T[]> {
  return (json) => array(json).map((item) => parse(item));
}

export function mapValues<T, U>(record: Readonly<Record<string, T>>, map: (value: T, name: string) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, map(value, name)]));
}

export function recordOf<T>(parse: Parser<T>): Parser<Readonly<Record<string, T>>> {
  return (json) => mapValues(object(json), parse);
}

/** Other fields pass unchecked. */
export function objectOf<F extends Fields>(fields: F): Parser<ObjectOf<F>> {
  return (json) => {
    const stored = object(json);
    const parsed = Object.entries(fields).map(([name, parse]) => [name, parse(stored[name])]);
    return { ...stored, ...Object.fromEntries(parsed.filter(([, value]) => value !== undefined)) };
  };
}

/** Assertions for internal invariants, and an exhaustiveness check for unions. */
/** Values that a failed assertion prints after its message. */
export type AssertValues = Readonly<Record<string, unknown>>;

/** Signals a bug. Thrown by {@link assert} and never caught inside the engine. */
export class AssertionError extends Error {
  readonly values: AssertValues;

  constructor(message: string, values: AssertValues) {
    super(Object.keys(values).length === 0 ? message : `${message} ${describeValues(values)}`);
    this.name = 'AssertionError';
    this.values = values;
  }
}

/** Throws an {@link AssertionError} if the condition is false. `fact` states one expectation, in positive form. */
export function assert(condition: boolean, fact: string, values: AssertValues = {}): asserts condition {
  if (!condition) throw new AssertionError(fact, values);
}

/** Ends a `switch` over a closed union: an unhandled variant is a compile error, and throws at run time. */
export function unreachable(value: never): never {
  throw new AssertionError('a closed union has no further variant', { value });
}

function describeValues(values: AssertValues): string {
  return JSON.stringify(values, (_key, value: unknown) => (typeof value === 'bigint' ? String(value) : value));
}

/** Shapes of the scenario's per-member and per-link settings. */
import type { SimTime } from '../../sim/index.ts';
import { childContextOf, errorAt, isObject, type Json, type JsonObject, type Shape } from '../validation/shape.ts';

/** By ordinal. */
export function byMember<T>(valueShape: Shape<T>): Shape<Readonly<Record<number, T>>> {
  const read = (json: Json) => Object.entries(json as JsonObject); // as checked
  return {
    check: table(/^[1-9]$/, valueShape),
    read: (json) => Object.fromEntries(read(json).map(([member, item]) => [member, valueShape.read(item)])),
    write: (values) => Object.fromEntries(Object.entries(values).map(([member, value]) => [member, valueShape.write(value)])),
    schema: { type: 'object', patternProperties: { '^[1-9]$': valueShape.schema }, additionalProperties: false },
  };
}

/** Keyed by directed link, as in `Scenario.uneven`. A file may also name both directions at once: `1-3`. */
export function byLink(valueShape: Shape<SimTime>): Shape<Readonly<Record<string, SimTime>>> {
  const LINK_NAME = /^([1-9])[->](?!\1)[1-9]$/;
  const check = table(LINK_NAME, valueShape);
  return {
    check(json, context) {
      const problem = check(json, context);
      if (problem !== undefined) return problem;
      const seen = new Set<string>();
      for (const name of Object.keys(json as JsonObject)) {
        const duplicate = directed(name).find((link) => seen.has(link));
        if (duplicate !== undefined) return errorAt(childContextOf(context, name), { code: 'twice', value: duplicate });
        for (const link of directed(name)) seen.add(link);
      }
      return undefined;
    },
    read(json) {
      const entries = Object.entries(json as JsonObject); // as checked
      return Object.fromEntries(entries.flatMap(([name, item]) => directed(name).map((link) => [link, valueShape.read(item)])));
    },
    write(values) {
      const written: Record<string, Json> = {};
      for (const [link, value] of Object.entries(values)) {
        const [from = '', to = ''] = link.split('>');
        const isSymmetric = values[`${to}>${from}`] === value;
        if (!isSymmetric) written[link] = valueShape.write(value);
        else if (from < to) written[`${from}-${to}`] = valueShape.write(value);
      }
      return written;
    },
    schema: { type: 'object', patternProperties: { [LINK_NAME.source]: valueShape.schema }, additionalProperties: false },
  };
}

function directed(name: string): readonly string[] {
  const [from = '', to = ''] = name.split(/[->]/);
  return name.includes('>') ? [name] : [`${from}>${to}`, `${to}>${from}`];
}

function table<T>(names: RegExp, valueShape: Shape<T>): Shape<unknown>['check'] {
  return (json, context) => {
    if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
    for (const [name, item] of Object.entries(json)) {
      const childContext = childContextOf(context, name);
      const problem = names.test(name) ? valueShape.check(item, childContext) : errorAt(childContext, { code: 'unknown' });
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}

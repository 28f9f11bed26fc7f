/** Pretty-prints JSON, keeping each value on one line if it fits. */
import { isObject, type Json } from './shape.ts';

const WIDTH = 100;

export function print(json: Json, indent = ''): string {
  const flat = printFlat(json, WIDTH - indent.length);
  if (flat !== undefined) return flat;
  if (typeof json !== 'object' || json === null) return JSON.stringify(json);
  const inner = `${indent}  `;
  const [open, close] = isObject(json) ? '{}' : '[]';
  const items = itemsOf(json).map(([name, item]) => `${inner}${name}${print(item, inner)}`);
  return `${open}\n${items.join(',\n')}\n${indent}${close}`;
}

/** Undefined if the value needs more than `remaining` characters. */
function printFlat(json: Json, remaining: number): string | undefined {
  if (typeof json === 'string' && json.length > remaining) return undefined;
  if (typeof json !== 'object' || json === null) {
    const text = JSON.stringify(json);
    return text.length <= remaining ? text : undefined;
  }
  const items = itemsOf(json);
  if (items.length === 0) return isObject(json) ? '{}' : '[]';
  const [open, close] = isObject(json) ? ['{ ', ' }'] : ['[', ']'];
  let line = open;
  for (const [name, item] of items) {
    const start = `${line === open ? '' : ', '}${name}`;
    const flat = printFlat(item, remaining - line.length - start.length - close.length);
    if (flat === undefined) return undefined;
    line += start + flat;
  }
  return line + close;
}

/** The children of a container, each with its key prefix. */
function itemsOf(json: Extract<Json, object>): readonly (readonly [string, Json])[] {
  return isObject(json)
    ? Object.entries(json).map(([name, item]) => [`${JSON.stringify(name)}: `, item])
    : (json as readonly Json[]).map((item) => ['', item]); // a list
}

/** Shorthand for simple requests: `"put": ["name", "etcd"]` means `"ask": {"type": "put", "key": "name", "value": "etcd"}`. */
import type { ApiRequest } from '../../engine/server/index.ts';
import { BYTES } from '../notation/sharedShapes.ts';
import { list } from '../validation/containers.ts';
import type { Json, JsonObject, Shape } from '../validation/shape.ts';
import { REQUEST } from './requests.ts';

/** Shorthand keys, for requests that have only a key (and a value, for `put`). */
const TYPES = { put: 'put', get: 'range', del: 'deleteRange', watch: 'watch' } as const;
export type ShorthandKey = keyof typeof TYPES;

const PAIR = list(BYTES, { least: 2, most: 2 });

/** The shorthand that expresses the whole request, if there is one. */
export function shorthandKeyOf(request: ApiRequest): ShorthandKey | undefined {
  const words = Object.keys(TYPES) as ShorthandKey[]; // the keys of a constant
  const word = words.find((each) => TYPES[each] === request.type);
  if (word === undefined) return undefined;
  const fields = Object.keys(REQUEST.write(request) as JsonObject); // a record's
  return fields.every((name) => name === 'type' || name === 'key' || (name === 'value' && word === 'put')) ? word : undefined;
}

export function shorthand(word: ShorthandKey): Shape<ApiRequest> {
  const type = TYPES[word];
  if (word !== 'put') {
    return {
      check: BYTES.check,
      read: (key) => REQUEST.read({ type, key }),
      write: (request) => (REQUEST.write(request) as JsonObject).key ?? '', // a record's
      schema: BYTES.schema,
    };
  }
  return {
    check: PAIR.check,
    read(json) {
      const [key = '', value = ''] = json as readonly Json[]; // a pair, as checked
      return REQUEST.read({ type, key, value });
    },
    write(request) {
      const { key = '', value = '' } = REQUEST.write(request) as JsonObject; // a record's
      return [key, value];
    },
    schema: PAIR.schema,
  };
}

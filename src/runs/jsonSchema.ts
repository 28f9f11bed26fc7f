/** JSON Schema of the run format, for completion and validation in editors. */
import { REQUEST_DEFINITIONS } from './format/requests.ts';
import { RUN_SCHEMA } from './format/run.ts';
import { BYTES } from './notation/sharedShapes.ts';
import type { JsonObject } from './validation/shape.ts';

export function runSchema(): JsonObject {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A run of etcdscope',
    ...RUN_SCHEMA,
    definitions: Object.fromEntries([BYTES, ...REQUEST_DEFINITIONS].map((shape) => shape.definition())),
  };
}

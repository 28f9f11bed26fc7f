/** JSON Schema of the run format, for completion and validation in editors. */
import { REQUEST_DEFINITIONS } from './format/requests.ts';
import { runShapeSchema } from './format/run.ts';
import type { FormatVersion } from './model/savedRun.ts';
import { BYTES } from './notation/sharedShapes.ts';
import type { JsonObject } from './validation/shape.ts';

export function runSchema(version: FormatVersion): JsonObject {
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A run of etcdscope',
    ...runShapeSchema(version),
    definitions: Object.fromEntries([BYTES, ...REQUEST_DEFINITIONS].map((shape) => shape.definition())),
  };
}

/** Validates an action in memory, as a script or another thread passes it. */
import { MAX_MEMBERS } from '../sim/index.ts';
import { UNLIMITED } from './faults/row/fields.ts';
import { FAULT_ACTIONS } from './faults/shapes.ts';
import { list, optional, record, required, variants } from './validation/containers.ts';
import { integer, pattern, text } from './validation/scalars.ts';
import type { Json, ShapeError } from './validation/shape.ts';

const COUNT = integer(1, UNLIMITED);
const BYTES = optional(pattern('bytes', /^[^\u0100-\uffff]*$/));

/** The member that receives a request validates its content. The store computes its size from the lengths of these fields. */
const REQUEST = record({ type: required(text(UNLIMITED)), key: BYTES, value: BYTES, rangeEnd: BYTES }, 'ignored');

const ACTION = variants<'type', { readonly type: string }>('type', {
  ...FAULT_ACTIONS,
  call: record(
    {
      client: required(COUNT),
      call: required(COUNT),
      endpoints: required(list(integer(0, MAX_MEMBERS), { most: UNLIMITED })),
      request: required(REQUEST),
      timeout: optional(COUNT),
    },
    'ignored',
  ),
  cancel: record({ call: required(COUNT) }, 'ignored'),
});

/** The first error; undefined if the value is an action. */
export function checkAction(value: unknown): ShapeError | undefined {
  return ACTION.check(value as Json, { trail: undefined, ignored: [] }); // `check` tests the type of every value that it reads
}

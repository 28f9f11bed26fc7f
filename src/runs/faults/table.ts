/**
 * The table of faults, assembled from `families/`. Run file entries and their JSON Schema (`shapes.ts`), the validation of actions
 * (`shapes.ts`), and the text lines and their help (`text.ts`) derive from it. Descriptions and undo depend on the frame, and are
 * in `view/fold/faults/`.
 */

import { memberName } from '../../base/index.ts';
import { type Fault, isStart } from '../../sim/index.ts';
import { CLIENT_FAULTS } from './families/clients.ts';
import { LIFECYCLE_FAULTS } from './families/lifecycle.ts';
import { LINK_FAULTS } from './families/links.ts';
import { MACHINE_FAULTS } from './families/machine.ts';
import { MESSAGE_FAULTS } from './families/messages.ts';
import { PROCESS_FAULTS } from './families/process.ts';
import { WORKLOAD_FAULTS } from './families/workload.ts';
import type { FaultContext, FaultText } from './row/operands.ts';
import type { FaultDefinition, FaultDefinitions } from './row/row.ts';

/** The order of the rows and of their fields is that of the JSON Schema and of run files. */
export const FAULTS: FaultDefinitions<Fault['type']> = {
  ...PROCESS_FAULTS,
  ...LINK_FAULTS,
  ...LIFECYCLE_FAULTS,
  ...MACHINE_FAULTS,
  ...MESSAGE_FAULTS,
  ...CLIENT_FAULTS,
  ...WORKLOAD_FAULTS,
};

/** The table as a list, for code that treats all rows alike. The table's keys are the fault types. */
export const FAULT_ROWS = Object.entries(FAULTS) as readonly (readonly [Fault['type'], FaultDefinition])[];

/** Why the fault cannot be applied to the cluster as it is now; undefined if it can. */
export function refusalOf(fault: Fault, context: FaultContext): FaultText | undefined {
  if (isStart(fault) && context.destroyed?.includes(fault.member))
    return { en: `the machine of ${memberName(fault.member)} is destroyed`, zh: `${memberName(fault.member)} 所在的机器已损毁` };
  return FAULT_ROWS.find(([type]) => type === fault.type)?.[1].refuse?.(fault, context);
}

/** The type of a row in the table of faults. */
import type { Fault, FaultOf } from '../../../sim/index.ts';
import type { FormatVersion } from '../../model/savedRun.ts';
import type { FaultField } from './fields.ts';
import { type FaultContext, type FaultText, type LineForm, lineForm, MEMBERS } from './operands.ts';

export interface FaultDefinition<Fields extends object = Record<string, unknown>> {
  /** In a run file, the field `target` is written under this key, which identifies the fault: `{"at": 4.2, "stop": 2}`. */
  readonly key: string;
  /** The first version of the run format that has this fault. */
  readonly version: FormatVersion;
  readonly target: keyof Fields;
  readonly fields: { readonly [Name in keyof Fields]-?: FaultField<Fields[Name]> };
  readonly lines: readonly LineForm[];
  /** Why the fault cannot be applied to the cluster as it is now; undefined if it can. Replays do not ask. */
  refuse?(fault: Fields, context: FaultContext): FaultText | undefined;
}

/** The rows of one family of faults. */
export type FaultDefinitions<Types extends Fault['type']> = {
  readonly [Type in Types]: FaultDefinition<Omit<FaultOf<Type>, 'type'>>;
};

/** The types of the faults that need no field but `member`. */
type MemberFaultType = {
  [Type in Fault['type']]: { type: Type; member: number } extends FaultOf<Type> ? Type : never;
}[Fault['type']];

/** A line that applies one fault to each member of a list. */
export function forEachMember(type: MemberFaultType, example: string, help: FaultText, operand = MEMBERS): LineForm {
  return lineForm({ example, help, operands: [operand], faults: ([members]) => members.map((member) => ({ type, member })) });
}

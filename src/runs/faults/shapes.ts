/** Derives from the table of faults the shapes of their entries in a run file, and of their actions in memory. */
import type { Fault, SimTime } from '../../sim/index.ts';
import { ENTRY_TIME } from '../notation/sharedShapes.ts';
import { type Field, record } from '../validation/containers.ts';
import type { Shape } from '../validation/shape.ts';
import type { FaultField } from './row/fields.ts';
import type { FaultDefinition } from './row/row.ts';
import { FAULT_ROWS } from './table.ts';

export interface FaultEntry {
  readonly at: SimTime;
  readonly fault: Fault;
}

/** The shape of each fault's entry in a run file, by its key. */
export const FAULT_ENTRIES: ReadonlyMap<string, Shape<FaultEntry>> = new Map(
  FAULT_ROWS.map(([type, row]) => [row.key, entryShape(type, row)]),
);

/** The shape of each fault in memory, by its type, without the field `type`. */
export const FAULT_ACTIONS: Readonly<Record<string, Shape<object>>> = Object.fromEntries(
  FAULT_ROWS.map(([type, { fields }]) => [type, record(fieldsIn('memory', fields), 'ignored')]),
);

function entryShape(type: Fault['type'], { key, target, fields }: FaultDefinition): Shape<FaultEntry> {
  const names = Object.keys(fields);
  const keyOf = (name: string) => (name === target ? key : name);
  const targetFirst = Object.entries(fields).sort(([a], [b]) => Number(b === target) - Number(a === target));
  const renamed = Object.fromEntries(targetFirst.map(([name, field]) => [keyOf(name), field]));
  const file = record<Record<string, unknown>>({ at: ENTRY_TIME, ...fieldsIn('file', renamed) });
  return {
    ...file,
    read(json) {
      const entry = file.read(json);
      const values = names.filter((name) => keyOf(name) in entry).map((name) => [name, entry[keyOf(name)]]);
      return { at: entry.at as SimTime, fault: { type, ...Object.fromEntries(values) } }; // `at` was read by ENTRY_TIME
    },
    write({ at, fault }) {
      const values = Object.entries(fault).filter(([name]) => names.includes(name));
      return file.write({ at, ...Object.fromEntries(values.map(([name, value]) => [keyOf(name), value])) });
    },
  };
}

function fieldsIn(form: keyof FaultField<unknown>, fields: FaultDefinition['fields']): Record<string, Field<unknown>> {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, field[form]]));
}

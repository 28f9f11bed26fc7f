/** The compact form of a journal entry in a file: `{"at": 4.2, "stop": 2}`. */
import { assert, type Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import { type Fault, MAX_MEMBERS, type SimTime } from '../../sim/index.ts';
import { FAULT_ENTRIES } from '../faults/shapes.ts';
import { FAULT_ROWS, FAULTS } from '../faults/table.ts';
import type { FormatVersion } from '../model/savedRun.ts';
import { BYTES, CALL, CLIENT, duration, ENTRY_TIME, TEXT } from '../notation/sharedShapes.ts';
import { list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, integer } from '../validation/scalars.ts';
import { childContextOf, errorAt, isObject, type JsonObject, type Shape, unknownField } from '../validation/shape.ts';
import { REQUEST } from './requests.ts';
import { type ShorthandKey, shorthand } from './shorthand.ts';

/** Has exactly one of `fault`, `cancel` and the keys of requests. Omitted options have their defaults. */
export interface CompactEntry extends CallOptions, Partial<Readonly<Record<ShorthandKey | 'ask', ApiRequest | undefined>>> {
  readonly at: SimTime;
  /** Encoded as defined in the fault table. */
  readonly fault?: Fault | undefined;
  readonly cancel?: number | undefined;
}

/** Options of a client request. */
interface CallOptions {
  readonly client?: number | undefined;
  readonly to?: readonly number[] | undefined;
  readonly call?: number | undefined;
  readonly timeout?: SimTime | 'never' | undefined;
  readonly requireLeader?: boolean | undefined;
  readonly token?: Bytes | undefined;
  readonly login?: { readonly name: Bytes; readonly password: Bytes } | undefined;
  readonly once?: boolean | undefined;
  readonly text?: string | undefined;
}

const at = ENTRY_TIME;
const callFields = {
  client: optional(CLIENT, 'Client number; default: 1'),
  to: optional(
    oneOrMore(integer(0, MAX_MEMBERS)),
    'Target member, or a list tried in order; default: 1; 0 is an unreachable address',
  ),
  call: optional(CALL, 'Call number; default: the previous number plus 1'),
  timeout: optional(orNever(duration(0)), 'Client timeout in seconds; default: 5, or never for a stream'),
  requireLeader: optional(flag, 'Whether a member without a leader ends the stream; default: true for a watch'),
  token: optional(BYTES, 'Auth token'),
  login: optional(record({ name: required(BYTES), password: withDefault(BYTES, '') }), 'Credentials for renewing the token'),
  once: optional(flag, 'Whether each endpoint is tried at most once'),
  text: optional(TEXT, 'Label on the timeline; default: the command'),
};

const CALL_ENTRIES: Readonly<Record<ShorthandKey | 'ask' | 'cancel', Shape<CompactEntry>>> = {
  put: record({ at, put: required(shorthand('put'), 'Key and value'), ...callFields }),
  get: record({ at, get: required(shorthand('get'), 'A key'), ...callFields }),
  del: record({ at, del: required(shorthand('del'), 'A key'), ...callFields }),
  watch: record({ at, watch: required(shorthand('watch'), 'A key'), ...callFields }),
  ask: record({ at, ask: required(REQUEST, 'Any other request'), ...callFields }),
  cancel: record({ at, cancel: required(CALL, 'Number of the call to cancel') }),
};

/** The shape of each entry, by its key. */
const ENTRIES = new Map<string, Shape<CompactEntry>>([...FAULT_ENTRIES, ...Object.entries(CALL_ENTRIES)]);
const ACTION_KEYS = [...ENTRIES.keys()];

/** The shape of an entry in one version of the format. It refuses the actions of later versions. */
export function compactEntryShape(version: FormatVersion): Shape<CompactEntry> {
  const keys = ACTION_KEYS.filter((key) => versionOfKey(key) <= version);
  return {
    check(json, context) {
      if (!isObject(json)) return errorAt(context, { code: 'kind', expected: 'object' });
      const [word, another] = ACTION_KEYS.filter((each) => json[each] !== undefined);
      for (const name of word === undefined ? Object.keys(json) : []) {
        const problem = unknownField(name, ACTION_KEYS);
        if (problem.suggestion !== undefined) return errorAt(childContextOf(context, name), problem);
      }
      if (word === undefined || another !== undefined) return errorAt(context, { code: 'act', words: keys });
      if (!keys.includes(word)) return errorAt(childContextOf(context, word), { code: 'version', version: versionOfKey(word) });
      return shapeOf(word).check(json, context);
    },
    read: (json) => shapeOf(actionKeyOf(json as JsonObject)).read(json), // as checked
    write: (entry) => shapeOf(entry.fault === undefined ? actionKeyOf(entry) : FAULTS[entry.fault.type].key).write(entry),
    schema: { type: 'object', oneOf: keys.map((key) => shapeOf(key).schema) },
  };
}

function versionOfKey(key: string): FormatVersion {
  return FAULT_ROWS.find(([, row]) => row.key === key)?.[1].version ?? 1;
}

function actionKeyOf(entry: object): string {
  return Object.entries(entry).find(([key, value]) => value !== undefined && ENTRIES.has(key))?.[0] ?? '';
}

function shapeOf(key: string): Shape<CompactEntry> {
  const shape = ENTRIES.get(key);
  assert(shape !== undefined, 'a valid entry has the key of an action', { key });
  return shape;
}

/** A list of numbers; a single one is written without brackets. */
function oneOrMore<T extends number>(itemShape: Shape<T>): Shape<readonly T[]> {
  const several = list(itemShape, { most: 100 });
  return {
    check: (json, context) => (Array.isArray(json) ? several : itemShape).check(json, context),
    read: (json) => (Array.isArray(json) ? several.read(json) : [itemShape.read(json)]),
    write: (values) => (values.length === 1 && values[0] !== undefined ? itemShape.write(values[0]) : several.write(values)),
    schema: { anyOf: [itemShape.schema, several.schema] },
  };
}

function orNever(time: Shape<SimTime>): Shape<SimTime | 'never'> {
  return {
    check: (json, context) => (json === 'never' ? undefined : time.check(json, context)),
    read: (json) => (json === 'never' ? json : time.read(json)),
    write: (value) => (value === 'never' ? value : time.write(value)),
    schema: { anyOf: [time.schema, { const: 'never' }] },
  };
}

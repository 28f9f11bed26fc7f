/** The compact form of a journal entry in a file: `{"at": 4.2, "stop": 2}`. */
import type { Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import { type CutCause, MAX_MEMBERS, type SimTime } from '../../sim/index.ts';
import { list, optional, record, required, withDefault } from '../shape/containers.ts';
import { errorAt, inside, isObject, type Json, type Shape, unknownField } from '../shape/shape.ts';
import { flag, fraction, integer, pattern } from '../shape/values.ts';
import { LINKS, type Links } from './links.ts';
import { REQUEST } from './requests.ts';
import { type ShorthandKey, shorthand } from './shorthand.ts';
import { BYTES, CALL, CLIENT, duration, MEMBER, MOMENT, TEXT } from './units.ts';

/** Has exactly one key of {@link ACTS}, plus that action's options. Omitted options have their defaults. */
export interface CompactEntry extends CallOptions, Partial<Readonly<Record<ShorthandKey | 'ask', ApiRequest | undefined>>> {
  readonly at: SimTime;
  readonly stop?: number | undefined;
  readonly start?: number | undefined;
  readonly pause?: number | undefined;
  readonly resume?: number | undefined;
  readonly electionTimeout?: readonly number[] | undefined;
  readonly cut?: Links | undefined;
  readonly heal?: Links | undefined;
  readonly cause?: CutCause | 'all' | undefined;
  /** Two points: x, y, x, y. */
  readonly wall?: readonly number[] | undefined;
  readonly slow?: Links | undefined;
  /** New one-way latency of the `slow` links. */
  readonly latency?: SimTime | undefined;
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

type ActionKey = Exclude<keyof CompactEntry, keyof CallOptions | 'at' | 'cause' | 'wall' | 'latency'>;

const at = required(MOMENT, 'Seconds since the start');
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

/** The shape of each action, by its key. */
const ACTS: { readonly [Name in ActionKey]: Shape<CompactEntry> } = {
  stop: record({ at, stop: required(MEMBER, 'Crashes this member; only synced data survives') }),
  start: record({ at, start: required(MEMBER, 'Starts this member from its disk') }),
  pause: record({ at, pause: required(MEMBER, 'Stops this member’s process as SIGSTOP does') }),
  resume: record({ at, resume: required(MEMBER, 'Resumes a paused member') }),
  electionTimeout: record({
    at,
    electionTimeout: required(list(MEMBER, { most: MAX_MEMBERS }), 'Members whose election timeouts are triggered'),
  }),
  cut: record({
    at,
    cut: required(LINKS, 'Links that drop all messages: "1-3", "1>3" one way, "1,2-3,4,5" between groups'),
    cause: optional(pattern<CutCause>('cause', /^(hand|isolate:[1-9]|wall:[0-9]{1,9})$/), 'Default: hand'),
    wall: optional(
      list(fraction(-10, 10), { least: 4, most: 4 }),
      'Line that draws the partition: x, y, x, y as fractions of the stage',
    ),
  }),
  heal: record({
    at,
    heal: required(LINKS, 'Links to restore: "all", or as for cut'),
    cause: optional(
      pattern<CutCause | 'all'>('cause', /^(all|hand|isolate:[1-9]|wall:[0-9]{1,9})$/),
      'The cause to remove; default: all',
    ),
  }),
  slow: record({
    at,
    slow: required(LINKS, 'Links whose latency changes'),
    latency: optional(duration(1), 'One way, in seconds; default: the scenario’s latency'),
  }),
  put: record({ at, put: required(shorthand('put'), 'Key and value'), ...callFields }),
  get: record({ at, get: required(shorthand('get'), 'A key'), ...callFields }),
  del: record({ at, del: required(shorthand('del'), 'A key'), ...callFields }),
  watch: record({ at, watch: required(shorthand('watch'), 'A key'), ...callFields }),
  ask: record({ at, ask: required(REQUEST, 'Any other request'), ...callFields }),
  cancel: record({ at, cancel: required(CALL, 'Number of the call to cancel') }),
};
const ACTION_KEYS = Object.keys(ACTS) as ActionKey[]; // its own names

export const COMPACT_ENTRY: Shape<CompactEntry> = {
  check(json, spot) {
    if (!isObject(json)) return errorAt(spot, { code: 'kind', expected: 'object' });
    const [word, another] = ACTION_KEYS.filter((each) => json[each] !== undefined);
    for (const name of word === undefined ? Object.keys(json) : []) {
      const problem = unknownField(name, ACTION_KEYS);
      if (problem.suggestion !== undefined) return errorAt(inside(spot, name), problem);
    }
    if (word === undefined || another !== undefined) return errorAt(spot, { code: 'act', words: ACTION_KEYS });
    return ACTS[word].check(json, spot);
  },
  read: (json) => ACTS[actionKeyOf(json as Partial<Record<ActionKey, Json>>)].read(json), // as checked
  write: (entry) => ACTS[actionKeyOf(entry)].write(entry),
  schema: { type: 'object', oneOf: ACTION_KEYS.map((word) => ACTS[word].schema) },
};

/** The action's key; the entry must have passed `check`. */
function actionKeyOf(entry: Partial<Readonly<Record<ActionKey, unknown>>>): ActionKey {
  return ACTION_KEYS.find((word) => entry[word] !== undefined) ?? 'cancel';
}

/** A list of numbers; a single one is written without brackets. */
function oneOrMore<T extends number>(each: Shape<T>): Shape<readonly T[]> {
  const several = list(each, { most: 100 });
  return {
    check: (json, spot) => (Array.isArray(json) ? several : each).check(json, spot),
    read: (json) => (Array.isArray(json) ? several.read(json) : [each.read(json)]),
    write: (values) => (values.length === 1 && values[0] !== undefined ? each.write(values[0]) : several.write(values)),
    schema: { anyOf: [each.schema, several.schema] },
  };
}

function orNever(time: Shape<SimTime>): Shape<SimTime | 'never'> {
  return {
    check: (json, spot) => (json === 'never' ? undefined : time.check(json, spot)),
    read: (json) => (json === 'never' ? json : time.read(json)),
    write: (value) => (value === 'never' ? value : time.write(value)),
    schema: { anyOf: [time.schema, { const: 'never' }] },
  };
}

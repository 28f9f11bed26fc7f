/** The compact form of a journal entry in a file: `{"at": 4.2, "stop": 2}`. */
import type { Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import { type CutCause, MAX_MEMBERS, type SimTime } from '../../sim/index.ts';
import { list, needed, perhaps, record, usually } from '../shape/containers.ts';
import { flawAt, inside, isObject, type Json, type Shape, unknownField } from '../shape/shape.ts';
import { flag, fraction, integer, pattern } from '../shape/values.ts';
import { type ShortWord, shortly } from './shorthand.ts';
import { LINKS, type Links } from './links.ts';
import { REQUEST } from './requests.ts';
import { BYTES, CALL, CLIENT, duration, MEMBER, MOMENT, TEXT } from './units.ts';

/** Has exactly one key of {@link ACTS}, plus that action's options. Omitted options have their defaults. */
export interface Said extends CallOptions, Partial<Readonly<Record<ShortWord | 'ask', ApiRequest | undefined>>> {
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

type ActionKey = Exclude<keyof Said, keyof CallOptions | 'at' | 'cause' | 'wall' | 'latency'>;

const at = needed(MOMENT, 'Seconds since the start');
const callFields = {
  client: perhaps(CLIENT, 'Client number; default: 1'),
  to: perhaps(
    oneOrMore(integer(0, MAX_MEMBERS)),
    'Target member, or a list tried in order; default: 1; 0 is an unreachable address',
  ),
  call: perhaps(CALL, 'Call number; default: the previous number plus 1'),
  timeout: perhaps(orNever(duration(0)), 'Client timeout in seconds; default: 5, or never for a stream'),
  requireLeader: perhaps(flag, 'Whether a member without a leader ends the stream; default: true for a watch'),
  token: perhaps(BYTES, 'Auth token'),
  login: perhaps(record({ name: needed(BYTES), password: usually(BYTES, '') }), 'Credentials for renewing the token'),
  once: perhaps(flag, 'Whether each endpoint is tried at most once'),
  text: perhaps(TEXT, 'Label on the timeline; default: the command'),
};

/** The shape of each action, by its key. */
const ACTS: { readonly [Name in ActionKey]: Shape<Said> } = {
  stop: record({ at, stop: needed(MEMBER, 'Crashes this member; only synced data survives') }),
  start: record({ at, start: needed(MEMBER, 'Starts this member from its disk') }),
  pause: record({ at, pause: needed(MEMBER, 'Stops this member’s process as SIGSTOP does') }),
  resume: record({ at, resume: needed(MEMBER, 'Resumes a paused member') }),
  electionTimeout: record({
    at,
    electionTimeout: needed(list(MEMBER, { most: MAX_MEMBERS }), 'Members whose election timeouts are triggered'),
  }),
  cut: record({
    at,
    cut: needed(LINKS, 'Links that drop all messages: "1-3", "1>3" one way, "1,2-3,4,5" between groups'),
    cause: perhaps(pattern<CutCause>('cause', /^(hand|isolate:[1-9]|wall:[0-9]{1,9})$/), 'Default: hand'),
    wall: perhaps(
      list(fraction(-10, 10), { least: 4, most: 4 }),
      'Line that draws the partition: x, y, x, y as fractions of the stage',
    ),
  }),
  heal: record({
    at,
    heal: needed(LINKS, 'Links to restore: "all", or as for cut'),
    cause: perhaps(
      pattern<CutCause | 'all'>('cause', /^(all|hand|isolate:[1-9]|wall:[0-9]{1,9})$/),
      'The cause to remove; default: all',
    ),
  }),
  slow: record({
    at,
    slow: needed(LINKS, 'Links whose latency changes'),
    latency: perhaps(duration(1), 'One way, in seconds; default: the scenario’s latency'),
  }),
  put: record({ at, put: needed(shortly('put'), 'Key and value'), ...callFields }),
  get: record({ at, get: needed(shortly('get'), 'A key'), ...callFields }),
  del: record({ at, del: needed(shortly('del'), 'A key'), ...callFields }),
  watch: record({ at, watch: needed(shortly('watch'), 'A key'), ...callFields }),
  ask: record({ at, ask: needed(REQUEST, 'Any other request'), ...callFields }),
  cancel: record({ at, cancel: needed(CALL, 'Number of the call to cancel') }),
};
const ACTION_KEYS = Object.keys(ACTS) as ActionKey[]; // its own names

export const SAID: Shape<Said> = {
  check(json, spot) {
    if (!isObject(json)) return flawAt(spot, { code: 'kind', expected: 'object' });
    const [word, another] = ACTION_KEYS.filter((each) => json[each] !== undefined);
    for (const name of word === undefined ? Object.keys(json) : []) {
      const problem = unknownField(name, ACTION_KEYS);
      if (problem.suggestion !== undefined) return flawAt(inside(spot, name), problem);
    }
    if (word === undefined || another !== undefined) return flawAt(spot, { code: 'act', words: ACTION_KEYS });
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

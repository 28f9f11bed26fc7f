/** What was done, in short words: `{"at": 4.2, "stop": 2}`. */
import type { Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import { type CutCause, MAX_MEMBERS, type SimTime } from '../../sim/index.ts';
import { list, needed, perhaps, record, usually } from '../shape/groups.ts';
import { flawAt, inside, isObject, type Json, type Shape, unknownField } from '../shape/shape.ts';
import { flag, fraction, integer, pattern } from '../shape/values.ts';
import { type ShortWord, shortly } from './asked.ts';
import { LINKS, type Links } from './links.ts';
import { REQUEST } from './requests.ts';
import { BYTES, CALL, CLIENT, duration, MEMBER, MOMENT, TEXT } from './units.ts';

/** An act as it is said: exactly one word of {@link ACTS}, and what belongs to it. Without the rest it is as usual. */
export interface Said extends CallSaid, Partial<Readonly<Record<ShortWord | 'ask', ApiRequest | undefined>>> {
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
  /** Of the links that are slow from then on. */
  readonly latency?: SimTime | undefined;
  readonly cancel?: number | undefined;
}

/** How something is asked. */
interface CallSaid {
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

type Word = Exclude<keyof Said, keyof CallSaid | 'at' | 'cause' | 'wall' | 'latency'>;

const at = needed(MOMENT, 'When, in seconds since the start');
const calling = {
  client: perhaps(CLIENT, 'Who asks; left out: client 1'),
  to: perhaps(oneOrMore(integer(0, MAX_MEMBERS)), 'The member that is asked, or several in turn; left out: n1; 0: nobody is there'),
  call: perhaps(CALL, 'Its number in the run; left out: one more than that of the call before'),
  timeout: perhaps(orNever(duration(0)), 'Seconds until the client gives up; left out: 5, and never for a stream'),
  requireLeader: perhaps(flag, 'Whether a member without a leader ends the stream; left out: that of a watch'),
  token: perhaps(BYTES, 'Of the user who asks'),
  login: perhaps(record({ name: needed(BYTES), password: usually(BYTES, '') }), 'The user, to log in again'),
  once: perhaps(flag, 'Whether each endpoint is asked once at most'),
  text: perhaps(TEXT, 'What the timeline calls it; left out: the command'),
};

/** By the word that says what is done. */
const ACTS: { readonly [Name in Word]: Shape<Said> } = {
  stop: record({ at, stop: needed(MEMBER, 'Ends this member’s process: its memory is lost, what is on its disk stays') }),
  start: record({ at, start: needed(MEMBER, 'Starts this member from its disk') }),
  pause: record({ at, pause: needed(MEMBER, 'Stops this member’s process as SIGSTOP does') }),
  resume: record({ at, resume: needed(MEMBER, 'Lets a paused process go on') }),
  electionTimeout: record({
    at,
    electionTimeout: needed(list(MEMBER, { most: MAX_MEMBERS }), 'Members whose election timers run out in this moment'),
  }),
  cut: record({
    at,
    cut: needed(LINKS, 'Links that lose everything: "1-3", "1>3" one way, "1,2-3,4,5" between groups'),
    cause: perhaps(pattern<CutCause>('cause', /^(hand|isolate:[1-9]|wall:[0-9]{1,9})$/), 'Left out: hand'),
    wall: perhaps(list(fraction(-10, 10), { least: 4, most: 4 }), 'Where a wall is drawn: x, y, x, y as parts of the stage'),
  }),
  heal: record({
    at,
    heal: needed(LINKS, 'Links that carry again: "all", or as for cut'),
    cause: perhaps(
      pattern<CutCause | 'all'>('cause', /^(all|hand|isolate:[1-9]|wall:[0-9]{1,9})$/),
      'The one cause that is taken away; left out: all',
    ),
  }),
  slow: record({
    at,
    slow: needed(LINKS, 'Links whose latency is another from then on'),
    latency: perhaps(duration(1), 'One way, in seconds; left out: as the scenario has it'),
  }),
  put: record({ at, put: needed(shortly('put'), 'Key and value'), ...calling }),
  get: record({ at, get: needed(shortly('get'), 'A key'), ...calling }),
  del: record({ at, del: needed(shortly('del'), 'A key'), ...calling }),
  watch: record({ at, watch: needed(shortly('watch'), 'A key'), ...calling }),
  ask: record({ at, ask: needed(REQUEST, 'Any other request'), ...calling }),
  cancel: record({ at, cancel: needed(CALL, 'Number of a call that its client no longer waits for') }),
};
const WORDS = Object.keys(ACTS) as Word[]; // its own names

/** The act of one line. */
export const SAID: Shape<Said> = {
  check(json, spot) {
    if (!isObject(json)) return flawAt(spot, { code: 'kind', expected: 'object' });
    const [word, another] = WORDS.filter((each) => json[each] !== undefined);
    for (const name of word === undefined ? Object.keys(json) : []) {
      const problem = unknownField(name, WORDS);
      if (problem.suggestion !== undefined) return flawAt(inside(spot, name), problem);
    }
    if (word === undefined || another !== undefined) return flawAt(spot, { code: 'act', words: WORDS });
    return ACTS[word].check(json, spot);
  },
  read: (json) => ACTS[wordOf(json as Partial<Record<Word, Json>>)].read(json), // as checked
  write: (said) => ACTS[wordOf(said)].write(said),
  schema: { type: 'object', oneOf: WORDS.map((word) => ACTS[word].schema) },
};

/** Of an act that has one. */
function wordOf(said: Partial<Readonly<Record<Word, unknown>>>): Word {
  return WORDS.find((word) => said[word] !== undefined) ?? 'cancel';
}

/** A single one stands without brackets. */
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

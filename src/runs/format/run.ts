/** Converts a whole run to and from JSON. */
import { fail, ok, type Result } from '../../base/index.ts';
import type { SimTime } from '../../sim/index.ts';
import {
  type Consoles,
  type ConsoleTab,
  FORMAT_VERSION,
  type KeptRun,
  type MomentDigest,
  type RunningCommand,
} from '../model/savedRun.ts';
import { MOST_LINES, MOST_MARKS, MOST_TABS, MOST_TITLE } from '../model/limits.ts';
import { list, needed, perhaps, record, usually } from '../shape/containers.ts';
import { type Flaw, flawAt, inside, isObject, type Json, type Spot } from '../shape/shape.ts';
import { flag, integer, text, word } from '../shape/values.ts';
import { JOURNAL } from './journal.ts';
import { CONSOLE_LINES, MOST_CALLS } from './consoleLines.ts';
import { MARKS } from './marks.ts';
import { SCENARIO } from './scenario.ts';
import { CALL, CLIENT, MEMBER, MOMENT, TEXT } from './units.ts';

/** Identifies the file type and the format version. */
const NAME = `etcdscope run ${FORMAT_VERSION}`;
const FORMAT = /^etcdscope run ([1-9][0-9]{0,8})$/;

const RUNNING = record<RunningCommand>({ line: needed(TEXT), calls: usually(list(CALL, { most: MOST_CALLS }), []) }, 'ignored');
const TAB = record<ConsoleTab>(
  {
    client: needed(CLIENT, 'Its number in the journal'),
    member: usually(MEMBER, 1, 'The member that it connects to'),
    history: usually(list(TEXT, { most: MOST_LINES }), [], 'Typed lines, the oldest first'),
    lines: usually(CONSOLE_LINES, [], 'Scrollback, oldest first'),
    running: perhaps(RUNNING, 'A command that has not ended'),
  },
  'ignored',
);
const CONSOLES = record<Consoles>(
  {
    tabs: usually(list(TAB, { most: MOST_TABS }), []),
    front: usually(integer(0, MOST_TABS - 1), 0, 'Index of the active tab'),
    isOpen: perhaps(flag, 'Whether the console panel is expanded'),
  },
  'ignored',
);
const DIGEST = record<MomentDigest>({ at: needed(MOMENT), digest: needed(TEXT) }, 'ignored');

/** As in a file, where `place` and `end` may be omitted and then follow from the journal. */
interface RunFields extends Omit<KeptRun, 'end' | 'place'> {
  readonly end?: SimTime | undefined;
  readonly place: { readonly at?: SimTime | undefined; readonly isPlaying: boolean };
}

const PLACE = record<RunFields['place']>(
  { at: perhaps(MOMENT, 'Default: the end of the run'), isPlaying: usually(flag, false) },
  'ignored',
);

const RUN = record<RunFields & { readonly format: string; readonly $schema?: string | undefined }>(
  {
    $schema: perhaps(TEXT, 'URL of this schema'),
    format: needed(word(NAME), 'File type and version'),
    title: usually(text(MOST_TITLE), ''),
    scenario: usually(SCENARIO, SCENARIO.read({}), 'The cluster; omitted fields have their defaults'),
    journal: usually(JOURNAL, [], 'Actions, in time order'),
    end: perhaps(MOMENT, 'How far it was played, in seconds; default: the last action or place'),
    place: usually(PLACE, { isPlaying: false }, 'Where the page opens'),
    consoles: usually(CONSOLES, { tabs: [], front: 0 }),
    marks: usually(MARKS, [], 'Captions and questions'),
    digests: usually(list(DIGEST, { most: MOST_MARKS + 1 }), [], 'Result digests, to detect a replay that differs'),
  },
  'ignored',
);

export const RUN_SCHEMA = RUN.schema;

export type FormatRefusal =
  | { readonly code: 'foreign' }
  | { readonly code: 'newer'; readonly version: number; readonly known: number }
  | ({ readonly code: 'content' } & Flaw);

/** @param schema URL of the JSON Schema, for editors */
export function writeRun(run: KeptRun, schema?: string): Json {
  const { end, place, ...rest } = run;
  const lastAction = lastActionTime(run);
  return RUN.write({
    $schema: schema,
    format: NAME,
    ...rest,
    end: end === Math.max(lastAction, place.at) ? undefined : end,
    place: { ...place, at: place.at === end && end === lastAction ? undefined : place.at },
  });
}

/** @returns the run, and the unknown fields that were ignored */
export function readRun(json: Json): Result<{ readonly run: KeptRun; readonly ignored: readonly Flaw[] }, FormatRefusal> {
  const format = isObject(json) && typeof json.format === 'string' ? FORMAT.exec(json.format) : null;
  if (format === null) return fail({ code: 'foreign' });
  const version = Number(format[1]);
  if (version > FORMAT_VERSION) return fail({ code: 'newer', version, known: FORMAT_VERSION });
  const spot: Spot = { trail: undefined, ignored: [] };
  const flaw = RUN.check(json, spot);
  if (flaw !== undefined) return fail({ code: 'content', ...flaw });
  const { format: _, $schema, end: givenEnd, place, ...rest } = RUN.read(json);
  const lastAction = lastActionTime(rest);
  const end = givenEnd ?? Math.max(lastAction, place.at ?? 0);
  const run: KeptRun = {
    ...rest,
    consoles: { ...rest.consoles, front: Math.min(rest.consoles.front, Math.max(0, rest.consoles.tabs.length - 1)) },
    marks: inOrder(rest.marks),
    digests: inOrder(rest.digests),
    end,
    place: { at: place.at ?? end, isPlaying: place.isPlaying },
  };
  const isEndValid = end >= lastAction && end >= run.place.at;
  return isEndValid
    ? ok({ run, ignored: spot.ignored })
    : fail({ code: 'content', ...flawAt(inside(spot, 'end'), { code: 'order' }) });
}

function lastActionTime({ journal }: Pick<KeptRun, 'journal'>): SimTime {
  return journal.at(-1)?.at ?? 0;
}

function inOrder<T extends { readonly at: SimTime }>(moments: readonly T[]): readonly T[] {
  return [...moments].sort((a, b) => a.at - b.at);
}

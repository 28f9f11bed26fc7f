/** All of a kept run as JSON. */
import { fail, ok, type Result } from '../../base/index.ts';
import type { SimTime } from '../../sim/index.ts';
import {
  type Consoles,
  type ConsoleTab,
  FORMAT_VERSION,
  type KeptRun,
  type MomentDigest,
  type RunningCommand,
} from '../kept/keptRun.ts';
import { MOST_LINES, MOST_MARKS, MOST_TABS, MOST_TITLE } from '../kept/limits.ts';
import { list, needed, perhaps, record, usually } from '../shape/groups.ts';
import { type Flaw, flawAt, inside, isObject, type Json, type Spot } from '../shape/shape.ts';
import { flag, integer, text, word } from '../shape/values.ts';
import { JOURNAL } from './journal.ts';
import { CONSOLE_LINES, MOST_CALLS } from './lines.ts';
import { MARKS } from './marks.ts';
import { SCENARIO } from './scenario.ts';
import { CALL, CLIENT, MEMBER, MOMENT, TEXT } from './units.ts';

/** Says what a file is, and by which version of the format. */
const NAME = `etcdscope run ${FORMAT_VERSION}`;
const FORMAT = /^etcdscope run ([1-9][0-9]{0,8})$/;

const RUNNING = record<RunningCommand>({ line: needed(TEXT), calls: usually(list(CALL, { most: MOST_CALLS }), []) }, 'ignored');
const TAB = record<ConsoleTab>(
  {
    client: needed(CLIENT, 'Its number in the journal'),
    member: usually(MEMBER, 1, 'The member that it asks'),
    history: usually(list(TEXT, { most: MOST_LINES }), [], 'Typed lines, the oldest first'),
    lines: usually(CONSOLE_LINES, [], 'What stood in it, the oldest first'),
    running: perhaps(RUNNING, 'A command that has not ended'),
  },
  'ignored',
);
const CONSOLES = record<Consoles>(
  {
    tabs: usually(list(TAB, { most: MOST_TABS }), []),
    front: usually(integer(0, MOST_TABS - 1), 0, 'Position of the one in front'),
    isOpen: perhaps(flag, 'Whether more than the prompt is to be seen of them'),
  },
  'ignored',
);
const DIGEST = record<MomentDigest>({ at: needed(MOMENT), digest: needed(TEXT) }, 'ignored');

/** As it is said: place and end follow from the acts where they are left out. */
interface SaidRun extends Omit<KeptRun, 'end' | 'place'> {
  readonly end?: SimTime | undefined;
  readonly place: { readonly at?: SimTime | undefined; readonly isPlaying: boolean };
}

const PLACE = record<SaidRun['place']>(
  { at: perhaps(MOMENT, 'Left out: where the run ends'), isPlaying: usually(flag, false) },
  'ignored',
);

const RUN = record<SaidRun & { readonly format: string; readonly $schema?: string | undefined }>(
  {
    $schema: perhaps(TEXT, 'Where editors find this description'),
    format: needed(word(NAME), 'What this file is'),
    title: usually(text(MOST_TITLE), ''),
    scenario: usually(SCENARIO, SCENARIO.read({}), 'The cluster; what is left out is usual'),
    journal: usually(JOURNAL, [], 'What was done, in order of time'),
    end: perhaps(MOMENT, 'How far it was played, in seconds; left out: to its last act, or its place'),
    place: usually(PLACE, { isPlaying: false }, 'Where the page opens'),
    consoles: usually(CONSOLES, { tabs: [], front: 0 }),
    marks: usually(MARKS, [], 'Captions and questions'),
    digests: usually(list(DIGEST, { most: MOST_MARKS + 1 }), [], 'What it meant when it was kept'),
  },
  'ignored',
);

export const RUN_SCHEMA = RUN.schema;

export type FormatRefusal =
  | { readonly code: 'foreign' }
  | { readonly code: 'newer'; readonly version: number; readonly known: number }
  | ({ readonly code: 'content' } & Flaw);

/** @param schema an address for editors */
export function writeRun(run: KeptRun, schema?: string): Json {
  const { end, place, ...rest } = run;
  const lastAct = lastActOf(run);
  return RUN.write({
    $schema: schema,
    format: NAME,
    ...rest,
    end: end === Math.max(lastAct, place.at) ? undefined : end,
    place: { ...place, at: place.at === end && end === lastAct ? undefined : place.at },
  });
}

/** @returns with the ways to what it did not know and left out */
export function readRun(json: Json): Result<{ readonly run: KeptRun; readonly ignored: readonly Flaw[] }, FormatRefusal> {
  const format = isObject(json) && typeof json.format === 'string' ? FORMAT.exec(json.format) : null;
  if (format === null) return fail({ code: 'foreign' });
  const version = Number(format[1]);
  if (version > FORMAT_VERSION) return fail({ code: 'newer', version, known: FORMAT_VERSION });
  const spot: Spot = { trail: undefined, ignored: [] };
  const flaw = RUN.check(json, spot);
  if (flaw !== undefined) return fail({ code: 'content', ...flaw });
  const { format: _, $schema, end: saidEnd, place, ...rest } = RUN.read(json);
  const lastAct = lastActOf(rest);
  const end = saidEnd ?? Math.max(lastAct, place.at ?? 0);
  const run: KeptRun = {
    ...rest,
    consoles: { ...rest.consoles, front: Math.min(rest.consoles.front, Math.max(0, rest.consoles.tabs.length - 1)) },
    marks: inOrder(rest.marks),
    digests: inOrder(rest.digests),
    end,
    place: { at: place.at ?? end, isPlaying: place.isPlaying },
  };
  const isOver = end >= lastAct && end >= run.place.at;
  return isOver ? ok({ run, ignored: spot.ignored }) : fail({ code: 'content', ...flawAt(inside(spot, 'end'), { code: 'order' }) });
}

function lastActOf({ journal }: Pick<KeptRun, 'journal'>): SimTime {
  return journal.at(-1)?.at ?? 0;
}

function inOrder<T extends { readonly at: SimTime }>(moments: readonly T[]): readonly T[] {
  return [...moments].sort((a, b) => a.at - b.at);
}

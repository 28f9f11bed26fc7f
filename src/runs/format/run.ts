/** Converts a whole run to and from JSON. */
import { fail, ok, type Result } from '../../base/index.ts';
import type { SimTime } from '../../sim/index.ts';
import { MAX_CONSOLE_LINES, MAX_MARKS, MAX_TABS, MAX_TITLE_LENGTH } from '../model/limits.ts';
import {
  type FormatVersion,
  LATEST_FORMAT_VERSION,
  type MomentDigest,
  type NamedClient,
  type SavedConsoles,
  type SavedConsoleTab,
  type SavedRun,
  type SavedRunningCommand,
} from '../model/savedRun.ts';
import { CALL, CLIENT, MEMBER, MOMENT, TEXT } from '../notation/sharedShapes.ts';
import { fieldsIf, list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, integer, text, word } from '../validation/scalars.ts';
import {
  type CheckContext,
  childContextOf,
  errorAt,
  isObject,
  type Json,
  type JsonObject,
  type Shape,
  type ShapeError,
} from '../validation/shape.ts';
import { LOCALIZED_TEXT, marksShape, marksVersionOf } from './annotations.ts';
import { type ChallengeFields, challengeShape, challengeVersionOf } from './challenge.ts';
import { CONSOLE_LINES, MAX_CALLS } from './consoleLines.ts';
import { commonPrefixLength, journalShape, journalVersionOf, newestVersion } from './journal.ts';
import { scenarioShape, scenarioVersionOf } from './scenario.ts';

/** Identifies the file type and the format version. */
const formatName = (version: FormatVersion) => `etcdscope run ${version}`;
const FORMAT = /^etcdscope run ([1-9][0-9]{0,8})$/;

const RUNNING = record<SavedRunningCommand>(
  { line: required(TEXT), calls: withDefault(list(CALL, { most: MAX_CALLS }), []) },
  'ignored',
);
const TAB = record<SavedConsoleTab>(
  {
    client: required(CLIENT, 'Its number in the journal'),
    member: withDefault(MEMBER, 1, 'The member that it connects to'),
    history: withDefault(list(TEXT, { most: MAX_CONSOLE_LINES }), [], 'Typed lines, the oldest first'),
    lines: withDefault(CONSOLE_LINES, [], 'Scrollback, oldest first'),
    running: optional(RUNNING, 'A command that has not ended'),
  },
  'ignored',
);
const CONSOLES = record<SavedConsoles>(
  {
    tabs: withDefault(list(TAB, { most: MAX_TABS }), []),
    front: withDefault(integer(0, MAX_TABS - 1), 0, 'Index of the active tab'),
    isOpen: optional(flag, 'Whether the console panel is expanded'),
  },
  'ignored',
);
const NAMED_CLIENT = record<NamedClient>(
  { client: required(CLIENT, 'Its number in the journal'), name: required(LOCALIZED_TEXT) },
  'ignored',
);
const DIGEST = record<MomentDigest>({ at: required(MOMENT), digest: required(TEXT) }, 'ignored');

/** As in a file, where `place` and `end` may be omitted and then follow from the journal. */
interface RunFields extends Omit<SavedRun, 'end' | 'place' | 'challenge'> {
  readonly end?: SimTime | undefined;
  readonly place: { readonly at?: SimTime | undefined; readonly isPlaying: boolean };
}

const PLACE = record<RunFields['place']>(
  { at: optional(MOMENT, 'Default: the end of the run'), isPlaying: withDefault(flag, false) },
  'ignored',
);

interface RunFile extends RunFields {
  readonly format: string;
  readonly $schema?: string | undefined;
  readonly challenge?: ChallengeFields | undefined;
}

function runShape(version: FormatVersion): Shape<RunFile> {
  const scenario = scenarioShape(version);
  return record<RunFile>(
    {
      $schema: optional(TEXT, 'URL of this schema'),
      format: required(word(formatName(version)), 'File type and version'),
      title: withDefault(text(MAX_TITLE_LENGTH), ''),
      scenario: withDefault(scenario, scenario.read({}), 'The cluster; omitted fields have their defaults'),
      journal: withDefault(journalShape(version), [], 'Actions, in time order'),
      end: optional(MOMENT, 'How far it was played, in seconds; default: the last action or place'),
      place: withDefault(PLACE, { isPlaying: false }, 'Where the page opens'),
      consoles: withDefault(CONSOLES, { tabs: [], front: 0 }),
      marks: withDefault(marksShape(version), [], 'Captions and questions'),
      digests: withDefault(list(DIGEST, { most: MAX_MARKS + 1 }), [], 'Result digests, to detect a replay that differs'),
      ...fieldsIf(version >= 2, { challenge: optional(challengeShape(version), 'A task with a goal') }),
      ...fieldsIf(version >= 3, {
        clients: optional(list(NAMED_CLIENT, { most: MAX_TABS }), 'The names with which clients are drawn'),
      }),
    },
    'ignored',
  );
}

const RUN_SHAPES: Readonly<Record<FormatVersion, Shape<RunFile>>> = {
  1: runShape(1),
  2: runShape(2),
  3: runShape(3),
  4: runShape(4),
  5: runShape(5),
};

export function runShapeSchema(version: FormatVersion): JsonObject {
  return RUN_SHAPES[version].schema;
}

export type FormatError =
  | { readonly code: 'foreign' }
  | { readonly code: 'newer'; readonly version: number; readonly known: number }
  | ({ readonly code: 'content' } & ShapeError);

/** The oldest version that can express the run. */
export function formatVersionOf(
  run: Pick<SavedRun, 'scenario' | 'journal' | 'end' | 'marks' | 'challenge' | 'clients'>,
): FormatVersion {
  const challenge = writtenChallenge(run);
  const versions: readonly FormatVersion[] = [
    scenarioVersionOf(run.scenario),
    journalVersionOf(run.journal),
    marksVersionOf(run.marks),
    challenge === undefined ? 1 : challengeVersionOf(challenge),
    (run.clients ?? []).length > 0 ? 3 : 1,
  ];
  return newestVersion(versions);
}

/** A file takes a challenge's start from its journal, so a run that ends or branches before the start is written without it. */
function writtenChallenge({
  challenge,
  journal,
  end,
}: Pick<SavedRun, 'journal' | 'end' | 'challenge'>): ChallengeFields | undefined {
  if (challenge === undefined) return undefined;
  const { at, setup } = challenge;
  const hasStart = end >= at && commonPrefixLength(setup, journal) === setup.length && (journal[setup.length]?.at ?? at) >= at;
  return hasStart ? challenge : undefined;
}

/**
 * Writes the oldest version that can express the run.
 * @param schemaUrl gives the URL of a JSON Schema in `public/`, for editors
 */
export function writeRun(run: SavedRun, schemaUrl?: (fileName: string) => string): Json {
  const version = formatVersionOf(run);
  const { end, place, ...rest } = run;
  const lastAction = lastActionTime(run);
  return RUN_SHAPES[version].write({
    $schema: schemaUrl?.(`run-${version}.schema.json`),
    format: formatName(version),
    ...rest,
    challenge: writtenChallenge(run),
    end: end === Math.max(lastAction, place.at) ? undefined : end,
    place: { ...place, at: place.at === end && end === lastAction ? undefined : place.at },
  });
}

/** @returns the run, and the unknown fields that were ignored */
export function readRun(json: Json): Result<{ readonly run: SavedRun; readonly ignored: readonly ShapeError[] }, FormatError> {
  const format = isObject(json) && typeof json.format === 'string' ? FORMAT.exec(json.format) : null;
  if (format === null) return fail({ code: 'foreign' });
  const version = Number(format[1]);
  if (version > LATEST_FORMAT_VERSION) return fail({ code: 'newer', version, known: LATEST_FORMAT_VERSION });
  const shape = RUN_SHAPES[version as FormatVersion]; // from 1 to the latest
  const context: CheckContext = { trail: undefined, ignored: [] };
  const problem = shape.check(json, context);
  if (problem !== undefined) return fail({ code: 'content', ...problem });
  const { format: _, $schema, end: givenEnd, place, challenge, ...rest } = shape.read(json);
  const lastAction = lastActionTime(rest);
  const end = givenEnd ?? Math.max(lastAction, place.at ?? 0, challenge?.at ?? 0);
  const run: SavedRun = {
    ...rest,
    consoles: { ...rest.consoles, front: Math.min(rest.consoles.front, Math.max(0, rest.consoles.tabs.length - 1)) },
    marks: sortByTime(rest.marks),
    digests: sortByTime(rest.digests),
    end,
    place: { at: place.at ?? end, isPlaying: place.isPlaying },
    ...(challenge && { challenge: { ...challenge, setup: rest.journal.filter(({ at }) => at < challenge.at) } }),
  };
  const isEndValid = end >= lastAction && end >= run.place.at && end >= (challenge?.at ?? 0);
  return isEndValid
    ? ok({ run, ignored: context.ignored })
    : fail({ code: 'content', ...errorAt(childContextOf(context, 'end'), { code: 'order' }) });
}

function lastActionTime({ journal }: Pick<SavedRun, 'journal'>): SimTime {
  return journal.at(-1)?.at ?? 0;
}

function sortByTime<T extends { readonly at: SimTime }>(moments: readonly T[]): readonly T[] {
  return [...moments].sort((a, b) => a.at - b.at);
}

/**
 * Writes a run as a lesson. It plays the lesson with several timings, and takes the most readable one that has the run's outcome.
 */
import { assert, escapeAsterisks, fail, ok, type Result } from '../base/index.ts';
import type { Language } from '../i18n/index.ts';
import { environmentOf } from '../lessons/index.ts';
import { type Mark, type MarkText, type Question, replaceHiddenPasswords, type SavedRun, stopsOf } from '../runs/index.ts';
import { SECOND, type SimTime } from '../sim/index.ts';
import { playScene } from './compile.ts';
import { LessonError } from './lessonError.ts';
import { readSource } from './readLessonFile.ts';
import { convertCommands } from './starts/commandLines.ts';
import { convertFaults } from './starts/faultLines.ts';
import { type ObservedRun, observeRun } from './starts/observeRun.ts';
import type { LineEvent, LineSource, RecordedEvent, StopEvent } from './starts/runEvent.ts';
import { headerLines, START_TEXTS, type StartTexts } from './starts/texts.ts';
import { type LessonTiming, timingsOf } from './starts/timings.ts';
import { type WrittenLine, writeScenario, writeSteps } from './starts/writeSteps.ts';

export interface RunLesson {
  readonly text: string;
  /** The omissions, and any difference in outcome. The text has them as comments. */
  readonly remarks: readonly string[];
}

interface Conversion {
  readonly run: SavedRun;
  readonly id: string;
  readonly texts: StartTexts;
  readonly events: readonly RecordedEvent[];
  readonly leftOut: readonly string[];
}

interface PlayedTiming {
  readonly timing: LessonTiming;
  readonly leaders: readonly number[];
  /** How many of the outcomes, from the first, equal the run's. */
  readonly matches: number;
}

/** Each command has its own client, and a trace row has one byte for it. */
const MAX_ACTIONS = 200;
const MAX_LISTED_OMISSIONS = 12;
const MAX_ADDED_CAPTIONS = 12;
/** The virtual time of all timings that are tried after the first. */
const SEARCH_BUDGET = 900 * SECOND;
/** Long enough for a request to time out. */
const SETTLE_TIME = 6 * SECOND;

export async function writeRunAsLesson(original: SavedRun, id: string, language: Language): Promise<RunLesson> {
  const run = { ...replaceHiddenPasswords(original).run, marks: original.marks.map(asLessonMark) };
  const texts = START_TEXTS[language];
  const notes = notesOf(run);
  const moments = [...run.journal.map(({ at }) => at - 1), ...notes.map(({ at }) => at), endOf(run, notes)];
  const observed = observeRun(
    run,
    moments.toSorted((a, b) => a - b),
  );
  const refused = new Set<LineSource>();
  for (;;) {
    const conversion = { run, id, texts, ...eventsOf(run, observed, refused, texts) };
    const best = await findTiming(conversion, observed);
    if (best.ok) {
      const remarks = remarksOn(conversion, best.value).map((remark) => remark.replace(/\s+/g, ' '));
      const comments = remarks.map((remark) => ({ text: `# ${remark}` }));
      return { text: textOf([...comments, ...writeLesson(conversion, best.value.timing, best.value.leaders)]), remarks };
    }
    assert(!refused.has(best.error), 'a refused line is not written again');
    refused.add(best.error);
  }
}

/** Notes are plain text, but the stops of a lesson, which have `draw`, mean their markup. */
function asLessonMark(mark: Mark): Mark {
  if (mark.draw !== undefined) return mark;
  const escaped = (text: MarkText) =>
    typeof text === 'string' ? escapeAsterisks(text) : { en: escapeAsterisks(text.en), zh: escapeAsterisks(text.zh) };
  const text = escaped(mark.text);
  if (mark.type === 'caption') return { ...mark, text };
  return { ...mark, text, answers: mark.answers.map((each) => ({ ...each, text: escaped(each.text), why: escaped(each.why) })) };
}

/** In a lesson, a reveal belongs to the latest question. Without its own, a question is explained at the next stop. */
function notesOf({ marks }: SavedRun): readonly StopEvent[] {
  let question: Question | undefined;
  return stopsOf(marks).flatMap((stop: StopEvent['stop']): readonly StopEvent[] => {
    if ('answers' in stop) question = stop;
    return 'type' in stop || question?.reveal === stop ? [{ type: 'stop', at: stop.at, stop }] : [];
  });
}

function eventsOf(
  run: SavedRun,
  observed: ObservedRun,
  refused: ReadonlySet<LineSource>,
  texts: StartTexts,
): Pick<Conversion, 'events' | 'leftOut'> {
  const notes = notesOf(run);
  const end = endOf(run, notes);
  const converted = [convertFaults(run.journal, refused, texts), convertCommands(run, observed, refused, texts)];
  const allActions = converted.flatMap(({ events }) => events).sort((a, b) => a.at - b.at);
  const actions = allActions.slice(0, MAX_ACTIONS).filter(({ at }) => at <= end);
  const stops = [...notes, ...addedCaptions(notes, actions, end, texts)];
  const interrupts = actions.flatMap((event) => (event.type === 'command' && event.interrupt) || []);
  return {
    events: [...actions, ...interrupts, ...stops, { type: 'time', at: end } as const].sort((a, b) => a.at - b.at),
    leftOut: [
      ...(allActions.length > MAX_ACTIONS ? [texts.laterActions(MAX_ACTIONS)] : []),
      ...(run.challenge ? [texts.challenge] : []),
      ...converted.flatMap(({ leftOut }) => leftOut),
      ...notes.flatMap(({ stop: { show } }, i) =>
        (show?.line ?? show?.entry ?? show?.call ?? show?.message) ? [texts.selection(i + 1)] : [],
      ),
    ],
  };
}

/** A lesson ends at its last note, unless an action or the answer to a question is still to come. */
function endOf({ journal, end }: SavedRun, notes: readonly StopEvent[]): SimTime {
  const lastActionAt = journal.at(-1)?.at ?? 0;
  const last = notes.at(-1);
  if (last === undefined || last.at < lastActionAt) return lastActionAt + SETTLE_TIME;
  return 'answers' in last.stop ? Math.max(last.at, end - 1) : last.at;
}

/** Captions for the author to rewrite: one after each action that follows the last note. */
function addedCaptions(
  notes: readonly StopEvent[],
  actions: readonly LineEvent[],
  end: SimTime,
  texts: StartTexts,
): readonly StopEvent[] {
  const caption = (at: SimTime, text: string): StopEvent => ({ type: 'stop', at, stop: { type: 'caption', at, text } });
  const captions = actions.flatMap(({ at, line }, i) => {
    const until = (actions[i + 1]?.at ?? end + 1) - 1;
    const needsCaption = at > (notes.at(-1)?.at ?? -1) && until - at > SECOND / 4;
    return needsCaption ? [caption(until, texts.captionAfter(line.replace(/`| *<<.*/gs, '').slice(0, 80)))] : [];
  });
  const first = notes.length === 0 ? [caption(Math.max(0, (actions[0]?.at ?? end) - 1), texts.firstCaption)] : [];
  return [...first, ...captions.slice(-MAX_ADDED_CAPTIONS)];
}

/** Fails with the source of a line that plays with no timing, not even the exact one. */
async function findTiming(conversion: Conversion, observed: ObservedRun): Promise<Result<PlayedTiming, LineSource>> {
  const { run, events } = conversion;
  const moments = events.flatMap(({ type, at }) => (type === 'stop' ? [at] : []));
  let expected: readonly string[] | undefined;
  let best: PlayedTiming | undefined;
  let failure: { readonly error: LessonError; readonly source: LineSource | undefined } | undefined;
  let budget = SEARCH_BUDGET;
  const timings = timingsOf(events, run.scenario, observed);
  for (const [i, timing] of timings.entries()) {
    if (i > 0) budget -= timing.waits.reduce((sum, wait) => sum + wait, 0);
    if (budget < 0 && (best !== undefined || timing !== timings.at(-1))) continue;
    const lines = writeLesson(conversion, timing, []);
    try {
      const { leaders, outcomes } = await play(textOf(lines));
      expected ??= observeRun(run, [...moments, endOf(run, notesOf(run))]).outcomes;
      const matches = outcomes.findIndex((outcome, stop) => outcome !== expected?.[stop]);
      if (matches < 0) return ok({ timing, leaders, matches: outcomes.length });
      if (matches > (best?.matches ?? -1)) best = { timing, leaders, matches };
    } catch (error) {
      if (!(error instanceof LessonError)) throw error;
      failure = { error, source: lines[error.line - 1]?.source ?? failure?.source };
    }
  }
  if (best !== undefined) return ok(best);
  if (failure?.source === undefined) throw failure?.error;
  return fail(failure.source);
}

function writeLesson(
  { run, id, events, texts }: Conversion,
  timing: LessonTiming,
  leaders: readonly number[],
): readonly WrittenLine[] {
  const head = [...headerLines(id, run.title || texts.title, texts), ...writeScenario(run, events, timing, texts)];
  return [...head.map((text) => ({ text })), ...writeSteps(run, events, timing, leaders)];
}

function textOf(lines: readonly WrittenLine[]): string {
  const text = lines.map((line) => line.text).join('\n');
  return `${text.trimEnd()}\n`;
}

async function play(text: string): Promise<Pick<PlayedTiming, 'leaders'> & Pick<ObservedRun, 'outcomes'>> {
  const [scene] = readSource(text, '').scenes;
  assert(scene !== undefined, 'a lesson has a scene');
  const leaders: number[] = [];
  const { player, marks } = await playScene(scene, [], {
    onStop: (stopped) => void leaders.push(Number(environmentOf(stopped.currentMoment()).call('leader', []))),
  });
  const { outcomes } = observeRun(player.run.kernel, [...stopsOf(marks).map(({ at }) => at), player.at]);
  await player.drainCommands();
  return { leaders, outcomes };
}

function remarksOn({ leftOut, texts }: Conversion, { matches, leaders }: PlayedTiming): readonly string[] {
  const omissions = [...new Set(leftOut)];
  return [
    ...(matches < leaders.length ? [texts.differsAt(matches + 1)] : []),
    ...(matches === leaders.length ? [texts.differsAtEnd] : []),
    ...omissions.slice(0, MAX_LISTED_OMISSIONS).map(texts.leftOut),
    ...(omissions.length > MAX_LISTED_OMISSIONS ? [texts.leftOutMore(omissions.length - MAX_LISTED_OMISSIONS)] : []),
  ];
}

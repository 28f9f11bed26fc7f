/** Writes a run as a lesson. It plays the lesson with several timings, and takes the most readable one that has the run's outcome. */
import { assert } from '../base/index.ts';
import type { Language } from '../i18n/index.ts';
import { environmentOf } from '../lessons/index.ts';
import { type SavedRun, stopsOf } from '../runs/index.ts';
import { SECOND, type SimTime } from '../sim/index.ts';
import { playScene } from './compile.ts';
import { LessonError } from './lessonError.ts';
import { readSource } from './readLessonFile.ts';
import { convertCommands } from './starts/commandLines.ts';
import { convertFaults } from './starts/faultLines.ts';
import { type ObservedRun, observeRun } from './starts/observeRun.ts';
import type { LineEvent, RecordedEvent, StopEvent } from './starts/runEvent.ts';
import { headerLines, START_TEXTS, type StartTexts } from './starts/texts.ts';
import { type LessonTiming, timingsOf } from './starts/timings.ts';
import { textsOf, type WrittenLine, writeScenario, writeSteps } from './starts/writeSteps.ts';

export interface RunLesson {
  readonly text: string;
  /** The omissions, and any difference in outcome. The text has them as comments. */
  readonly remarks: readonly string[];
}

interface Conversion {
  readonly run: SavedRun;
  readonly id: string;
  readonly texts: StartTexts;
  readonly observed: ObservedRun;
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

export async function writeRunAsLesson(run: SavedRun, id: string, language: Language): Promise<RunLesson> {
  const texts = START_TEXTS[language];
  const notes = stopsOf(run.marks).map((stop): StopEvent => ({ type: 'stop', at: stop.at, stop }));
  const end = endOf(run, notes);
  const actionTimes = run.journal.map(({ at }) => at - 1);
  const activity = observeRun(
    run,
    [...actionTimes, ...notes.map(({ at }) => at), end].sort((a, b) => a - b),
  );
  const converted = [convertFaults(run.journal, texts), convertCommands(run, activity, texts)];
  const allActions = converted.flatMap(({ events }) => events).sort((a, b) => a.at - b.at);
  const actions = allActions.slice(0, MAX_ACTIONS).filter(({ at }) => at <= end);
  const stops = [...notes, ...addedCaptions(notes, actions, end, texts)];
  const interrupts = actions.flatMap((event) => (event.type === 'command' && event.interrupt) || []);
  return convert({
    run,
    id,
    texts,
    observed: { ...activity, outcomes: observeRun(run, [...stops.map(({ at }) => at), end]).outcomes },
    events: [...actions, ...interrupts, ...stops, { type: 'time', at: end } as const].sort((a, b) => a.at - b.at),
    leftOut: [
      ...(allActions.length > MAX_ACTIONS ? [texts.laterActions(MAX_ACTIONS)] : []),
      ...(run.challenge ? [texts.challenge] : []),
      ...converted.flatMap(({ leftOut }) => leftOut),
      ...notes.flatMap(({ stop: { show } }, i) =>
        (show?.line ?? show?.entry ?? show?.call ?? show?.message) ? [texts.selection(i + 1)] : [],
      ),
    ],
  });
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

async function convert(conversion: Conversion): Promise<RunLesson> {
  const { run, events, observed, leftOut, texts } = conversion;
  let best: PlayedTiming | undefined;
  let unrunnable: LineEvent | undefined;
  let budget = SEARCH_BUDGET;
  for (const [i, timing] of timingsOf(events, run.scenario, observed).entries()) {
    if (i > 0) budget -= timing.waits.reduce((sum, wait) => sum + wait, 0);
    if (budget < 0 || best?.matches === observed.outcomes.length) break;
    const lines = writeLesson(conversion, timing, []);
    try {
      const played = await play(textOf(lines), observed);
      if (played.matches > (best?.matches ?? -1)) best = { ...played, timing };
    } catch (error) {
      unrunnable = error instanceof LessonError ? lines[error.line - 1]?.event : undefined;
      if (unrunnable === undefined) throw error;
    }
  }
  if (best !== undefined) {
    const remarks = remarksOn(conversion, best).map((remark) => remark.replace(/\s+/g, ' '));
    const comments = remarks.map((remark) => ({ text: `# ${remark}` }));
    return { text: textOf([...comments, ...writeLesson(conversion, best.timing, best.leaders)]), remarks };
  }
  assert(unrunnable !== undefined, 'the first timing has been played');
  return convert({
    ...conversion,
    events: events.filter((event) => event !== unrunnable),
    leftOut: [texts.noLine(unrunnable.line), ...leftOut],
  });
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

async function play(text: string, original: ObservedRun): Promise<Omit<PlayedTiming, 'timing'>> {
  const [scene] = readSource(text, '').scenes;
  assert(scene !== undefined, 'a lesson has a scene');
  const leaders: number[] = [];
  const { player, marks } = await playScene(scene, [], {
    onStop: (stopped) => void leaders.push(Number(environmentOf(stopped.currentMoment()).call('leader', []))),
  });
  const { outcomes } = observeRun(player.run.kernel, [...stopsOf(marks).map(({ at }) => at), player.at]);
  await player.drainCommands();
  const differing = outcomes.findIndex((outcome, i) => outcome !== original.outcomes[i]);
  return { leaders, matches: differing < 0 ? outcomes.length : differing };
}

function remarksOn({ run, leftOut, texts }: Conversion, { matches, leaders }: PlayedTiming): readonly string[] {
  const omissions = [...new Set(leftOut)];
  // Notes are plain text, but the stops of a lesson, which have `draw`, mean their markup.
  const emphasis = stopsOf(run.marks).flatMap((stop, i) =>
    stop.draw === undefined && textsOf(stop).some((text) => /\*[^*]+\*/.test(text)) ? [texts.emphasis(i + 1)] : [],
  );
  return [
    ...(matches < leaders.length ? [texts.differsAt(matches + 1)] : []),
    ...(matches === leaders.length ? [texts.differsAtEnd] : []),
    ...omissions.slice(0, MAX_LISTED_OMISSIONS).map(texts.leftOut),
    ...(omissions.length > MAX_LISTED_OMISSIONS ? [texts.leftOutMore(omissions.length - MAX_LISTED_OMISSIONS)] : []),
    ...emphasis,
  ];
}

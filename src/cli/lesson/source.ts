/** A lesson as its author writes it (docs/lessons.md): what it says is looked through here, before anything is played. */
import { ENGLISH, sayRunRefusal } from '../../i18n/index.ts';
import { type Both, type Expression, FACTS, parseCondition, unknownWords } from '../../lessons/index.ts';
import { type JsonObject, type KeptRun, keysOf, pathOf, readRun } from '../../runs/index.ts';
import { MILLISECOND, SECOND, type SimTime } from '../../sim/index.ts';
import { type Place, readPlace } from './place.ts';

export interface Source {
  readonly place: Place;
  readonly title: Both;
  /** 0 = nobody said. */
  readonly minutes: number;
  readonly look: Both | undefined;
  readonly scenes: readonly SceneSource[];
  readonly challenge: TaskSource | undefined;
}

export interface SceneSource {
  /** As in a run's file. */
  readonly scenario: JsonObject;
  readonly steps: readonly Step[];
}

/** Somebody begins there and does something: a challenge, or a scene of the menu. */
export interface TaskSource {
  readonly place: Place;
  /** What to do. */
  readonly text: Both;
  /** Said when it is done. */
  readonly why: Both | undefined;
  readonly opening: SceneSource;
  readonly goal: Condition | undefined;
  /** What reaches the goal, and what looks as if it did. */
  readonly solution: readonly Step[];
  readonly temptation: readonly Step[];
  /** What is said of tries that miss the goal. */
  readonly missed: readonly { readonly when: Condition; readonly text: Both }[];
}

export interface Condition {
  readonly place: Place;
  readonly text: string;
  readonly expression: Expression;
}

export type Step = { readonly place: Place } & (
  | { readonly type: 'until'; readonly condition: Condition; readonly within: SimTime }
  | { readonly type: 'do'; readonly lines: readonly Place[] }
  | { readonly type: 'expect'; readonly conditions: readonly Condition[] }
  /** As in a run's file, without its moment. */
  | { readonly type: 'mark'; readonly said: JsonObject }
);

/** Words that only the author's commands have. */
export const COMMAND_FACTS = ['ok', 'failed', 'waits', 'took', 'prints', 'error'] as const;

const USUAL_PATIENCE = 10 * SECOND;
/** Every link takes 10 ms, and the log begins empty: whoever writes can count. */
const USUAL_SCENARIO: JsonObject = { members: 3, jitter: 0, boot: 'lean' };

export function readSource(text: string, file: string): Source {
  const place = readPlace(text, file);
  const { title, minutes, look, scenario, steps, challenge } = place.fields(
    'title',
    'minutes',
    'look',
    'scenario',
    'steps',
    'challenge',
  );
  const own = { ...USUAL_SCENARIO, ...(scenario === undefined ? {} : readScenario(scenario, USUAL_SCENARIO)) };
  return {
    place,
    title: title === undefined ? place.refuse('has no title') : readBoth(title),
    minutes: minutes === undefined ? 0 : readMinutes(minutes),
    look: look && readBoth(look),
    scenes: steps === undefined ? place.refuse('has no steps') : readScenes(steps, own),
    challenge: challenge && readTask(challenge, own),
  };
}

/** A scene of the menu, with its title. */
export function readMenuScene(text: string, file: string): { readonly title: Both; readonly task: TaskSource } {
  const place = readPlace(text, file);
  const { title } = place.fields('title', ...TASK_FIELDS);
  return { title: title === undefined ? place.refuse('has no title') : readBoth(title), task: readTask(place, USUAL_SCENARIO) };
}

const TASK_FIELDS = ['text', 'why', 'scenario', 'steps', 'goal', 'solution', 'temptation', 'missed'] as const;

function readTask(place: Place, usual: JsonObject): TaskSource {
  const { text, why, scenario, steps, goal, solution, temptation, missed } = place.fields('title', ...TASK_FIELDS);
  const own = { ...usual, ...(scenario === undefined ? {} : readScenario(scenario, usual)) };
  return {
    place,
    text: text === undefined ? place.refuse('has no text') : readBoth(text),
    why: why && readBoth(why),
    opening: { scenario: own, steps: steps === undefined ? [] : steps.items().map(readStep) },
    goal: goal && readCondition(goal, FACTS),
    solution: solution === undefined ? [] : solution.items().map(readStep),
    temptation: temptation === undefined ? [] : temptation.items().map(readStep),
    missed: missed === undefined ? [] : missed.items().map(readMiss),
  };
}

function readMiss(place: Place): TaskSource['missed'][number] {
  const { when, text } = place.fields('when', 'text');
  return {
    when: when === undefined ? place.refuse('has no when') : readCondition(when, FACTS),
    text: text === undefined ? place.refuse('has no text') : readBoth(text),
  };
}

function readMinutes(place: Place): number {
  const minutes = Number(place.text());
  return Number.isInteger(minutes) && minutes > 0 ? minutes : place.refuse('is no number of minutes');
}

/** A text in both languages; a single one is said in both. */
function readBoth(place: Place): Both {
  if (typeof place.value() !== 'object') return { en: place.text(), zh: place.text() };
  const { en, zh } = place.fields('en', 'zh');
  return {
    en: en === undefined ? place.refuse('has no en') : en.text(),
    zh: zh === undefined ? place.refuse('has no zh') : zh.text(),
  };
}

/** `scene:` among the steps begins another one. */
function readScenes(steps: Place, usual: JsonObject): readonly SceneSource[] {
  const scenes: { scenario: JsonObject; steps: Step[] }[] = [{ scenario: usual, steps: [] }];
  for (const step of steps.items()) {
    const isScene = Object.keys((step.value() ?? {}) as object).includes('scene'); // of what is no record there are no names
    const { scene } = isScene ? step.fields('scene') : {};
    if (scene === undefined) scenes.at(-1)?.steps.push(readStep(step));
    else scenes.push({ scenario: { ...usual, ...readScenario(scene, usual) }, steps: [] });
  }
  return scenes;
}

function readStep(place: Place): Step {
  const fields = place.fields('until', 'within', 'do', 'expect', 'say', 'ask', 'of', 'answers');
  const { until, within, expect } = fields;
  const kinds = ['until', 'do', 'expect', 'say', 'ask'].filter((name) => name in fields);
  if (kinds.length !== 1) place.refuse('a step is exactly one of until, do, expect, say, ask, scene');
  if (until !== undefined) {
    const patience = within && (readTime(within.text()) ?? within.refuse('is a time: 5s, 300ms'));
    return { place, type: 'until', condition: readCondition(until), within: patience ?? USUAL_PATIENCE };
  }
  if (fields.do !== undefined) return { place, type: 'do', lines: linesOf(fields.do) };
  if (expect !== undefined) return { place, type: 'expect', conditions: expect.oneOrMore().map((each) => readCondition(each)) };
  const said = place.value() as JsonObject; // a record, as read
  readPart(place, { marks: [{ at: 0, ...said }] }, 2);
  return { place, type: 'mark', said };
}

function linesOf(place: Place): readonly Place[] {
  return place.oneOrMore().flatMap((item) =>
    item
      .text()
      .split('\n')
      .flatMap((text, i) => (text.trim() === '' ? [] : [item.saying(text.trim(), i)])),
  );
}

export function readCondition(place: Place, known: readonly string[] = [...FACTS, ...COMMAND_FACTS]): Condition {
  const text = place.text();
  const parsed = parseCondition(text);
  if (!parsed.ok) {
    const { at, expected } = parsed.error;
    return place.refuse(`is no condition: ${expected} is expected at “${text.slice(at, at + 20)}”`);
  }
  const [stranger] = unknownWords(parsed.value, known);
  if (stranger !== undefined) place.refuse(`asks for ${stranger.name}(…), and there are ${known.join(', ')}`);
  return { place, text, expression: parsed.value };
}

/** µs; undefined: it is none. */
export function readTime(text: string): SimTime | undefined {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?(ms|s)$/.exec(text) ?? [];
  return number === undefined ? undefined : Math.round(Number(number) * (unit === 's' ? SECOND : MILLISECOND));
}

function readScenario(place: Place, usual: JsonObject): JsonObject {
  const own = (place.value() ?? {}) as JsonObject; // what is none is refused with its line
  readPart(place, { scenario: typeof own === 'object' ? { ...usual, ...own } : own }, 1);
  return own;
}

/**
 * Reads a part of a run's file.
 *
 * @param steps from the whole run to the part @returns the run that has nothing else
 */
export function readPart(place: Place, part: JsonObject, steps: number): KeptRun {
  const read = readRun({ format: 'etcdscope run 1', ...part });
  if (read.ok) {
    const [stranger] = read.value.ignored;
    return stranger === undefined ? read.value.run : place.refuse(`has ${pathOf(stranger.trail)}, which nobody knows`);
  }
  if (read.error.code !== 'content') return place.refuse('is no part of a run');
  const { trail, problem } = read.error;
  const way = keysOf(trail).slice(steps);
  const { why } = sayRunRefusal(ENGLISH, { code: 'content', path: '', line: 0, problem });
  return place.refuseAt(way, why);
}

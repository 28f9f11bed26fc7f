/** Reads a lesson file (docs/lesson-reference.md) and validates all of it before anything plays. */

import { describeFullWidth } from '../base/index.ts';
import { type BilingualText, CHAPTERS, CLUSTER_FUNCTIONS, type LessonTask, type Scope } from '../lessons/index.ts';
import {
  ACTION_KINDS,
  type ActionKind,
  type ChallengeRules,
  DEFAULT_ACTION_KINDS,
  DEFAULT_CHALLENGE_LIMIT,
  type JsonObject,
  MAX_CHALLENGE_LIMIT,
  MAX_HINTS,
  type MarkText,
  QUICK_ACTIONS,
  SCENARIO_KEYS,
  type ShownView,
} from '../runs/index.ts';
import { MILLISECOND, type Scenario, SECOND, type SimTime } from '../sim/index.ts';
import { readOrDiagnose } from './diagnose.ts';
import { readDraw } from './drawKey.ts';
import { readDuration } from './parseDoLines.ts';
import { mergeScenario, readScenario } from './readScenario.ts';
import {
  type Condition,
  checkMember,
  type LessonScope,
  readBilingualText,
  readCondition,
  readNarration,
  type SourceStep,
  STEP_KEYS,
  StepReader,
  stepFields,
} from './readSteps.ts';
import { readRunbook } from './runbookKey.ts';
import { readView } from './showKey.ts';
import { describeUnknownWord } from './synonyms.ts';
import { readRunPart } from './validateRunFields.ts';
import { readYaml, type YamlNode } from './yaml.ts';

export interface LessonSource {
  readonly node: YamlNode;
  /** Identifies a teacher's lesson across edits. */
  readonly id: string | undefined;
  readonly title: BilingualText;
  /** 0 if not given, as is `minutes`. */
  readonly chapter: number;
  readonly minutes: number;
  readonly look: BilingualText | undefined;
  readonly summary: BilingualText | undefined;
  readonly try: readonly LessonTask[] | undefined;
  /** The display names of clients, by their names in commands. */
  readonly clients: ReadonlyMap<string, MarkText>;
  readonly scenes: readonly SceneSource[];
  readonly challenge: ChallengeSource | undefined;
}

export interface SceneSource {
  readonly node: YamlNode;
  readonly scenario: Scenario;
  readonly steps: readonly SourceStep[];
  /** It opens a challenge with `manual: true`. */
  readonly isManual?: boolean | undefined;
}

/** A prepared cluster with a task for the user: a lesson's challenge, or a scene of the menu. */
export interface ChallengeSource extends Pick<ChallengeRules, 'draw' | 'hiddenActions' | 'manual' | 'runbook'> {
  readonly text: BilingualText;
  /** Shown when the goal is reached. */
  readonly why: BilingualText | undefined;
  readonly show: ShownView['view'] | undefined;
  /** Steps that end in `snapshot save backup.db`. The cluster of `opening` starts from that file, and the user has it. */
  readonly backup: SceneSource | undefined;
  readonly opening: SceneSource;
  readonly goal: Condition | undefined;
  readonly always: Condition | undefined;
  readonly impossibleAfter: Condition | undefined;
  readonly allowed: readonly ActionKind[];
  readonly limit: SimTime;
  readonly hints: readonly BilingualText[];
  /** Steps that must pass. */
  readonly solution: readonly SourceStep[];
  /** Plausible steps that must not pass. */
  readonly wrongSolution: readonly SourceStep[];
  /** Feedback for attempts that miss the goal. */
  readonly missed: readonly ConditionalText[];
}

interface ConditionalText {
  readonly when: Condition;
  readonly text: BilingualText;
}

export interface MenuSceneSource {
  readonly title: BilingualText;
  /** Its position in the catalog. */
  readonly order: number;
  readonly challenge: ChallengeSource;
  readonly endings?: readonly ConditionalText[] | undefined;
}

export interface DrillSource extends MenuSceneSource {
  readonly minutes: number;
  readonly story: BilingualText;
}

export const LESSON_KEYS = [
  'title',
  'chapter',
  'minutes',
  'look',
  'summary',
  'try',
  'clients',
  'scenario',
  'steps',
  'challenge',
  'id',
] as const;
/** The keys that have an effect only with a goal. */
const GOAL_KEYS = [
  'backup',
  'why',
  'show',
  'draw',
  'always',
  'impossibleAfter',
  'allowed',
  'hiddenActions',
  'limit',
  'hints',
  'solution',
  'temptation',
  'missed',
  'manual',
  'runbook',
] as const;
export const TASK_KEYS = ['text', 'done'] as const;
export const MISS_KEYS = ['when', 'text'] as const;
export const CHALLENGE_KEYS = ['text', 'scenario', 'steps', 'goal', ...GOAL_KEYS] as const;
const ALL_KEYS = [...LESSON_KEYS, ...CHALLENGE_KEYS, ...STEP_KEYS, 'when', 'isRight', 'en', 'zh'];

/** Without jitter and with an empty initial log, an author can predict times and indexes. */
const DEFAULT_SCENARIO: JsonObject = { members: 3, jitter: 0, boot: 'lean' };

export function readSource(text: string, file: string): LessonSource {
  return readOrDiagnose(text, file, [...ALL_KEYS, ...SCENARIO_KEYS, 'network', 'done'], (yaml) =>
    readLesson(readYaml(yaml, file, ALL_KEYS)),
  );
}

function readLesson(node: YamlNode): LessonSource {
  for (const key of SCENARIO_KEYS) node.entries().get(key)?.fail(`belongs to the scenario: write “scenario: {${key}: …}”`);
  const {
    id,
    title,
    chapter,
    minutes,
    look,
    summary,
    try: suggestions,
    clients,
    scenario,
    steps,
    challenge,
  } = node.fields(...LESSON_KEYS);
  const base = mergeScenario(DEFAULT_SCENARIO, scenario);
  /** The members of any scene. */
  const members = new Set<number>();
  const lesson: LessonScope = { draw: undefined, stepIds: new Set() };
  const source: Omit<LessonSource, 'clients'> = {
    node,
    id: id && readId(id),
    title: readTitle(title ?? node.fail('title is missing')),
    chapter: chapter === undefined ? 0 : readChapter(chapter),
    minutes: minutes === undefined ? 0 : readMinutes(minutes),
    look: look && readBilingualText(look),
    summary: summary && readBilingualText(summary),
    scenes: readScenes(steps ?? node.fail('steps is missing'), base, members, lesson),
    try: suggestions?.oneOrMore().map((task) => readTask(task, pageScope(members))),
    challenge:
      challenge && readChallenge(challenge, challenge.fields(...CHALLENGE_KEYS), base, members, { drawnBefore: lesson.draw }),
  };
  checkScenarioMembers(scenario, members);
  const allSteps = [...source.scenes, source.challenge?.opening].flatMap((scene) => scene?.steps ?? []);
  return { ...source, clients: new Map(clients && readClients(clients, allSteps)) };
}

function readClients(node: YamlNode, steps: readonly SourceStep[]): readonly (readonly [string, MarkText])[] {
  if (!node.isMapping()) node.failSyntax('expected a mapping, such as {alice: Alice}');
  const lines = steps.flatMap((step) => (step.type === 'do' ? step.lines : []));
  return [...node.entries()].map(([key, value]) => {
    if (!lines.some((line) => line.type === 'command' && line.clientName === key))
      value.fail(describeFullWidth(key) ?? `no command has this client, as in ${key}@n1$ put x 1`);
    const name = readNarration(value);
    readRunPart(value, { clients: [{ client: 1, name }] }, 3);
    return [key, name];
  });
}

export function readMenuScene(text: string, file: string): MenuSceneSource {
  const node = readYaml(text, file, [...ALL_KEYS, 'order', 'endings']);
  const { title, order, endings, ...fields } = node.fields('title', 'order', 'endings', ...CHALLENGE_KEYS);
  const members = new Set<number>();
  return {
    title: readTitle(title ?? node.fail('title is missing')),
    order: readOrder(order),
    challenge: readChallenge(node, fields, DEFAULT_SCENARIO, members, { hasCaptions: true }),
    endings: endings && readConditionalTexts(endings, pageScope(members)),
  };
}

export function readDrill(text: string, file: string): DrillSource {
  const node = readYaml(text, file, [...ALL_KEYS, 'order', 'story']);
  const fields = node.fields('title', 'order', 'minutes', 'story', 'scenario', 'challenge');
  const required = (key: keyof typeof fields) => fields[key] ?? node.fail(`${key} is missing`);
  const challenge = required('challenge');
  return {
    title: readTitle(required('title')),
    order: readOrder(fields.order),
    minutes: readMinutes(required('minutes')),
    story: readBilingualText(required('story')),
    challenge: readChallenge(
      challenge,
      challenge.fields(...CHALLENGE_KEYS),
      mergeScenario(DEFAULT_SCENARIO, fields.scenario),
      new Set(),
    ),
  };
}

/** A run has one title for both languages. */
export function runTitle({ en, zh }: BilingualText): string {
  return en === zh ? en : `${en} · ${zh}`;
}

/** Splits the steps at each `scene:`. @param allMembers receives the members of each scene */
function readScenes(list: YamlNode, base: JsonObject, allMembers: Set<number>, lesson: LessonScope): readonly SceneSource[] {
  const groups: { readonly overrides?: YamlNode; readonly steps: YamlNode[] }[] = [{ steps: [] }];
  for (const step of list.items()) {
    const { scene } = stepFields(step);
    if (scene === undefined) groups.at(-1)?.steps.push(step);
    else groups.push({ overrides: scene, steps: [] });
  }
  return groups.map(({ overrides, steps }) => {
    const node = overrides ?? list;
    const scenario = readScenario(node, mergeScenario(base, overrides));
    const reader = new StepReader(scenario.members, lesson);
    const scene = { node, scenario, steps: reader.read(steps) };
    checkScenarioMembers(overrides, reader.members);
    for (const member of reader.members) allMembers.add(member);
    return scene;
  });
}

/** @param allMembers receives the members of the challenge */
function readChallenge(
  node: YamlNode,
  fields: Readonly<Partial<Record<(typeof CHALLENGE_KEYS)[number], YamlNode>>>,
  base: JsonObject,
  allMembers: Set<number>,
  { hasCaptions = false, drawnBefore }: { readonly hasCaptions?: boolean; readonly drawnBefore?: LessonScope['draw'] } = {},
): ChallengeSource {
  const { text, why, show, draw, goal, always, impossibleAfter, allowed, hiddenActions, limit, hints, missed } = fields;
  if (goal === undefined) for (const key of GOAL_KEYS) fields[key]?.fail('has no effect without a goal');
  if (why === undefined) impossibleAfter?.fail('needs why, to explain that the goal cannot be reached');
  for (const list of [hints, missed]) list?.oneOrMore()[MAX_HINTS]?.fail(`at most ${MAX_HINTS} entries are possible`);
  const scenario = readScenario(node, mergeScenario(base, fields.scenario));
  const openingReader = new StepReader(scenario.members);
  const members = new Set<number>();
  const readSteps = (list: YamlNode | undefined, reader: StepReader): readonly SourceStep[] => {
    const nodes = list?.items() ?? [];
    for (const step of nodes) {
      const { say, ask, reveal, scene } = stepFields(step);
      const unusedCaption = hasCaptions && list === fields.steps ? undefined : say;
      (unusedCaption ?? ask ?? reveal ?? scene)?.fail('has no effect in a challenge');
    }
    const steps = reader.read(nodes);
    for (const member of reader.members) members.add(member);
    return steps;
  };
  const steps = readSteps(fields.steps, openingReader);
  const solution = readSteps(fields.solution, openingReader.fork());
  const wrongSolution = readSteps(fields.temptation, openingReader.fork());
  checkScenarioMembers(fields.scenario, members);
  for (const member of members) allMembers.add(member);
  const scope = pageScope(members);
  return {
    text: readBilingualText(text ?? node.fail('text is missing')),
    why: why && readBilingualText(why),
    show: show && readView(show),
    draw: draw && readDraw(draw, drawnBefore),
    backup: fields.backup && { node: fields.backup, scenario, steps: readSteps(fields.backup, new StepReader(scenario.members)) },
    opening: { node, scenario, steps },
    goal: goal && readCondition(goal, scope),
    always: always && readCondition(always, scope),
    impossibleAfter: impossibleAfter && readCondition(impossibleAfter, scope),
    allowed: allowed === undefined ? DEFAULT_ACTION_KINDS : readNames(allowed, 'kind of action', ACTION_KINDS),
    hiddenActions: hiddenActions && readNames(hiddenActions, 'quick action', QUICK_ACTIONS),
    limit: limit === undefined ? DEFAULT_CHALLENGE_LIMIT : readLimit(limit),
    hints: (hints?.items() ?? []).map(readBilingualText),
    solution,
    wrongSolution,
    missed: missed === undefined ? [] : readConditionalTexts(missed, scope),
    manual: fields.manual && readFlag(fields.manual),
    runbook: fields.runbook && readRunbook(fields.runbook),
  };
}

/** The page evaluates these conditions, and the user's commands have no names there. */
function pageScope(members: ReadonlySet<number>): Scope {
  return { functions: CLUSTER_FUNCTIONS, members: [...members], commands: [] };
}

function readTask(node: YamlNode, scope: Scope): LessonTask {
  if (!Object.hasOwn(Object(node.json()), 'text')) return readBilingualText(node);
  const { text = node, done } = node.fields(...TASK_KEYS);
  return { ...readBilingualText(text), ...(done && { done: readCondition(done, scope).text }) };
}

function readConditionalTexts(list: YamlNode, scope: Scope): readonly ConditionalText[] {
  return list.items().map((item) => {
    const { when, text } = item.fields(...MISS_KEYS);
    return {
      when: readCondition(when ?? item.fail('when is missing'), scope),
      text: readBilingualText(text ?? item.fail('text is missing')),
    };
  });
}

/** In the order of `known`. */
function readNames<Name extends string>(list: YamlNode, noun: string, known: readonly Name[]): readonly Name[] {
  const names = list.items().map((item) => {
    const name = item.text();
    if (noun === 'kind of action' && /^(get|read|watch)$/.test(name)) item.fail(`reading is always allowed: leave ${name} out`);
    return known.find((each) => each === name) ?? item.failSyntax(describeUnknownWord(noun, name, known));
  });
  return known.filter((name) => names.includes(name));
}

/** Also in minutes: `2m`. */
function readLimit(node: YamlNode): SimTime {
  const [, minutes] = /^(\d+) ?m(?:in)?$/.exec(node.text()) ?? [];
  const limit = minutes === undefined ? readDuration(node) : Number(minutes) * 60 * SECOND;
  return limit >= MILLISECOND && limit <= MAX_CHALLENGE_LIMIT
    ? limit
    : node.fail(`must be from 1ms to ${MAX_CHALLENGE_LIMIT / SECOND}s`);
}

/** Rejects per-member and per-link settings for a member that never exists. */
function checkScenarioMembers(scenario: YamlNode | undefined, members: ReadonlySet<number>): void {
  for (const setting of ['electionTimeouts', 'logs', 'uneven']) {
    for (const [key, node] of scenario?.entries().get(setting)?.entries() ?? [])
      for (const member of key.match(/\d/g) ?? []) checkMember(node, Number(member), members);
  }
}

function readId(node: YamlNode): string {
  return /^[\w-]{1,64}$/.test(node.text()) ? node.text() : node.failSyntax('expected up to 64 ASCII letters, digits, - and _');
}

function readTitle(node: YamlNode): BilingualText {
  const title = readBilingualText(node);
  readRunPart(node, { title: runTitle(title) }, 1);
  return title;
}

function readChapter(node: YamlNode): number {
  const chapter = Number(node.text());
  return CHAPTERS[chapter - 1] === undefined ? node.failSyntax(`expected a number from 1 to ${CHAPTERS.length}`) : chapter;
}

/** Without an order, an entry comes last. */
function readOrder(node: YamlNode | undefined): number {
  if (node === undefined) return Number.MAX_SAFE_INTEGER;
  return /^\d+$/.test(node.text()) ? Number(node.text()) : node.failSyntax('expected a whole number');
}

function readMinutes(node: YamlNode): number {
  const minutes = Number(node.text());
  return Number.isInteger(minutes) && minutes > 0 ? minutes : node.failSyntax('expected a whole number of minutes');
}

function readFlag(node: YamlNode): boolean {
  const json = node.json();
  return typeof json === 'boolean' ? json : node.failSyntax('expected true or false');
}

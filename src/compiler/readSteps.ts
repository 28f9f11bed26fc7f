/** Reads and validates the steps of a scene in order, tracking which members and command names exist at each step. */
import {
  CLUSTER_FUNCTIONS,
  compileCondition,
  describeUnknown,
  type Expression,
  MESSAGE_FUNCTIONS,
  type Scope,
} from '../lessons/index.ts';
import {
  type BilingualText,
  type ButtonStop,
  type JsonObject,
  MAX_TABS,
  type Mark,
  type MarkStop,
  type MarkText,
} from '../runs/index.ts';
import { MAX_MEMBERS, ordinalsUpTo, SECOND, type SimTime } from '../sim/index.ts';
import { COMMAND_FUNCTIONS } from './commandRunner.ts';
import { readDraw } from './drawKey.ts';
import { type ActionLine, meantAction, membersIn, readActionLines, readDuration } from './parseDoLines.ts';
import { readShow, type ShowSource } from './showKey.ts';
import { readRunPart } from './validateRunFields.ts';
import type { YamlNode } from './yaml.ts';

export interface Condition {
  readonly node: YamlNode;
  readonly text: string;
  readonly expression: Expression;
}

export type SourceStep = { readonly node: YamlNode } & (
  | { readonly type: 'until'; readonly condition: Condition; readonly within: SimTime }
  | { readonly type: 'do'; readonly lines: readonly ActionLine[] }
  | { readonly type: 'expect'; readonly conditions: readonly Condition[] }
  /** The mark's `at` is set when the scene plays. */
  | { readonly type: 'mark'; readonly mark: Mark; readonly show: ShowSource | undefined }
  | { readonly type: 'reveal'; readonly mark: ButtonStop; readonly show: ShowSource | undefined }
);

/** Parser state shared by the scenes of a lesson. */
export interface LessonScope {
  /** The parts that the latest stop draws. */
  draw: MarkStop['draw'];
  readonly stepIds: Set<string>;
}

export const LANGUAGE_KEYS = ['en', 'zh'] as const;
export const ANSWER_KEYS = ['text', 'isRight', 'why'] as const;
const REVEAL_KEYS = ['of', 'show', 'draw', 'button'] as const;
/** For each kind of step, the other keys that it takes. */
export const STEP_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  until: ['within'],
  do: [],
  expect: [],
  say: ['of', 'show', 'draw', 'button', 'id'],
  ask: ['of', 'show', 'draw', 'answers', 'id'],
  reveal: REVEAL_KEYS,
  scene: [],
};
export const STEP_KEYS = [
  'until',
  'within',
  'do',
  'expect',
  'say',
  'ask',
  'reveal',
  ...REVEAL_KEYS,
  'answers',
  'id',
  'scene',
] as const;

const DEFAULT_WITHIN = 10 * SECOND;
/** Limit on the sum of a scene's `wait` lines, and on each `within`. Every heartbeat is simulated, here and again on the page. */
const MAX_WAIT = 3_600 * SECOND;

/** Rejects unknown keys and keys that have no effect on this kind of step. */
export function stepFields(node: YamlNode): Readonly<Partial<Record<(typeof STEP_KEYS)[number], YamlNode>>> {
  for (const [entry, text] of node.spellings()) {
    // The keys `member`, `role` and `timeout` are more likely mistakes for `of` and `within` than misplaced actions.
    const action = /^(member:|role:|timeout: *[\d.]+ *m?s)/.test(text) ? undefined : meantAction(text);
    if (action !== undefined) entry.failSyntax(`an action needs a do step: write “- do: ${action}”`);
  }
  if (!node.isMapping())
    node.failSyntax(`a step starts with its kind, as in “- say: …” (kinds: ${Object.keys(STEP_OPTIONS).join(', ')})`);
  const fields = node.fields(...STEP_KEYS);
  const [kind, secondKind] = Object.keys(fields).filter((key) => key in STEP_OPTIONS);
  if (kind === undefined || secondKind !== undefined)
    return (node.entries().get(secondKind ?? '') ?? node).fail(
      `a step has exactly one of ${Object.keys(STEP_OPTIONS).join(', ')}, and starts with its own dash`,
    );
  for (const [key, value] of Object.entries(fields)) {
    if (key === kind || STEP_OPTIONS[kind]?.includes(key)) continue;
    const kinds = Object.keys(STEP_OPTIONS).filter((other) => STEP_OPTIONS[other]?.includes(key));
    value.fail(`has no effect on ${kind}; it belongs to ${kinds.join(' or ')}`);
  }
  const { reveal } = fields;
  if (reveal === undefined || reveal.json() === null) return fields;
  if (!reveal.isMapping())
    reveal.failSyntax(`takes no text, because it shows the why of the answers; its keys are ${REVEAL_KEYS.join(', ')}`);
  // A reveal's options may be keys of the step, or be nested under `reveal`.
  const inner = reveal.fields(...REVEAL_KEYS);
  for (const key of REVEAL_KEYS) if (key in inner) fields[key]?.fail('is given twice');
  return { ...fields, ...inner };
}

export class StepReader {
  /** The founding members and those that commands have added so far. */
  readonly members: Set<number>;
  #commands = new Set<string>();
  #clients = new Set<string>();
  #waited: SimTime = 0;
  readonly #lesson: LessonScope;
  /** The latest question has no reveal yet. */
  #isQuestionOpen = false;
  /** The latest stop's `button`. The next action clears it, and a button that no action follows is an error. */
  #button: YamlNode | undefined;

  constructor(memberCount: number, lesson: LessonScope = { draw: undefined, stepIds: new Set() }) {
    this.#lesson = lesson;
    this.members = new Set(ordinalsUpTo(memberCount));
  }

  /** An independent reader for steps that continue from here. */
  fork(): StepReader {
    const fork = new StepReader(0);
    for (const member of this.members) fork.members.add(member);
    fork.#commands = new Set(this.#commands);
    fork.#clients = new Set(this.#clients);
    fork.#waited = this.#waited;
    return fork;
  }

  read(nodes: readonly YamlNode[]): readonly SourceStep[] {
    const steps = nodes.map((node) => this.#readStep(node));
    this.#button?.fail('names no action: a do with a command or a fault must follow in the same scene');
    return steps;
  }

  #readStep(node: YamlNode): SourceStep {
    const { until, within, expect, do: actions } = stepFields(node);
    if (until !== undefined) {
      const limit = within === undefined ? DEFAULT_WITHIN : readDuration(within);
      if (limit > MAX_WAIT) within?.fail(`is too long: at most ${MAX_WAIT / SECOND}s`);
      return { node, type: 'until', condition: this.#readCondition(until), within: limit };
    }
    if (actions !== undefined) return { node, type: 'do', lines: readActionLines(actions).map((line) => this.#check(line)) };
    if (expect !== undefined)
      return { node, type: 'expect', conditions: expect.oneOrMore().map((item) => this.#readCondition(item)) };
    return this.#readStop(node);
  }

  #readStop(node: YamlNode): SourceStep {
    const { say, ask, reveal, of, show, draw, button, answers, id } = stepFields(node);
    this.#button?.fail('names no action: a do with a command or a fault must follow before the next say, ask or reveal');
    this.#button = button;
    if (!this.#isQuestionOpen) reveal?.fail('has no question: it must follow an ask of the same scene, which has only one reveal');
    if (say === undefined) this.#isQuestionOpen = ask !== undefined;
    const lesson = this.#lesson;
    if (draw !== undefined) lesson.draw = readDraw(draw, lesson.draw);
    if (id !== undefined) {
      if (lesson.stepIds.has(id.text())) id.fail(`another step has the id ${id.text()}`);
      lesson.stepIds.add(id.text());
    }
    const options = answers?.items().map(readAnswer) ?? [];
    if (ask !== undefined && options.length < 2)
      (answers ?? ask).fail('needs at least two answers: below “answers:”, write “- text: …” for each');
    if (options.every((option) => !option.isRight)) answers?.fail('no answer is right: add “isRight: true” below the text of one');
    const json: JsonObject = {
      at: 0,
      ...(say && { say: readNarration(say) }),
      ...(ask && { ask: readNarration(ask) }),
      // `readRunPart` reads only captions and questions, so a reveal is passed as an empty caption, whose text is dropped below.
      ...(reveal && { say: '' }),
      ...(lesson.draw && { draw: lesson.draw }),
      ...(button && { button: readNarration(button) }),
      ...(id && { id: id.text() }),
      ...(of && { of: of.text() }),
      ...(answers && { answers: options }),
    };
    const [mark = node.fail('is not a caption or a question')] = readRunPart(node, { marks: [json] }, 2).marks;
    if (of !== undefined && /^n\d$/.test(of.text())) checkMember(of, Number(of.text().slice(1)), this.members);
    const step = { node, show: show && readShow(show, [...this.members], [...this.#commands]) };
    const { type, text, ...stop } = mark;
    return reveal === undefined ? { ...step, type: 'mark', mark } : { ...step, type: 'reveal', mark: stop };
  }

  #readCondition(node: YamlNode): Condition {
    const functions = { ...CLUSTER_FUNCTIONS, ...COMMAND_FUNCTIONS, ...MESSAGE_FUNCTIONS };
    return readCondition(node, { functions, members: [...this.members], commands: [...this.#commands] });
  }

  #check(line: ActionLine): ActionLine {
    if (line.type === 'wait') {
      this.#waited += line.duration;
      if (this.#waited > MAX_WAIT) line.node.fail(`the scene is too long: its waits may add up to at most ${MAX_WAIT / SECOND}s`);
      return line;
    }
    this.#button = undefined;
    for (const member of membersIn(line)) checkMember(line.node, member, this.members);
    if (line.type === 'replace') this.members.add(line.added);
    if (line.type === 'fault' && line.clientName !== undefined && !this.#clients.has(line.clientName))
      line.node.fail(`no earlier command of this scene has the client ${line.clientName}, as in ${line.clientName}@n1$ put x 1`);
    if (line.type === 'command') {
      if (line.clientName !== undefined && this.#clients.add(line.clientName).size > MAX_TABS)
        line.node.fail(`a scene can have at most ${MAX_TABS} named clients`);
      this.#commands.add(line.name);
      for (const member of membersAddedBy(line.command)) this.members.add(member);
    }
    return line;
  }
}

/** The members in the peer URLs of `member add` or of a restore. If the shell computes the URL, it may be any member. */
function membersAddedBy(command: string): readonly number[] {
  if (!/\bmem\w* +a|--initial-cluster\b/.test(command)) return [];
  const named = [...command.matchAll(/\bn(\d):\d/g)].map(([, ordinal]) => Number(ordinal));
  return named.length > 0 ? named : ordinalsUpTo(MAX_MEMBERS);
}

export function checkMember(node: YamlNode, member: number, members: ReadonlySet<number>): void {
  const names = [...members].map((known) => `n${known}`);
  if (!members.has(member)) node.fail(describeUnknown('member', `n${member}`, names));
}

export function readCondition(node: YamlNode, scope: Scope): Condition {
  const text = node.text().trim();
  const compiled = compileCondition(text, scope);
  if (compiled.ok) return { node, text, expression: compiled.value };
  const { at, message } = compiled.error;
  const comment = node.comment();
  if (comment !== undefined && /['"]/.test(text.charAt(at)) && !text.includes(text.charAt(at), at + 1))
    return node.fail(`“${comment}” is a YAML comment, even after a quote: put the whole condition in quotes`);
  const where = at === text.length ? `the end of “${text.slice(-30)}”` : `“${text.slice(at, at + 30)}”`;
  return node.fail(`${message.en}, at ${where.replace(/\s+/g, ' ')}`);
}

/** One text, or a mapping with `en` and `zh`. If only one language is given, it is shown in both. */
export function readNarration(node: YamlNode): MarkText {
  if (!node.isMapping()) return node.prose();
  const { en, zh } = node.fields(...LANGUAGE_KEYS);
  if (en !== undefined && zh !== undefined) return { en: en.prose(), zh: zh.prose() };
  return (en ?? zh)?.prose() ?? node.fail('needs en or zh');
}

export function readBilingualText(node: YamlNode): BilingualText {
  const localized = readNarration(node);
  return typeof localized === 'string' ? { en: localized, zh: localized } : localized;
}

function readAnswer(node: YamlNode): JsonObject {
  const { text, isRight, why } = node.fields(...ANSWER_KEYS);
  return {
    ...(text && { text: readNarration(text) }),
    ...(isRight && { isRight: isRight.json() }),
    ...(why && { why: readNarration(why) }),
  };
}

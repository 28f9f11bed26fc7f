/** Reads and validates the steps of a scene in order, tracking which members and command names exist at each step. */
import { CLUSTER_FUNCTIONS, compileCondition, describeUnknown, type Expression, type Scope } from '../../lessons/index.ts';
import type { Json, JsonObject, Mark, MarkText } from '../../runs/index.ts';
import { MAX_MEMBERS, ordinalsUpTo, SECOND, type SimTime } from '../../sim/index.ts';
import { COMMAND_FUNCTIONS } from './commandRunner.ts';
import { type ActionLine, membersIn, readActionLines, readDuration } from './parseDoLines.ts';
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
);

/** For each kind of step, the other keys that it takes. */
const STEP_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  until: ['within'],
  do: [],
  expect: [],
  say: ['of', 'show'],
  ask: ['of', 'show', 'answers'],
  scene: [],
};
export const STEP_KEYS = ['until', 'within', 'do', 'expect', 'say', 'ask', 'of', 'show', 'answers', 'scene'] as const;

const DEFAULT_WITHIN = 10 * SECOND;
/** Limit on the sum of a scene's `wait` lines, and on each `within`. Every heartbeat is simulated, here and again on the page. */
const MAX_WAIT = 3_600 * SECOND;

/** Rejects unknown keys and keys that have no effect on this kind of step. */
export function stepFields(node: YamlNode): Readonly<Partial<Record<(typeof STEP_KEYS)[number], YamlNode>>> {
  const fields = node.fields(...STEP_KEYS);
  const [kind, secondKind] = Object.keys(fields).filter((key) => key in STEP_OPTIONS);
  if (kind === undefined || secondKind !== undefined)
    return node.fail(`a step has exactly one of ${Object.keys(STEP_OPTIONS).join(', ')}, and starts with its own dash`);
  for (const [key, value] of Object.entries(fields)) {
    if (key === kind || STEP_OPTIONS[kind]?.includes(key)) continue;
    const kinds = Object.keys(STEP_OPTIONS).filter((other) => STEP_OPTIONS[other]?.includes(key));
    value.fail(`has no effect on ${kind}; it belongs to ${kinds.join(' or ')}`);
  }
  return fields;
}

export class StepReader {
  /** The founding members and those that commands have added so far. */
  readonly members: Set<number>;
  #commands = new Set<string>();
  #waited: SimTime = 0;

  constructor(memberCount: number) {
    this.members = new Set(ordinalsUpTo(memberCount));
  }

  /** An independent reader for steps that continue from here. */
  fork(): StepReader {
    const fork = new StepReader(0);
    for (const member of this.members) fork.members.add(member);
    fork.#commands = new Set(this.#commands);
    fork.#waited = this.#waited;
    return fork;
  }

  read(node: YamlNode): SourceStep {
    const { until, within, expect, say, ask, of, show, answers, do: actions } = stepFields(node);
    if (until !== undefined) {
      const limit = within === undefined ? DEFAULT_WITHIN : readDuration(within);
      if (limit > MAX_WAIT) within?.fail(`is too long: at most ${MAX_WAIT / SECOND}s`);
      return { node, type: 'until', condition: this.#readCondition(until), within: limit };
    }
    if (actions !== undefined) return { node, type: 'do', lines: readActionLines(actions).map((line) => this.#check(line)) };
    if (expect !== undefined)
      return { node, type: 'expect', conditions: expect.oneOrMore().map((item) => this.#readCondition(item)) };
    const json: JsonObject = {
      at: 0,
      ...(say && { say: readNarration(say) }),
      ...(ask && { ask: readNarration(ask) }),
      ...(of && { of: of.text() }),
      ...(answers && { answers: answers.items().map(readAnswer) }),
    };
    const [mark = node.fail('is not a caption or a question')] = readRunPart(node, { marks: [json] }, 2).marks;
    if (of !== undefined && /^n\d$/.test(of.text())) checkMember(of, Number(of.text().slice(1)), this.members);
    return { node, type: 'mark', mark, show: show && readShow(show, [...this.members], [...this.#commands]) };
  }

  #readCondition(node: YamlNode): Condition {
    const functions = { ...CLUSTER_FUNCTIONS, ...COMMAND_FUNCTIONS };
    return readCondition(node, { functions, members: [...this.members], commands: [...this.#commands] });
  }

  #check(line: ActionLine): ActionLine {
    if (line.type === 'wait') {
      this.#waited += line.duration;
      if (this.#waited > MAX_WAIT) line.node.fail(`the scene is too long: its waits may add up to at most ${MAX_WAIT / SECOND}s`);
      return line;
    }
    for (const member of membersIn(line)) checkMember(line.node, member, this.members);
    if (line.type === 'replace') {
      if (this.members.has(line.added)) line.node.fail(`n${line.added} is a member already`);
      this.members.add(line.added);
    }
    if (line.type === 'command') {
      this.#commands.add(line.name);
      for (const member of membersAddedBy(line.command)) this.members.add(member);
    }
    return line;
  }
}

/** The members in the peer URLs of `member add`. If the shell computes the URL, it may be any member. */
function membersAddedBy(command: string): readonly number[] {
  if (!/\bmem\w* +a/.test(command)) return [];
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
  const { en, zh } = node.fields('en', 'zh');
  if (en !== undefined && zh !== undefined) return { en: en.prose(), zh: zh.prose() };
  return (en ?? zh)?.prose() ?? node.fail('needs en or zh');
}

function readAnswer(node: YamlNode): Json {
  const { text, isRight, why } = node.fields('text', 'isRight', 'why');
  return {
    ...(text && { text: readNarration(text) }),
    ...(isRight && { isRight: isRight.json() }),
    ...(why && { why: readNarration(why) }),
  };
}

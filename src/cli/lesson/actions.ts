/** Parses the lines of a `do` step: commands (`n1$ put x 1`), faults (`stop n2`) and `wait`. */
import { lookalikeIn } from '../../console/index.ts';
import { describeUnknown } from '../../lessons/index.ts';
import type { JsonObject } from '../../runs/index.ts';
import { type Action, MILLISECOND, SECOND, type SimTime } from '../../sim/index.ts';
import { describeFullWidth } from './fullWidth.ts';
import { readRunPart } from './runPart.ts';
import type { YamlNode } from './yaml.ts';

export interface CommandLine {
  readonly type: 'command';
  readonly node: YamlNode;
  /** The `w` of `w = n1$ …`; the whole line if it has no name. */
  readonly name: string;
  readonly member: number;
  readonly command: string;
}

export interface FaultLine {
  readonly type: 'fault';
  readonly node: YamlNode;
  readonly verb: keyof typeof EXAMPLES;
  /** Members or links as in a run file, without the `n`: `2,3`, `1-3`, `1,2|3`. */
  readonly operand: string;
  /** Of `slow`. */
  readonly latency: SimTime | undefined;
}

export type ActionLine = CommandLine | FaultLine | { readonly type: 'wait'; readonly node: YamlNode; readonly duration: SimTime };

const EXAMPLES = {
  stop: 'stop n1,n2',
  start: 'start n1,n2',
  pause: 'pause n1,n2',
  resume: 'resume n1,n2',
  timeout: 'timeout n2,n3',
  isolate: 'isolate n3',
  rejoin: 'rejoin n3',
  split: 'split 1,2 | 3,4,5',
  cut: 'cut 1-3',
  heal: 'heal 1-3',
  slow: 'slow 1-3 80ms',
};
const VERBS = Object.keys(EXAMPLES) as FaultLine['verb'][]; // its own keys
const COMMAND = /^(?:(\w+) *= *)?n(\d+)\$ *(.*)$/s;
const MEMBERS = '\\d+(?:,\\d+)*';
/** A vertical line through the stage; the page moves it between the two sides. */
const WALL = [0.5, 0, 0.5, 1];

export function readActionLines(step: YamlNode): readonly ActionLine[] {
  return step.oneOrMore().flatMap(splitLines).map(readActionLine);
}

/** One node per line, except that a command keeps its here-document, its indented lines and the line that closes its loop. */
function splitLines(node: YamlNode): readonly YamlNode[] {
  const parts: { text: string; readonly offset: number }[] = [];
  let heredocEnd: string | undefined;
  for (const [offset, line] of node.text().split('\n').entries()) {
    const text = line.trim();
    const last = parts.at(-1);
    const startsAction = COMMAND.test(text) || ['wait', ...VERBS].includes(text.split(' ')[0] ?? '');
    const continues = heredocEnd !== undefined || (!startsAction && /^(\s+\S|(done|fi|esac)\b|\})/.test(line));
    if (last !== undefined && COMMAND.test(last.text) && continues) last.text += `\n${line}`;
    else if (text !== '' && !text.startsWith('#')) parts.push({ text, offset });
    if (heredocEnd === undefined) heredocEnd = /(?<!<)<<-? *['"]?([A-Za-z_]\w*)/.exec(line)?.[1];
    else if (text === heredocEnd) heredocEnd = undefined;
  }
  return parts.length === 0 ? node.refuse('is empty') : parts.map(({ text, offset }) => node.part(text, offset));
}

function readActionLine(node: YamlNode): ActionLine {
  const text = node.text();
  const [, name = text, member, command] = COMMAND.exec(text) ?? [];
  if (command !== undefined) {
    if (command === '') node.refuse('the command is missing');
    // The prompt accepts any punctuation in a Chinese word. A full-width operator, or an ideographic space before a flag, is still a mistake.
    const found = lookalikeIn(command)?.found ?? /[｜＄＆＜＞]|\u3000(?=[!-~])/.exec(command.replace(/'[^']*'|"[^"]*"/g, ''))?.[0];
    if (found !== undefined) {
      const why = describeFullWidth(found) ?? describeFullWidth(command) ?? `${found} is not ASCII`;
      node.refuse(`${why}, or put it inside ASCII quotes if it is part of a value`);
    }
    return { type: 'command', node, name, member: Number(member), command };
  }
  const [, word = '', rest = ''] = /^([A-Za-z]*) *(.*)$/s.exec(text) ?? [];
  if (word === 'wait') return { type: 'wait', node, duration: readDuration(node, rest) };
  const verb = VERBS.find((candidate) => candidate === word);
  if (verb === undefined) {
    const unknown = describeUnknown('action', text.split(' ')[0] ?? '', [...VERBS, 'wait']);
    return node.refuseSyntax(`${unknown}; a command starts with its member: n1$ put x 1`);
  }
  const compact = rest.replace(/\bn(?=\d)/g, '').replace(/ *([,|]) */g, '$1');
  const [, operand = compact, time] = (verb === 'slow' && /^(.*?) +([\d.]+ ?[a-z]*)$/.exec(compact)) || [];
  const isLinks = verb === 'cut' || verb === 'heal' || verb === 'slow';
  const form = isLinks ? /^(all|\d[\d,> -]*)$/ : new RegExp(verb === 'split' ? `^${MEMBERS}\\|${MEMBERS}$` : `^${MEMBERS}$`);
  if (!form.test(operand)) node.refuseSyntax(`cannot read “${text}”; an example is “${EXAMPLES[verb]}”`);
  return { type: 'fault', node, verb, operand, latency: time === undefined ? undefined : readDuration(node, time) };
}

/** Reads `300ms` or `1.5s`, which is all or part of the node's text. */
export function readDuration(node: YamlNode, text = node.text()): SimTime {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?(ms|s)$/.exec(text) ?? [];
  if (number === undefined) node.refuseSyntax(`expected a time with the unit ms or s, such as 300ms or 5s, not “${text}”`);
  return Math.round(Number(number) * (unit === 's' ? SECOND : MILLISECOND));
}

/** Ordinals of the members that a line names, including the variables `$n1` to `$n9` of a command. */
export function membersIn(line: CommandLine | FaultLine): readonly number[] {
  if (line.type === 'fault') return (line.operand.match(/\d+/g) ?? []).map(Number);
  const variables = line.command.replace(/'[^']*'/g, '').matchAll(/\$\{?n(\d)\b/g);
  return [line.member, ...[...variables].map(([, ordinal]) => Number(ordinal))];
}

/** The simulation's actions for a fault. Rejects invalid links. @param memberCount the highest ordinal in the cluster */
export function actionsOf(line: FaultLine, memberCount: number): readonly Action[] {
  const journal = journalOf(line, memberCount).map((entry) => ({ at: 0, ...entry }));
  return readRunPart(line.node, { journal }, 2).journal.map(({ action }) => action);
}

function journalOf({ verb, operand, latency }: FaultLine, memberCount: number): readonly JsonObject[] {
  const members = operand.split(',').map(Number);
  const others = (member: number) => Array.from({ length: memberCount }, (_, i) => i + 1).filter((other) => other !== member);
  switch (verb) {
    case 'timeout':
      return [{ electionTimeout: members }];
    case 'isolate':
      return members.map((member) => ({ cut: `${member}-${others(member)}`, cause: `isolate:${member}` }));
    case 'rejoin':
      return members.map((member) => ({ heal: `${member}-${others(member)}` }));
    case 'split':
      return [{ cut: operand.replace('|', '-'), cause: 'wall:1', wall: WALL }];
    case 'slow':
      return [{ slow: operand, ...(latency !== undefined && { latency: latency / SECOND }) }];
    case 'cut':
      return [{ cut: operand }];
    case 'heal':
      return [{ heal: operand === 'all' ? String(others(0)) : operand }];
    default:
      return members.map((member) => ({ [verb]: member }));
  }
}

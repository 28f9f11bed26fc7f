/** Parses the lines of a `do` step: commands (`n1$ put x 1`), faults (`stop n2`), `destroy`, `replace` and `wait`. */

import { describeFullWidth } from '../base/index.ts';
import { COMMAND_NAMES, lookalikeIn } from '../console/index.ts';
import { describeUnknown } from '../lessons/index.ts';
import { controlContextOf, FAULT_WORDS, type FaultLine, faultsOfLine, parseDuration, parseFaultLine } from '../runs/index.ts';
import type { Fault, InlineRun, SimTime } from '../sim/index.ts';
import { meantWord } from './synonyms.ts';
import type { YamlNode } from './yaml.ts';

export interface CommandLine {
  readonly type: 'command';
  readonly node: YamlNode;
  /** The `w` of `w = n1$ …`; the whole line if it has no name. */
  readonly name: string;
  /** The `alice` of `alice@n1$ …`. */
  readonly clientName: string | undefined;
  readonly member: number;
  readonly command: string;
}

export interface LessonFault {
  readonly type: 'fault';
  readonly node: YamlNode;
  readonly fault: FaultLine;
  /** The `alice` of `pause client alice`. It replaces the client of `fault`. */
  readonly clientName: string | undefined;
  /** `destroy`: a wipe after which the machine never starts again. */
  readonly isDestroyed: boolean;
}

/** Replaces a voter with a new member, for which etcdctl has no command. */
export interface ReplaceLine {
  readonly type: 'replace';
  readonly node: YamlNode;
  readonly removed: number;
  readonly added: number;
}

/** A line that takes effect at one instant. */
export type InstantLine = CommandLine | LessonFault | ReplaceLine;

export type ActionLine = InstantLine | { readonly type: 'wait'; readonly node: YamlNode; readonly duration: SimTime };

export const ACTION_WORDS = [...FAULT_WORDS, 'destroy', 'replace', 'wait'];
const COMMAND = /^(?:(\w+) *= *)?(?:([A-Za-z]\w*)@)?n(\d+)\$ *(.*)$/s;
const CLIENT_NAME = /(?<= client +)[A-Za-z]\w*$/;

export function readActionLines(step: YamlNode): readonly ActionLine[] {
  return step.oneOrMore().flatMap(splitLines).map(readActionLine);
}

/** The action that a text was meant to be: `wait 2s` for `sleep: 2s`, or `n1$ put x 1` for `etcdctl put x 1`. */
export function meantAction(text: string): string | undefined {
  if (COMMAND.test(text)) return text;
  const [, name = '', member, word = '', rest = ''] =
    /^(\w+ *= *)?(?:(n\d)\b *[$:>]? *|\$ *)?(?:(?:etcdctl|fault):? +(?=[a-z]))?([a-z][\w-]*):? *(.*)$/is.exec(text) ?? [];
  const command = meantWord(word, [...COMMAND_NAMES, 'etcdctl', 'etcdutl', 'curl']);
  if (command !== undefined) return `${name}${member?.toLowerCase() ?? 'n1'}$ ${command} ${rest}`.trim();
  const action = meantWord(word, ACTION_WORDS);
  return action && `${action} ${rest.replace(/^-9 +/, '') || (member ?? '')}`.trim();
}

/** One node per line, except that a command keeps its here-document, its indented lines and the line that closes its loop. */
function splitLines(node: YamlNode): readonly YamlNode[] {
  const parts: { text: string; readonly offset: number }[] = [];
  let heredocEnd: string | undefined;
  for (const [, text] of node.isMapping() ? node.spellings() : []) {
    if (/^\w+:/.test(text) && meantAction(text)) node.failAt([], `an action has no colon: write “${meantAction(text)}”`);
    if (/^\w+:/.test(text))
      node.failAt([], `“${text.split(':')[0]}:” is no action; a new step (say, ask, do, until, expect) lines up with “- do:”`);
  }
  for (const [offset, line] of node.text().split('\n').entries()) {
    const text = line.trim();
    const last = parts.at(-1);
    const startsAction = COMMAND.test(text) || ACTION_WORDS.includes(text.split(' ')[0] ?? '');
    const continues = heredocEnd !== undefined || (!startsAction && /^(\s+\S|(done|fi|esac)\b|\})/.test(line));
    if (last !== undefined && COMMAND.test(last.text) && continues) last.text += `\n${line}`;
    else if (text !== '' && !text.startsWith('#')) parts.push({ text, offset });
    if (heredocEnd === undefined) heredocEnd = /(?<!<)<<-? *['"]?([A-Za-z_]\w*)/.exec(line)?.[1];
    else if (text === heredocEnd) heredocEnd = undefined;
  }
  return parts.length === 0 ? node.fail('is empty') : parts.map(({ text, offset }) => node.part(text, offset));
}

function readActionLine(node: YamlNode): ActionLine {
  const text = node.text();
  const [, name = text, clientName, member, command] = COMMAND.exec(text) ?? [];
  if (command !== undefined) {
    if (command === '') node.fail('the command is missing');
    // The prompt accepts any punctuation in a Chinese word. A full-width operator, or an ideographic space before a flag, is still
    // a mistake.
    const found = lookalikeIn(command)?.found ?? /[｜＄＆＜＞]|\u3000(?=[!-~])/.exec(command.replace(/'[^']*'|"[^"]*"/g, ''))?.[0];
    if (found !== undefined) {
      const why = describeFullWidth(found) ?? describeFullWidth(command) ?? `${found} is not ASCII`;
      node.fail(`${why}, or put it inside ASCII quotes if it is part of a value`);
    }
    return { type: 'command', node, name, clientName, member: Number(member), command };
  }
  if (/^[^$]*@ *n\d+\$/.test(text)) node.failSyntax('a client’s name is one word of ASCII letters and digits: alice@n1$ put x 1');
  if (/[ ,;](wait \d|(stop|start|crash) n|n\d\$)/.test(text) && ACTION_WORDS.includes(text.split(' ')[0] ?? ''))
    node.failSyntax('several actions need a list: put each on its own line below “do:”, after “- ”');
  const [, word = '', rest = ''] = /^([A-Za-z]*) *(.*)$/s.exec(text) ?? [];
  if (word === 'wait') return { type: 'wait', node, duration: readDuration(node, rest) };
  if (word === 'replace') {
    const [, removed, added] =
      /^n?([1-9]) +n?([1-9])$/.exec(rest) ?? node.failSyntax('expected the old and the new member: replace n3 n4');
    return { type: 'replace', node, removed: Number(removed), added: Number(added) };
  }
  const isDestroyed = word === 'destroy';
  const fault = parseFaultLine(isDestroyed ? `wipe ${rest}` : text.replace(CLIENT_NAME, '1'));
  if (fault === undefined) {
    const [typed = ''] = text.split(' ');
    const meant = meantAction(text);
    if (meant === undefined)
      return node.failSyntax(`${describeUnknown('action', typed, ACTION_WORDS)}; a command starts with its member: n1$ put x 1`);
    return node.failSyntax(
      `${COMMAND.test(meant) ? 'a command starts with its member and $' : `cannot read “${text}”`}: write “${meant}”`,
    );
  }
  return fault.ok
    ? { type: 'fault', node, fault: fault.value, clientName: CLIENT_NAME.exec(text)?.[0], isDestroyed }
    : node.failSyntax(fault.error.en);
}

/** Reads `300ms` or `1.5s`, which is all or part of the node's text. */
export function readDuration(node: YamlNode, text = node.text()): SimTime {
  return parseDuration(text) ?? node.failSyntax(`expected a time with the unit ms or s, such as 300ms or 5s, not “${text}”`);
}

/** Ordinals of the existing members that a line names, including the variables `$n1` to `$n9` of a command. */
export function membersIn(line: InstantLine): readonly number[] {
  if (line.type === 'replace') return [line.removed];
  if (line.type === 'fault') return line.fault.members;
  const variables = line.command.replace(/'[^']*'/g, '').matchAll(/\$\{?n(\d)\b/g);
  return [line.member, ...[...variables].map(([, ordinal]) => Number(ordinal))];
}

/** The simulation's actions for a fault, at the run's current state. */
export function actionsOf(
  { node, fault, clientName, isDestroyed }: LessonFault,
  run: InlineRun,
  hasClient: (client: number) => boolean,
  namedClients: ReadonlyMap<string, number>,
  restored: readonly number[] = [],
): readonly Fault[] {
  // The kernel has no record of a new member until it starts or is sent a message.
  const added = [...run.kernel.places.values()].filter((ordinal) => ordinal > 0);
  const members = [...new Set([...run.kernel.members.map(({ ordinal }) => ordinal), ...added, ...restored])];
  const actions = faultsOfLine(fault, { ...controlContextOf(run), dialect: 'lesson', members, hasClient });
  if (!actions.ok) return node.fail(actions.error.en);
  const client = namedClients.get(clientName ?? '');
  if (client !== undefined) return actions.value.map((action) => ({ ...action, client }));
  return actions.value.map((action) => (isDestroyed && action.type === 'wipe' ? { ...action, isDestroyed } : action));
}

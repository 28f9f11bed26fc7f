/** Finds the members, entries, revisions, keys and clients that a text names, in English and in Chinese. The function is pure. */

import { escapeRegExp, memberName } from '../../../base/index.ts';
import { isStudentName } from '../../core/format/isStudentName.ts';
import type { TargetId } from '../../core/stores/mentions.ts';

/** A text can mention only what its run contains. */
export interface RunContents {
  readonly memberCount: number;
  readonly lastIndex: number;
  readonly keys: readonly string[];
  readonly clients: readonly { readonly client: number; readonly name: string }[];
}

/** The characters from `start` up to `end` name the targets. A mention in code includes its backticks. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  readonly targets: readonly TargetId[];
}

/** No log or Store shows more of a range than this. */
const MAX_RANGE = 100;

const CODE = /`([^`]+)`(\{prompt\})?/g;
const QUOTED_COMMAND = /["“「](?:etcdctl|put|get|del|watch|txn|lock|elect|lease|member|move-leader|fault) [^"”」]*["”」]/g;
/** A number that a Chinese measure word or a decimal follows is an amount. */
const NUMBER = String.raw`\d+(?![\w%]|\.\d| ?[个次秒])`;
const NUMBERS = `${NUMBER}(?: ?[–~到至和与及或、-] ?${NUMBER})*`;
/** Only a plural continues with English words, so "entry 4 to 2 followers" is no range. */
const LIST = `${NUMBERS}(?:(?:, |,? (?:to|through|and|or) )${NUMBERS})*`;
const NUMBERED = [
  ['entry', new RegExp(`\\bentries ${LIST}|(?:\\bentry |条目 ?)${NUMBERS}|第 ?\\d+ ?(?:个条目|条日志)|\\d+ ?号条目`, 'gi')],
  ['revision', new RegExp(`\\brevisions ${LIST}|(?:\\brevision|修订版本) ?${NUMBERS}`, 'gi')],
] as const;

/** The mentions are in the text's order, and do not overlap. A thing that is named twice is mentioned only the first time. */
export function findMentions(text: string, contents: RunContents): readonly Mention[] {
  const names = namesOf(contents);
  const found: Mention[] = [];
  // Each search blanks out what it has read, and keeps the positions.
  let rest = text;
  const search = (pattern: RegExp, targetsOf: (match: RegExpExecArray) => readonly TargetId[]) => {
    for (const match of rest.matchAll(pattern))
      found.push({ start: match.index, end: match.index + match[0].length, targets: targetsOf(match) });
    rest = rest.replace(pattern, (match) => '\n'.repeat(match.length));
  };
  search(CODE, ([, code = '', isProposed]) => (isProposed ? [] : (keyTargets(code, contents) ?? targetsNamed(code, names))));
  rest = rest.replace(/[\u00a0\u3000０-９Ａ-Ｚａ-ｚ～－]/g, (wide) => wide.normalize('NFKC'));
  search(QUOTED_COMMAND, () => []);
  for (const [kind, pattern] of NUMBERED)
    search(pattern, ([match]) =>
      numbersIn(match).flatMap((each): TargetId | [] => (kind === 'entry' && each > contents.lastIndex ? [] : `${kind} ${each}`)),
    );
  const lowerCase = rest.toLowerCase();
  const inProse = names.filter(({ name }) => lowerCase.includes(name.toLowerCase())).sort((a, b) => b.name.length - a.name.length);
  // Outside code, the article "a" and a bare number are no names.
  for (const { name } of inProse)
    search(wordPattern(name), ([word]) => (/^(?:a|\d+)$/.test(word) ? [] : targetsNamed(word, names)));
  found.sort((a, b) => a.start - b.start);
  return found.filter(({ targets }, i) =>
    targets.some((each) => !found.slice(0, i).some((earlier) => earlier.targets.includes(each))),
  );
}

interface Name {
  readonly name: string;
  readonly targets: readonly TargetId[];
  readonly ignoresCase?: boolean;
}

/** These names count in prose too. A key without a slash does not, because it may be an ordinary word. */
function namesOf({ memberCount, clients, keys }: RunContents): readonly Name[] {
  const keyOfSegment = new Map<string, string | undefined>();
  for (const key of keys) {
    const segment = key.slice(key.lastIndexOf('/') + 1);
    keyOfSegment.set(segment, keyOfSegment.has(segment) || segment === key ? undefined : key);
  }
  return [
    ...Array.from({ length: memberCount }, (_, i): Name => ({ name: memberName(i + 1), targets: [`member ${i + 1}`] })),
    ...clients.map(({ client, name }): Name => ({ name, targets: [`client ${client}`], ignoresCase: true })),
    ...[...keyOfSegment].flatMap(([name, key]): Name | [] => (key ? { name, targets: [`key ${key}`, `value ${key}`] } : [])),
  ].filter(({ name }) => name.trim() !== '' && !isStudentName(name));
}

function targetsNamed(word: string, names: readonly Name[]): readonly TargetId[] {
  return names.flatMap(({ name, targets, ignoresCase }) =>
    word === name || (ignoresCase && word.toLowerCase() === name.toLowerCase()) ? targets : [],
  );
}

function keyTargets(code: string, { keys }: RunContents): readonly TargetId[] | undefined {
  const pair = code.replace(' = ', '=');
  const key = keys.includes(code) ? code : keys.find((each) => pair.startsWith(`${each}=`));
  return key === undefined ? undefined : [`key ${key}`, `value ${pair}`];
}

/** Chinese has no word boundaries. After 已 or 未, a name such as 应用 is a verb. */
function wordPattern(name: string): RegExp {
  const before = /^\p{sc=Han}/u.test(name) ? '(?<![已未])' : "(?<![\\w\\p{sc=Latin}]|\\w[’'])";
  const after = /\p{sc=Han}$/u.test(name) ? '' : '(?![\\w\\p{sc=Latin}])';
  return new RegExp(before + escapeRegExp(name) + after, 'giu');
}

function numbersIn(list: string): readonly number[] {
  return [...list.matchAll(/(\d+)(?: ?(?:to|through|[–~到至-]) ?(\d+))?/gi)].flatMap(([, first, last = first]) =>
    Array.from({ length: Math.min(MAX_RANGE, Number(last) - Number(first) + 1) }, (_, i) => Number(first) + i),
  );
}

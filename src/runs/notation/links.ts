/**
 * Parses and prints sets of directed links: `1-3` is both directions, `1>3` one direction, `1,2-3,4,5` all links between two
 * groups, `1,2,3` all links within a group, and `all` every possible link. Parts are separated by spaces.
 */
import { type Links, linksAmong, MAX_MEMBERS, ordinalsUpTo } from '../../sim/index.ts';
import { errorAt, type Shape } from '../validation/shape.ts';

const PART = '([1-9](,[1-9])*[->][1-9](,[1-9])*|[1-9](,[1-9])+)';
const FORM = new RegExp(`^(all|${PART}( ${PART})*)?$`);
/** Long enough to list every link separately. */
const MAX_LENGTH = 4 * MAX_MEMBERS * MAX_MEMBERS;

export const LINKS: Shape<Links> = {
  check(json, context) {
    const links = typeof json === 'string' && json.length <= MAX_LENGTH && FORM.test(json) ? parse(json) : undefined;
    const isValid = links?.every(([from, to]) => from !== to) === true;
    return isValid ? undefined : errorAt(context, { code: 'kind', expected: 'links' });
  },
  read: (json) => parse(json as string), // as checked
  write: printLinks,
  schema: { type: 'string', pattern: FORM.source, maxLength: MAX_LENGTH },
};

/** Undefined if the text is not in this notation. */
export function linksIn(text: string): Links | undefined {
  return LINKS.check(text, { trail: undefined, ignored: [] }) === undefined ? LINKS.read(text) : undefined;
}

const ALL = ordinalsUpTo(MAX_MEMBERS);

function parse(text: string): Links {
  if (text === 'all') return linksAmong(ALL);
  return text.split(' ').flatMap((part) => {
    const [froms = [], tos] = part.split(/[->]/).map((side) => side.split(',').filter(Boolean).map(Number));
    if (tos === undefined) return linksAmong(froms);
    const pairs = froms.flatMap((from) => tos.map((to) => [from, to] as const));
    return part.includes('>') ? pairs : pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]);
  });
}

interface Group {
  readonly from: number[];
  readonly to: number[];
  readonly sign: '-' | '>';
}

/** Preserves the order of the links, so that parsing returns the same list. */
export function printLinks(links: Links): string {
  const members = [...new Set(links.flat())].sort((a, b) => a - b);
  if (members.length > 2 && String(links) === String(linksAmong(members))) {
    return members.length === MAX_MEMBERS ? 'all' : String(members);
  }
  const groups: Group[] = [];
  for (let at = 0; at < links.length;) {
    const [from, to] = links[at] as readonly [number, number]; // inside
    const back = links[at + 1];
    const sign = back?.[0] === to && back[1] === from ? '-' : '>';
    const last = groups.at(-1);
    if (last?.sign === sign && last.from[0] === from) last.to.push(to);
    else groups.push({ from: [from], to: [to], sign });
    at += sign === '-' ? 2 : 1;
  }
  const merged: Group[] = [];
  for (const group of groups) {
    const last = merged.at(-1);
    if (last?.sign === group.sign && String(last.to) === String(group.to)) last.from.push(...group.from);
    else merged.push(group);
  }
  return merged.map(({ from, sign, to }) => `${from}${sign}${to}`).join(' ');
}

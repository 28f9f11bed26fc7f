/** Names the active faults in a Chinese sentence. Faults that differ only in members, links or message types share a clause. */
import type { ActionDescription } from '../../view/index.ts';
import { NAMED_FAULTS, nameFaults } from '../en/actionTexts.ts';
import { actions } from './actions.ts';
import { messageActions } from './messageActions.ts';

type Faults = readonly ActionDescription[];

export function describeFaults(faults: Faults, isBlocking = false): string {
  if (faults.length === 0) return '';
  return isBlocking ? `${faultClause(faults)}，因此暂时无法继续。` : `当前故障：${faultClause(faults)}。`;
}

/** @param limit the number of clauses; further faults are only counted */
export function faultClause(faults: Faults, limit = NAMED_FAULTS): string {
  const groups = [...new Set(faults.map(keyOf))].map((key) => faults.filter((fault) => keyOf(fault) === key));
  const { named } = nameFaults(actions, groups.flatMap(merge), limit, '、');
  const more = groups.slice(limit).flat().length;
  return `${named.join('；')}${more === 0 ? '' : `；另有 ${more} 项故障`}`;
}

/** Faults with the same key share a clause. A fault on all links keeps its own, which says so. */
function keyOf({ is, text, members, links, variant }: ActionDescription): string {
  if (is === 'split') return is;
  const isEverywhere = is in messageActions && (links === 'all' || (variant === 'all' && members.length === 0));
  return `${is} ${isEverywhere} ${is === 'drop' || is === 'hold' ? '' : text}`;
}

/** Describes the faults of one key as one. */
function merge(faults: Faults): Faults {
  const [first, second] = faults;
  if (first === undefined || second === undefined) return faults;
  const { is } = first;
  const text = [...new Set(faults.map((fault) => fault.text))].join('、');
  if (is === 'split') return [{ is, text: '', members: [] }];
  const places = new Set(faults.map(({ members, links, variant }) => JSON.stringify([members, links, variant])));
  if (is in messageActions) return [places.size === 1 ? { ...first, text } : { is, text, members: [] }];
  if (is === 'cut' || is === 'slow') return [{ is, text, members: [], links: faults.flatMap(linksOf) }];
  const members = new Set(faults.flatMap((fault) => fault.members));
  return [{ is, text, members: [...members].sort(), variant: 'each' }];
}

function linksOf({ members: [from = 0, to = 0], variant }: ActionDescription): readonly (readonly [number, number])[] {
  const link = [from, to] as const;
  return variant === 'oneWay' ? [link] : [link, [to, from]];
}

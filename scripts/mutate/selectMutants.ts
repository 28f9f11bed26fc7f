/** Gives the mutants their ids, and selects those that the command line names. */
import type { Mutant } from './mutant.ts';
import { CAUGHT_UPSTREAM } from './mutantsCaughtUpstream.ts';
import { MISSED_UPSTREAM } from './mutantsMissedUpstream.ts';

export const GROUPS = ['caught-upstream', 'missed-upstream', 'drawn'] as const;
type Group = (typeof GROUPS)[number];

/** The groups' names in earlier releases, which the command line still accepts. */
const FORMER_NAMES: Readonly<Record<Group, string>> = { 'caught-upstream': '9.1', 'missed-upstream': '9.2', drawn: 'drawn' };

export interface GroupedMutant extends Mutant {
  readonly group: Group;
  /** The group and the number, such as `caught-upstream/3a`. */
  readonly id: string;
}

export function allMutants(drawn: readonly Mutant[]): readonly GroupedMutant[] {
  const byGroup = { 'caught-upstream': CAUGHT_UPSTREAM, 'missed-upstream': MISSED_UPSTREAM, drawn };
  return GROUPS.flatMap((group) => byGroup[group].map((one) => ({ ...one, group, id: `${group}/${one.number}` })));
}

/** Without a prefix, all are selected. @throws if a prefix selects none */
export function selectMutants(all: readonly GroupedMutant[], prefixes: readonly string[]): readonly GroupedMutant[] {
  const unmatched = prefixes.find((prefix) => !all.some((one) => hasPrefix(one, prefix)));
  if (unmatched !== undefined) throw new Error(`no mutant's id starts with "${unmatched}"; --list prints the ids`);
  return prefixes.length === 0 ? all : all.filter((one) => prefixes.some((prefix) => hasPrefix(one, prefix)));
}

function hasPrefix({ id, group, number }: GroupedMutant, prefix: string): boolean {
  return id.startsWith(prefix) || `${FORMER_NAMES[group]}/${number}`.startsWith(prefix);
}

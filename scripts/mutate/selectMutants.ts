/** Gives the mutants their ids, and selects those that the command line names. */
import type { Mutant } from './mutant.ts';
import { CAUGHT_UPSTREAM } from './mutantsCaughtUpstream.ts';
import { MISSED_UPSTREAM } from './mutantsMissedUpstream.ts';

export const GROUPS = ['caught-upstream', 'missed-upstream', 'drawn'] as const;
type Group = (typeof GROUPS)[number];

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
  const unmatched = prefixes.find((prefix) => !all.some(({ id }) => id.startsWith(prefix)));
  if (unmatched !== undefined) throw new Error(`no mutant's id starts with "${unmatched}"; --list prints the ids`);
  return prefixes.length === 0 ? all : all.filter(({ id }) => prefixes.some((prefix) => id.startsWith(prefix)));
}

/** Helpers for building a quorum status: voter lists per majority, and entry descriptions. */

import { ownConfig } from '../availability/index.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { quorumHalves } from '../frame/membership.ts';
import type { Half, Voter, VoterTally } from './types.ts';

export function nameEntry(frame: Frame, term: number, index: number): EntryText {
  return entryText(frame.texts, term, index) ?? { index, term, kind: 'other', key: '', value: '', call: 0 };
}

/** The majorities that a decision of `decider` needs, with each voter's state. */
export function halvesOf<State>(
  frame: Frame,
  decider: MemberFrame,
  stateOf: (member: MemberFrame) => State,
  counts: (state: State) => boolean,
  order: readonly State[],
): readonly Half<State>[] {
  return quorumHalves({ config: ownConfig(frame, decider) }).map(({ side, voters, needed }) => {
    const states = frame.members
      .filter((member) => voters.includes(member.ordinal))
      .map((member) => ({ member: member.ordinal, name: member.name, state: stateOf(member) }));
    return { side, needed, have: states.filter(({ state }) => counts(state)).length, voters: sortVoters(states, order) };
  });
}

/** Counts in the half of the configuration that is further from its majority. */
export function tallyOf<State>(halves: readonly Half<State>[]): Pick<VoterTally<State>, 'needed' | 'have' | 'voters' | 'joint'> {
  const [first = { needed: 1, have: 0, voters: [] }, second] = halves;
  const { needed, have, voters } = second && second.needed - second.have >= first.needed - first.have ? second : first;
  return { needed, have, voters, joint: second ? halves : [] };
}

const UNAVAILABLE = ['unreachable', 'blocked', 'paused', 'stopped', 'joining'];

/** Sorts by state, then by ordinal. The states that `order` lacks, those of voters that cannot take part, come last. */
export function sortVoters<State>(voters: readonly Voter<State>[], order: readonly State[]): readonly Voter<State>[] {
  const states: readonly unknown[] = [...order, ...UNAVAILABLE];
  return [...voters].sort((a, b) => states.indexOf(a.state) - states.indexOf(b.state) || a.member - b.member);
}

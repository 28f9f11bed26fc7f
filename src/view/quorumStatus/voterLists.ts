/** Helpers for building a quorum status: voter lists per majority, and entry descriptions. */

import { ownConfig } from '../availability/index.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import type { EntryText } from '../frame/logTypes.ts';
import { majoritiesOf, type QuorumTally } from '../frame/quorum.ts';
import type { ListedVoters, Voter } from './types.ts';

export function nameEntry(frame: Frame, term: number, index: number): EntryText {
  return entryText(frame.texts, term, index) ?? { index, term, kind: 'other', key: '', value: '', call: 0 };
}

/** Adds each voter's state to the tally of a decision. */
export function listVoters<State>(
  frame: Frame,
  decider: MemberFrame,
  tally: QuorumTally,
  stateOf: (member: MemberFrame) => State,
  order: readonly State[],
): ListedVoters<State> {
  const voterLists = majoritiesOf(ownConfig(frame, decider)).map(({ ordinals }) => {
    const voters = frame.members.filter(({ ordinal }) => ordinals.includes(ordinal));
    return sortVoters(
      voters.map((member) => ({ member: member.ordinal, name: member.name, state: stateOf(member) })),
      order,
    );
  });
  return { tally, voterLists };
}

const UNAVAILABLE = ['unreachable', 'blocked', 'paused', 'stopped', 'joining'];

/** Sorts by state, then by ordinal. The states that `order` lacks, those of voters that cannot take part, come last. */
export function sortVoters<State>(voters: readonly Voter<State>[], order: readonly State[]): readonly Voter<State>[] {
  const states: readonly unknown[] = [...order, ...UNAVAILABLE];
  return [...voters].sort((a, b) => states.indexOf(a.state) - states.indexOf(b.state) || a.member - b.member);
}

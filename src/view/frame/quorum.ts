/** Compares members with the majority that a decision needs, or with both majorities during joint consensus. Raft §6. */
import type { Configuration } from '../../sim/index.ts';
import type { ConfigFrame } from './configFrame.ts';

/** How many of one majority's `voters` count, and how many must. `side` is undefined outside joint consensus. */
export interface VoterCount {
  readonly have: number;
  readonly needed: number;
  readonly voters: number;
  readonly side: 'old' | 'new' | undefined;
}

/** How close some members are to a quorum. */
export interface QuorumTally {
  /** The ordinals of the voters among them, ascending. */
  readonly members: readonly number[];
  /** There is one for each majority, that of the old voters first. */
  readonly counts: readonly VoterCount[];
  /** The count that is further from its majority. */
  readonly limiting: VoterCount;
  readonly isMet: boolean;
}

/** A majority that has to agree. `voters` also counts those without a machine, which `ordinals` lacks. */
interface Majority extends Omit<VoterCount, 'have'> {
  readonly ordinals: readonly number[];
}

/** A frame's configuration, or the one that a member had at an event. */
type AnyConfig = ConfigFrame | Configuration;

export function majorityOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}

/** The voters of both halves of a configuration. */
export function voterOrdinalsOf({ voters, votersOutgoing }: AnyConfig): readonly number[] {
  return [...new Set([...voters, ...votersOutgoing])];
}

/** The majorities that every decision needs, the old one first. */
export function majoritiesOf(config: AnyConfig): readonly Majority[] {
  const isJoint = config.votersOutgoing.length > 0;
  function majority(side: Majority['side']): Majority {
    const ordinals = side === 'old' ? config.votersOutgoing : config.voters;
    if ('quorum' in config)
      return { side, ordinals, voters: ordinals.length, needed: side === 'old' ? config.quorumOutgoing : config.quorum };
    const voters = ordinals.length + (side === 'old' ? config.unplacedOutgoing : config.unplacedVoters);
    return { side, ordinals, voters, needed: config.isHalfQuorum ? Math.ceil(voters / 2) : majorityOf(voters) };
  }
  return isJoint ? [majority('old'), majority('new')] : [majority(undefined)];
}

/** The quorum size; during joint consensus, the larger of the two. */
export function quorumOf(config: ConfigFrame): number {
  return Math.max(...majoritiesOf(config).map(({ needed }) => needed));
}

export function tallyOf(config: AnyConfig, members: readonly number[]): QuorumTally {
  const majorities = majoritiesOf(config);
  const counts = majorities.map(({ ordinals, needed, voters, side }) => ({
    have: ordinals.filter((voter) => members.includes(voter)).length,
    needed,
    voters,
    side,
  }));
  const limiting = counts.reduce((a, b) => (b.needed - b.have >= a.needed - a.have ? b : a));
  const voting = members.filter((member) => majorities.some(({ ordinals }) => ordinals.includes(member)));
  return { members: voting.sort((a, b) => a - b), counts, limiting, isMet: limiting.have >= limiting.needed };
}

/** This is `isMet` without the rest of a tally, for the availability model, which asks very often. */
export function hasQuorum(config: AnyConfig, members: readonly { readonly ordinal: number }[]): boolean {
  return majoritiesOf(config).every(
    ({ ordinals, needed }) => ordinals.filter((voter) => members.some(({ ordinal }) => ordinal === voter)).length >= needed,
  );
}

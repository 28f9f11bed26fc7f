/** Quorum arithmetic for a configuration, including joint consensus. Raft §6. */
import { ordinalsUpTo } from '../../sim/index.ts';
import type { ConfigFrame } from './frame.ts';

export function initialConfig(members: number): ConfigFrame {
  const voters = ordinalsUpTo(members);
  const none: readonly number[] = [];
  return { index: 0, voters, votersOutgoing: none, learners: none, learnersNext: none, unplacedVoters: 0, unplacedOutgoing: 0 };
}

/** The quorum size; during joint consensus, the larger of the two. */
export function quorumOf(config: ConfigFrame): number {
  const { voters, votersOutgoing, unplacedVoters, unplacedOutgoing } = config;
  const incoming = quorumAmong(config, voters.length + unplacedVoters);
  return votersOutgoing.length === 0 ? incoming : Math.max(incoming, quorumAmong(config, votersOutgoing.length + unplacedOutgoing));
}

/** Whether these members include a quorum of the voters, in both halves during joint consensus. */
export function hasQuorum(config: ConfigFrame, members: readonly number[]): boolean {
  const { voters, votersOutgoing, unplacedVoters, unplacedOutgoing } = config;
  const holds = (half: readonly number[], unplaced: number) =>
    half.filter((voter) => members.includes(voter)).length >= quorumAmong(config, half.length + unplaced);
  return holds(voters, unplacedVoters) && (votersOutgoing.length === 0 || holds(votersOutgoing, unplacedOutgoing));
}

/** The quorum size for `count` voters. */
export function quorumAmong({ isHalfQuorum }: ConfigFrame, count: number): number {
  return isHalfQuorum ? Math.ceil(count / 2) : Math.floor(count / 2) + 1;
}

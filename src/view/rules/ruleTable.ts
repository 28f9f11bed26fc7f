/** The rules that decisions use, with their citations and the switches that remove them. */
import type { UnsafeSwitch } from '../../sim/index.ts';
import { SWITCH_EFFECTS } from '../frame/switchEffects.ts';
import type { UsedDepartureId } from './departures.ts';
import { RULE_SECTIONS, type RuleId, type RuleSection } from './figureRules.ts';

/** A rule or departure that a decision can use. */
export type AnyRule = RuleId | UsedDepartureId;

/** Where something is stated: in the Raft paper, in Ongaro's dissertation, or only in etcd, which has no sections. */
export interface Citation {
  readonly source: 'paper' | 'thesis' | 'etcd';
  readonly sections: readonly string[];
}

/** The sources that explanations cite besides rules. */
export type CitedTopic =
  'majority' | 'crashes' | 'leaderCompleteness' | 'membership' | 'learners' | 'compaction' | 'retries' | 'etcd';

const paper = (...sections: string[]): Citation => ({ source: 'paper', sections });
const thesis = (...sections: string[]): Citation => ({ source: 'thesis', sections });
const etcd: Citation = { source: 'etcd', sections: [] };

export const CITATIONS: Readonly<Record<AnyRule | CitedTopic, Citation>> = {
  persist: thesis('3.8'),
  voteTerm: paper('5.1'),
  voteOnce: paper('5.2'),
  voteUpToDate: paper('5.4.1'),
  appendTerm: paper('5.1'),
  appendPrev: paper('5.3'),
  appendConflict: paper('5.3'),
  appendNew: paper('5.3'),
  appendCommit: paper('5.3'),
  snapshotSend: paper('7'),
  snapshotTerm: paper('7'),
  snapshotRetain: paper('7'),
  snapshotReplace: paper('7'),
  apply: paper('5.3'),
  higherTerm: paper('5.1'),
  followerTimeout: paper('5.2'),
  startElection: paper('5.2'),
  winElection: paper('5.2'),
  leaderFound: paper('5.2'),
  candidateTimeout: paper('5.2'),
  heartbeat: paper('5.2'),
  clientCommand: paper('5.3'),
  replicate: paper('5.3'),
  appendSucceeded: paper('5.3'),
  appendFailed: paper('5.3'),
  leaderCommit: paper('5.3', '5.4.2'),

  persistedCommit: etcd,
  ignoredOldVote: etcd,
  leaderKnown: etcd,
  belowCommit: etcd,
  wholeSnapshot: etcd,
  configAtApply: etcd,
  staleMessage: etcd,
  preVote: thesis('9.6'),
  transfer: thesis('3.10'),
  noOp: paper('8'),
  campaignLost: etcd,
  separateHeartbeats: etcd,
  checkQuorum: thesis('4.2.3', '6.2'),
  forwarding: thesis('6.2'),
  readIndex: thesis('6.4'),
  sendBeforeFsync: thesis('10.2.1'),
  rejectionHints: paper('5.3'),

  majority: paper('2'),
  crashes: paper('5.5'),
  leaderCompleteness: paper('5.4'),
  membership: paper('6'),
  learners: thesis('4.2.1'),
  compaction: paper('7'),
  retries: paper('8'),
  etcd,
};

/** The sections of the paper that state the rules of a box, in order. */
export function paperSectionsOf(section: RuleSection): readonly string[] {
  const cited = RULE_SECTIONS[section].map((rule) => CITATIONS[rule]).filter(({ source }) => source === 'paper');
  return [...new Set(cited.flatMap(({ sections }) => sections))].sort();
}

/** The rules and departures that a switch removes or weakens. */
export function rulesRemovedBy(name: UnsafeSwitch): readonly AnyRule[] {
  return SWITCH_EFFECTS[name].rules;
}

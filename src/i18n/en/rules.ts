/** The Rules panel: the rules of Figure 2 and Figure 13 in our own words, and etcd's departures from them. */
import type { KindFields } from '../../runs/index.ts';
import type { AnyRule, Citation, RuleSection } from '../../view/index.ts';
import { list } from './lists.ts';
import { neutralUses } from './neutralUses.ts';
import { ruleUses } from './ruleUses.ts';

const sections: Readonly<Record<RuleSection, string>> = {
  state: 'State',
  requestVote: 'RequestVote',
  appendEntries: 'AppendEntries',
  installSnapshot: 'InstallSnapshot',
  allServers: 'All servers',
  followers: 'Followers',
  candidates: 'Candidates',
  leaders: 'Leaders',
};

/** `name` identifies a rule outside its section. */
const table: Readonly<Record<AnyRule, readonly [name: string, text: string]>> = {
  persist: ['Persist before responding', 'Save persistent state to disk before responding.'],
  voteTerm: ['No vote in an older term', 'Reject if term < currentTerm.'],
  voteOnce: ['One vote per term', 'Reject if votedFor names another candidate.'],
  voteUpToDate: ['Up-to-date check', 'Grant only if the candidate’s log is at least as up to date: last term, then length.'],
  appendTerm: ['No append from an older term', 'Reject if term < currentTerm.'],
  appendPrev: ['Consistency check', 'Reject unless the log has prevLogTerm at prevLogIndex.'],
  appendConflict: ['Truncate only at a conflict', 'Same index, different term: delete that entry and all after it.'],
  appendNew: ['Append new entries', 'Append the entries that the log lacks.'],
  appendCommit: ['Follower’s commit rule', 'If leaderCommit > commitIndex, take min(leaderCommit, last new index).'],
  snapshotSend: ['Send a snapshot', 'Sent if the entries that a follower needs are compacted.'],
  snapshotTerm: ['No snapshot from an older term', 'Stop if term < currentTerm.'],
  snapshotRetain: ['Keep a log that matches the snapshot', 'If the snapshot’s last index and term match, keep later entries.'],
  snapshotReplace: ['Install the snapshot', 'Otherwise discard the log and load the snapshot.'],
  apply: ['Apply committed entries', 'While lastApplied < commitIndex, apply the next entry.'],
  higherTerm: ['Adopt a higher term', 'Any message with a higher term: take that term, clear votedFor, become a follower.'],
  followerTimeout: ['Follower’s election timeout', 'No leader heard and no vote granted for an election timeout: campaign.'],
  startElection: ['Start an election', 'Increment currentTerm, vote for self, reset the timer, request votes.'],
  winElection: ['Win with a majority', 'Become leader only with a majority.'],
  leaderFound: ['Follow this term’s leader', 'AppendEntries from this term’s leader: become a follower.'],
  candidateTimeout: ['Candidate’s election timeout', 'Election timeout: campaign again.'],
  heartbeat: ['Send heartbeats', 'Send heartbeats from the election on, so that no follower times out.'],
  clientCommand: ['Append a proposal', 'Append a proposal, such as a client’s command; respond after applying the entry.'],
  replicate: ['Replicate from nextIndex', 'Send each follower the entries from its nextIndex on.'],
  appendSucceeded: ['Advance matchIndex', 'Accepted: advance the follower’s matchIndex and nextIndex.'],
  appendFailed: ['Lower nextIndex and retry', 'Logs do not match: lower the follower’s nextIndex and retry.'],
  leaderCommit: ['Leader’s commit rule', 'Commit up to N if a majority has matchIndex ≥ N and entry N is of currentTerm.'],

  persistedCommit: ['Persisted commit index', 'commitIndex is volatile in Figure 2. etcd saves it too, without an extra fsync.'],
  ignoredOldVote: ['Old vote requests are ignored', 'A vote request of an older term gets no response.'],
  leaderKnown: ['Known leader', 'A member that knows this term’s leader gives no new vote in this term.'],
  belowCommit: ['Append below the commit index', 'If prevLogIndex < commitIndex, the follower only acknowledges commitIndex.'],
  wholeSnapshot: ['Snapshot in one piece', 'One message, without offset and done.'],
  configAtApply: ['Configuration at apply', 'A configuration takes effect when it is applied, not when it is appended.'],
  staleMessage: [
    'Stale messages',
    'Ignored: a response of an older term or to an append that the leader has moved past, and a message for another role.',
  ],
  preVote: ['PreVote', 'Before raising its term, a member asks whether a majority would grant their votes.'],
  transfer: ['Leadership transfer', 'A leader can tell a follower that has caught up to campaign at once.'],
  noOp: ['No-op entry', 'A new leader appends an empty entry, so that earlier entries can commit. §8 has it; Figure 2 does not.'],
  campaignLost: ['Lost campaign', 'A candidate that can no longer win becomes a follower at once.'],
  separateHeartbeats: [
    'Separate heartbeats',
    'Heartbeats skip the consistency check, so their commit index is capped at matchIndex.',
  ],
  checkQuorum: [
    'CheckQuorum',
    'A leader that hears from no majority steps down. A member that hears from a leader ignores vote requests.',
  ],
  forwarding: ['Forwarding', 'A follower forwards a request to the leader instead of redirecting the client.'],
  readIndex: ['ReadIndex', 'A read gets no entry: the leader notes its commit index and confirms its leadership with heartbeats.'],
  sendBeforeFsync: ['Send before fsync', 'The leader sends entries while it writes them, and counts itself after its fsync.'],
  rejectionHints: ['Rejection hints', 'A rejection says where the logs may match, so nextIndex can skip whole terms.'],
};

export const rules = {
  sections,
  table,
  uses: ruleUses,
  neutralUses,
  members: (names: readonly string[]) => list(names),
  /** The short name and the full title of each source of a citation. */
  sources: {
    paper: ['Raft', 'In Search of an Understandable Consensus Algorithm (Extended Version)'],
    thesis: ['Dissertation', 'Diego Ongaro, Consensus: Bridging Theory and Practice'],
    etcd: ['etcd', 'This rule is etcd’s own, not part of Raft'],
  } satisfies Record<Citation['source'], [name: string, title: string]>,
  outcomes: { decided: 'Deciding rule', passed: 'Passed' },
  removedBy: (switches: string) => `Changed by ${switches}`,
  figure: 'Figure 2',
  showAll: 'All rules',
  departures: 'Departures from Figure 2',
  /** The popup of the label that names the kind of cluster. */
  kind: {
    setup: ({ boot, preVote, checkQuorum }: KindFields) =>
      `PreVote is ${preVote ? 'on' : 'off'}, and CheckQuorum is ${checkQuorum ? 'on' : 'off'}. ${
        boot === 'etcd'
          ? 'The logs begin with etcd’s own entries about the members.'
          : 'The members start without etcd’s bootstrap entries.'
      }`,
    differences: 'What still differs from Figure 2',
    noReply: ['No reply to an older term', 'A request of an older term gets no response. Figure 2 rejects it.'] as readonly [
      string,
      string,
    ],
    others: 'The Rules panel lists the other departures.',
  },
  steps: 'Figure 2, step by step',
  decidedBy: (member: string, time: string, names: readonly string[]) => `${member} at ${time}: ${names.join(' · ')}`,
  stoppedSince: (member: string) => `${member} (now down)`,
  whySent: (isInFlight: boolean, decision: string) => `${isInFlight ? 'Still in flight. ' : ''}Why it was sent: ${decision}`,
  decidingMembers: 'Members that decided in this step',
  hint: 'Step, or select a message, to see the rule that decides. Choose a rule to go to its use.',
  searching: (name: string) => `${name}: searching…`,
  noUse: {
    next: (name: string) => `${name}: no later use in this run so far.`,
    previous: (name: string) => `${name}: no earlier use in this run.`,
    any: (name: string) => `${name}: it has not decided a step of this run so far.`,
  },
  goTo: { next: (name: string) => `Next use: ${name}`, previous: (name: string) => `Previous use: ${name}` },
  state: {
    persistent: 'persistent',
    volatile: 'volatile',
    none: 'none',
    empty: 'empty',
    leaderOnly: 'leader only',
    logEnd: (index: number, term: number) => `to ${index} (term ${term})`,
    lost: 'lost',
    followDecision: 'Follow the deciding member',
    down: (member: string) => `${member} is down. Only the state on its disk remains.`,
    crash: (member: string, lost: readonly string[]) =>
      `A crash of ${member} now loses ${lost.length === 0 ? 'only' : `${lost.join(', ')} and`} volatile state.`,
  },
};

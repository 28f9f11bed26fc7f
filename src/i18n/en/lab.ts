/** Messages of the lab, where rules are removed or changed. */
import type { UnsafeSwitch } from '../../runs/index.ts';

interface SwitchTexts {
  /** The cluster's behaviour with the switch on. */
  readonly title: string;
  /** etcd's behaviour. */
  readonly rule: string;
  /** The premise of the verdict besides the rule, shown before the question; '' if nothing. */
  readonly premise: string;
  /** The damage that the rule prevents, or why the change is harmless. It gives the verdict away. */
  readonly purpose: string;
}

const switches: Readonly<Record<UnsafeSwitch, SwitchTexts>> = {
  'count-only-own-vote': {
    title: 'Count only your own vote',
    rule: 'A candidate needs the votes of a majority (Raft §5.2).',
    premise: '',
    purpose: 'Any two majorities share a member, and that member votes once per term, so a term has at most one leader.',
  },
  'skip-up-to-date-check': {
    title: 'Skip the up-to-date check',
    rule: 'A member rejects a candidate whose log is less up-to-date than its own (Raft §5.4.1).',
    premise: '',
    purpose: 'A majority has every committed entry, so a candidate that lacks one cannot win and overwrite it.',
  },
  'commit-old-term-entries': {
    title: 'Commit old-term entries by counting replicas',
    rule: 'A leader counts replicas only for entries of its own term (Raft §5.4.2).',
    premise: '',
    purpose: 'An entry of an earlier term can be on a majority and still be overwritten, as in Figure 8 of the paper.',
  },
  'forget-vote': {
    title: 'Forget the vote on restart',
    rule: 'A member writes its vote to disk before it responds (Raft Figure 2).',
    premise: '',
    purpose: 'Otherwise it could restart and vote again in the same term, and two candidates could both win.',
  },
  'no-fsync': {
    title: 'Skip fsync',
    rule: 'A member syncs entries to disk before it acknowledges them.',
    premise: 'A crash may be a power failure, on several members at once.',
    purpose: 'Committed writes then survive a power failure. With this switch, a crash loses the last second of writes.',
  },
  'half-is-quorum': {
    title: 'Take half of the members as a quorum',
    rule: 'A quorum is more than half of the voters.',
    premise: 'The cluster may have any number of voters.',
    purpose:
      'Two halves share no member, so both could elect a leader and commit. This matters only with an even number of voters.',
  },
  'local-read': {
    title: 'Serve reads from the leader’s memory',
    rule: 'A leader confirms with a majority that it still leads before it serves a read (ReadIndex, Raft §8).',
    premise: '',
    purpose: 'A partitioned leader may not know that it has been replaced, and would return old values.',
  },
  'answer-before-commit': {
    title: 'Respond before the commit',
    rule: 'A leader responds to a write only after it is committed and applied.',
    premise: '',
    purpose: 'Until a majority has the entry, one crash can lose it. Asynchronous replication takes that risk.',
  },
  'lease-read': {
    title: 'Serve reads on the leader’s lease',
    rule: 'etcd confirms reads with a round of heartbeats, and does not use Raft’s lease-based reads (thesis §6.4.1).',
    premise: 'The members’ clocks may run at different speeds.',
    purpose: 'Reads then do not depend on clocks. A leader with a slow clock trusts its lease long after it has been replaced.',
  },
  'no-joint-consensus': {
    title: 'Replace a member without joint consensus',
    rule: 'A change of more than one voter goes through a joint configuration (Raft §6).',
    premise: '',
    purpose: 'Members switch configuration at different times, and an old and a new majority may share no member.',
  },
  'skip-prev-log-check': {
    title: 'Skip the prevLogTerm check',
    rule: 'A follower accepts entries only if its preceding entry has the same term as the leader’s (Raft §5.3).',
    premise: '',
    purpose: 'By induction, two logs that share an entry are identical up to it. Otherwise stale entries stay and get applied.',
  },
  'raw-heartbeat-commit': {
    title: 'Send the full commit index in heartbeats',
    rule: 'The commit index in a heartbeat is at most the follower’s matchIndex.',
    premise:
      'Unlike in Figure 2, etcd’s heartbeat has no prevLogIndex or prevLogTerm. The follower adopts its commit index without a log check.',
    purpose:
      'Heartbeats have no log check, so a follower would commit stale entries that the leader has yet to overwrite. Figure 2 can send the full commit index, because its heartbeat is an AppendEntries, with the check.',
  },
  'always-truncate': {
    title: 'Truncate the log on every append',
    rule: 'A follower deletes entries only if they conflict with the new ones (Raft §5.3).',
    premise: '',
    purpose: 'A delayed or duplicated AppendEntries must not remove entries that the follower has acknowledged since.',
  },
  'applied-index-without-data': {
    title: 'Save the applied index without the data',
    rule: 'The store saves the applied index and the changes in one transaction.',
    premise: 'Unlike in Figure 2, a restarted etcd member applies only the entries after its saved applied index.',
    purpose:
      'Otherwise a restarted member skips an entry whose change was never saved, as in etcd 3.5.0 to 3.5.2. With this switch, every crash loses the last change.',
  },
  'read-before-first-commit': {
    title: 'Serve reads before the term’s first commit',
    rule: 'A new leader serves no reads until it has committed an entry of its own term (Raft §8).',
    premise: '',
    purpose: 'It has every committed entry, but until then does not know which ones are committed.',
  },
  'no-check-quorum': {
    title: 'Turn off CheckQuorum',
    rule: 'A leader steps down if it does not hear from a majority for an election timeout, and a member that hears a leader ignores candidates (thesis §6.2, §4.2.3).',
    premise: 'PreVote is on, and any link may fail while the others work.',
    purpose: 'This protects availability, not safety: a leader that cannot commit must make way for one that can.',
  },
  'revoke-without-quorum': {
    title: 'Revoke leases without checking leadership',
    rule: 'A member checks that it still leads before it revokes an expired lease.',
    premise: 'In etcd, a revocation is a proposal, and a member that has stepped down forwards proposals to the new leader.',
    purpose: 'Only the current leader sees keep-alives, so a former leader would revoke leases that are still being renewed.',
  },
  'longest-log-wins': {
    title: 'Compare only the lengths of logs',
    rule: 'A voter compares the terms of the last entries, and only if they are equal the lengths of the logs (Raft §5.4.1).',
    premise: '',
    purpose: 'A long log of old, uncommitted entries could win and overwrite a committed entry of a later term.',
  },
  'last-term-only': {
    title: 'Compare only the last terms of logs',
    rule: 'A voter compares the terms of the last entries, and only if they are equal the lengths of the logs (Raft §5.4.1).',
    premise: '',
    purpose: 'A shorter log with the same last term can lack a committed entry.',
  },
  'never-step-down': {
    title: 'Stay leader in a higher term',
    rule: 'A member that sees a higher term adopts it and becomes a follower (Raft §5.1).',
    premise: '',
    purpose: 'Otherwise it leads a term that it never won, and which may have a leader already.',
  },
  'match-from-log-length': {
    title: 'Set matchIndex to the leader’s last index',
    rule: 'A successful response confirms only the entries up to the end of its request (Raft Figure 2).',
    premise: '',
    purpose: 'The leader’s log may have grown since, and it would commit entries that no majority has.',
  },
  'keep-match-index': {
    title: 'Keep matchIndex when re-elected',
    rule: 'A new leader resets each follower’s matchIndex to 0.',
    premise:
      'Unlike in Figure 2, etcd’s heartbeat carries min(commitIndex, matchIndex[i]), and the follower commits up to that index without a log check.',
    purpose:
      'Another leader may have overwritten entries in between, so the logs may no longer match up to the old value, and a heartbeat would make the follower commit a stale entry. In Figure 2 the change is harmless: the old value covers only entries of earlier terms, which are never committed by counting replicas.',
  },
  'obey-old-leader': {
    title: 'Accept AppendEntries of an older term',
    rule: 'A member does not accept a request of an older term (Raft §5.1).',
    premise: '',
    purpose: 'A replaced leader could overwrite entries that its successor has committed.',
  },
  'append-clears-vote': {
    title: 'Clear votedFor on AppendEntries',
    rule: 'A member keeps its vote for the whole term (Raft §5.2).',
    premise: 'As in Figure 2, and unlike in etcd, knowing the term’s leader does not keep a member from voting.',
    purpose: 'Otherwise it could vote again in the same term, and elect a second leader.',
  },
  'count-stale-votes': {
    title: 'Count votes of earlier terms',
    rule: 'A candidate counts only votes of its current term (Raft §5.2).',
    premise: '',
    purpose: 'The sender of a delayed vote may vote for another candidate in this term, and both could win.',
  },
  'strictly-newer-log': {
    title: 'Vote only for a strictly newer log',
    rule: 'A candidate’s log only needs to be as up-to-date as the voter’s (Raft §5.4.1).',
    premise: '',
    purpose: 'Refusing a vote is always safe, but members with equal logs could never elect each other.',
  },
  'keep-vote': {
    title: 'Keep votedFor in a new term',
    rule: 'A vote holds for one term, so a new term clears it (Raft Figure 2).',
    premise: '',
    purpose: 'Otherwise members refuse new candidates because of old votes. Nothing is lost, but every election can fail.',
  },
  'commit-scan-stops': {
    title: 'End the commit scan at an old-term entry',
    rule: 'Committing an entry of the leader’s term commits all earlier entries (Raft §5.4.2).',
    premise: '',
    purpose: 'Committing less is safe, but one uncommitted entry of an older term would block all later ones.',
  },
  'term-and-length': {
    title: 'Compare both last term and length',
    rule: 'A voter compares the terms of the last entries, and only if they are equal the lengths of the logs (Raft §5.4.1).',
    premise: '',
    purpose: 'The stricter check is safe, but a member with a longer log and one with a later last term would refuse each other.',
  },
  'next-index-from-1': {
    title: 'Start nextIndex at 1',
    rule: 'A new leader starts each nextIndex just after its last entry (Raft §5.3).',
    premise: '',
    purpose:
      'nextIndex is only a guess: followers keep matching entries, and commits depend on matchIndex. Starting at 1 costs bandwidth, because the leader resends entries that followers have, or a whole snapshot once it has compacted its log.',
  },
  'ignore-rejection-hint': {
    title: 'Ignore the hint in a rejection',
    rule: 'After a rejection, etcd moves nextIndex back as far as the follower’s hint says.',
    premise: '',
    purpose:
      'Going back by one, as Figure 2 does, finds the same matching entry. It costs one round trip for each entry. Raft §5.3 suggests a similar optimization, with a different hint.',
  },
};

export const lab = {
  title: 'Lab: change a rule',
  about: (count: number) =>
    `Each of these ${count} switches changes one rule. Is the result unsafe (an invariant can be violated), stuck (safe, but a connected majority may never commit) or harmless (only extra work)? Predict, then watch the run.`,
  groups: {
    state: 'State',
    requestVote: 'RequestVote',
    appendEntries: 'AppendEntries',
    allServers: 'All servers',
    candidates: 'Candidates',
    leaders: 'Leaders',
    etcdReplication: 'etcd’s heartbeats and rejection hints',
    beyond: 'Beyond Figure 2',
  },
  original: 'Original',
  changed: 'Changed',
  predict: 'Predict',
  predictOf: (title: string) => `Predict: ${title}`,
  premise: 'Premise: ',
  question: 'What is the worst that can happen?',
  verdicts: { unsafe: 'Unsafe', stuck: 'Stuck', harmless: 'Harmless' },
  result: (isCorrect: boolean, verdict: string) => `${isCorrect ? 'Correct:' : 'No, the answer is'} ${verdict.toLowerCase()}.`,
  whyNeeded: 'Why the original rule is needed: ',
  watchRun: 'Watch it happen',
  watchCost: 'Watch what it costs',
  conflict: (name: string, replaced: string) => `${replaced} is now off, because ${name} changes the same rule.`,
  onPaperCluster: ' (on the Raft paper’s cluster)',
  selected: (names: readonly string[]) => {
    if (names.length === 0) return 'No switch selected';
    return names.length > 3 ? `${names.length} switches selected` : `Selected: ${names.join(', ')}`;
  },
  start: 'Start a new cluster',
  switches,
};

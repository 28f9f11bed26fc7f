/** Mutants that etcd-io/raft's data-driven test files detect. They are bugs of the engine, and not of the file runner. */
import { edit, type Mutant, mutant } from './mutant.ts';

export const CAUGHT_UPSTREAM: readonly Mutant[] = [
  mutant(
    'a leader counts its own acknowledgement at once',
    'replication.ts',
    '  send(raft, acknowledgement);\n',
    `  for (const peer of raft.tracker.progress) {
    if (peer.id === raft.id) {
      peer.matchIndex = acknowledgement.index;
      peer.nextIndex = acknowledgement.index + 1;
    }
  }
  maybeCommit(raft);
`,
  ),
  mutant(
    'a candidate counts its own vote at once',
    'election.ts',
    '      send(raft, own);\n',
    '      own.from = id;\n      handleVoteResponse(raft, own);\n',
  ),
  mutant(
    'rejections leave before the disk is synced',
    'send.ts',
    'raft.rules.waitsForDisk(type))',
    '(raft.rules.waitsForDisk(type) && !message.reject))',
  ),
  mutant(
    'mustSync for a change of the commit index',
    'rules.ts',
    '|| now.term !== before.term;',
    '|| now.term !== before.term || now.commit !== before.commit;',
  ),
  mutant('mustSync for a snapshot', 'ready.ts', 'const mustSync = ', 'const mustSync = snapshot !== undefined || '),
  mutant('Vote printed at 0', 'describe.ts', "hardState.vote === ZERO_ID ? '' : ", ''),
  mutant(
    'Commit left out at 0',
    'describe.ts',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the engine's source
    'Term:${hardState.term}${vote} Commit:${hardState.commit}`',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the engine's source
    "Term:${hardState.term}${vote}${hardState.commit === 0 ? '' : ` Commit:${hardState.commit}`}`",
  ),
  mutant(
    'commit broadcasts are coalesced',
    'send.ts',
    '    raft.messages.push(message);',
    `    if (type === 'MsgApp' && message.entries.length === 0) {
      raft.messages = raft.messages.filter((one) => one.type !== 'MsgApp' || one.to !== message.to || one.entries.length > 0);
    }
    raft.messages.push(message);`,
  ),
  mutant('an append after every acknowledgement', 'leader.ts', ' && canBumpCommit(peer, raft.log.committed)) {', ') {'),
  mutant(
    'never an append for the commit index alone',
    'leader.ts',
    ' && canBumpCommit(peer, raft.log.committed)) {',
    ' && false) {',
  ),
  mutant('sentCommit not set with a snapshot', 'progress.ts', '  progress.sentCommit = index;\n', ''),
  mutant(
    'appends are broadcast in descending order',
    'replication.ts',
    '  const peers = raft.tracker.progress;\n',
    '  const peers = raft.tracker.progress.toReversed();\n',
  ),
  mutant(
    'heartbeats are broadcast in descending order',
    'replication.ts',
    '  for (const peer of raft.tracker.progress) {\n    if (peer.id === raft.id) continue;',
    '  for (const peer of raft.tracker.progress.toReversed()) {\n    if (peer.id === raft.id) continue;',
  ),
  mutant(
    'votes are asked for in descending order',
    'election.ts',
    'of allVoters(raft.tracker.config)) {',
    'of allVoters(raft.tracker.config).toReversed()) {',
  ),
  mutant(
    'a pre-candidate keeps its leader',
    'roles.ts',
    "  raft.lead = ZERO_ID;\n  raft.role = 'StatePreCandidate';",
    "  raft.role = 'StatePreCandidate';",
  ),
  mutant(
    'a granted pre-vote is recorded as a vote',
    'election.ts',
    '  if (isGranted && !isPreVote) {',
    '  if (isGranted) raft.vote = message.from;\n  if (isGranted && !isPreVote) {',
  ),
  mutant(
    'a pre-vote for a later term is refused when the vote is taken',
    'election.ts',
    'isPreVote && message.term > raft.term)',
    'false)',
  ),
  mutant(
    'a pre-vote request carries the present term',
    'election.ts',
    'const term = isPreVote ? raft.term + 1 : raft.term;',
    'const term = Math.max(1, raft.term);',
  ),
  mutant(
    'a granted pre-vote carries the own term',
    'election.ts',
    'answer.term = isGranted ? message.term : raft.term;',
    'answer.term = Math.max(1, raft.term);',
  ),
  mutant(
    'a rejection carries the term asked for',
    'election.ts',
    'answer.term = isGranted ? message.term : raft.term;',
    'answer.term = message.term;',
  ),
  mutant(
    'a granted pre-vote raises the term',
    'step.ts',
    "if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject)) return true;",
    "if (type === 'MsgPreVote') return true;",
  ),
  mutant(
    'a pre-vote request raises the term',
    'step.ts',
    "if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject)) return true;",
    "if (type === 'MsgPreVoteResp' && !message.reject) return true;",
  ),
  mutant('log lines print the term asked for', 'election.ts', 'type, id, raft.term]', 'type, id, term]'),
  mutant('a lease without a leader', 'rules.ts', 'return checkQuorum && lead !== ZERO_ID && ', 'return checkQuorum && '),
  mutant(
    'a request that meets a lease is answered',
    'step.ts',
    "'leaseNotExpired', [...voteLine(raft, message), electionTicks - raft.electionElapsed]);\n",
    `'leaseNotExpired', [...voteLine(raft, message), electionTicks - raft.electionElapsed]);
      const refusal = createMessage(type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp', message.from);
      refusal.term = Math.max(1, raft.term);
      refusal.reject = true;
      send(raft, refusal);
`,
  ),
  mutant(
    'a leader does not hold its own lease',
    'step.ts',
    'if (raft.rules.isLeaseHeld(',
    "if (raft.role !== 'StateLeader' && raft.rules.isLeaseHeld(",
  ),
  mutant(
    'a lower-term append or heartbeat is not answered',
    'step.ts',
    "    send(raft, createMessage('MsgAppResp', message.from));\n",
    '',
  ),
  mutant(
    'the answer to a lower-term append has an index',
    'step.ts',
    "    send(raft, createMessage('MsgAppResp', message.from));\n",
    "    const late = createMessage('MsgAppResp', message.from);\n    late.index = raft.log.committed;\n    send(raft, late);\n",
  ),
  mutant(
    'a lower-term append is logged as well as answered',
    'step.ts',
    "    send(raft, createMessage('MsgAppResp', message.from));\n",
    "    writeLine(raft.lines, INFO, 'lowerTerm', [raft.id, raft.term, type, message.from, message.term]);\n    send(raft, createMessage('MsgAppResp', message.from));\n",
  ),
  mutant(
    'a heartbeat tick beats before it checks the quorum',
    'raft.ts',
    '  raft.heartbeatElapsed++;\n',
    `  raft.heartbeatElapsed++;
  if (raft.heartbeatElapsed >= raft.config.heartbeatTicks) {
    raft.heartbeatElapsed = 0;
    stepOnTick(raft, createMessage('MsgBeat', ZERO_ID, raft.id));
  }
`,
  ),
  mutant(
    'a passed check leaves the activity flags',
    'leader.ts',
    '  for (const peer of raft.tracker.progress) if (peer.id !== raft.id) peer.recentActive = false;',
    "  if (raft.role !== 'StateLeader') for (const peer of raft.tracker.progress) if (peer.id !== raft.id) peer.recentActive = false;",
  ),
  mutant(
    'an acknowledgement of the match index does not end the probing',
    'leader.ts',
    "maybeUpdate(peer, index) || (peer.matchIndex === index && peer.state === 'StateProbe');",
    'maybeUpdate(peer, index);',
  ),
  mutant(
    'no append to a probing peer that is caught up after its heartbeat response',
    'leader.ts',
    " || peer.state === 'StateProbe') sendAppend",
    ') sendAppend',
  ),
  mutant(
    'an append after every heartbeat response',
    'leader.ts',
    "if (peer.matchIndex < lastIndex(raft.log) || peer.state === 'StateProbe') sendAppend",
    'sendAppend',
  ),
  mutant(
    'the send that fills the window does not pause',
    'progress.ts',
    'progress.msgAppFlowPaused = inflightsFull(progress.inflights);',
    'progress.msgAppFlowPaused = false;',
  ),
  mutant(
    'entries go into a full window',
    'replication.ts',
    "const isThrottled = peer.state === 'StateReplicate' && inflightsFull(peer.inflights);",
    'const isThrottled = false;',
    edit('inflights.ts', "  if (inflightsFull(inflights)) throw new RaftPanic('cannot add into a Full inflights');\n", ''),
    edit('inflights.ts', 'const capacity = Math.min(inflights.size, ', 'const capacity = Math.max(0, '),
  ),
  mutant(
    'a heartbeat response does not end the pause',
    'leader.ts',
    '  peer.recentActive = true;\n  peer.msgAppFlowPaused = false;\n',
    '  peer.recentActive = true;\n',
  ),
  mutant('acknowledgements do not free the window', 'leader.ts', '  else freeInflightsTo(peer.inflights, index);\n', ''),
  mutant('a heartbeat carries the whole commit index', 'rules.ts', 'return Math.min(matchIndex, committed)', 'return committed'),
  mutant(
    'recovery from a snapshot is measured by the pending index',
    'leader.ts',
    'if (peer.matchIndex + 1 < firstIndex(raft.log)) return;',
    'if (peer.matchIndex < peer.pendingSnapshot) return;',
  ),
  mutant(
    'becoming Replicate leaves the next index',
    'progress.ts',
    "  enterState(progress, 'StateReplicate');\n  progress.nextIndex = progress.matchIndex + 1;\n",
    "  enterState(progress, 'StateReplicate');\n",
  ),
  mutant(
    '"recovered" shows the new state',
    'leader.ts',
    "  if (isEnabled(raft.lines, DEBUG)) writeLine(raft.lines, DEBUG, 'snapshotRecovered', [raft.id, peer.id, describeProgress(peer)]);\n  becomeProbe(peer);\n",
    "  becomeProbe(peer);\n  if (isEnabled(raft.lines, DEBUG)) writeLine(raft.lines, DEBUG, 'snapshotRecovered', [raft.id, peer.id, describeProgress(peer)]);\n",
  ),
  mutant(
    '"paused sending" shows the old state',
    'replication.ts',
    "  becomeSnapshot(peer, snapshot.index);\n  if (isEnabled(lines, DEBUG)) writeLine(lines, DEBUG, 'pausedReplication', [raft.id, peer.id, describeProgress(peer)]);\n",
    "  if (isEnabled(lines, DEBUG)) writeLine(lines, DEBUG, 'pausedReplication', [raft.id, peer.id, describeProgress(peer)]);\n  becomeSnapshot(peer, snapshot.index);\n",
  ),
  mutant('a new peer is probed after the last index', 'confChange.ts', 'Math.max(context.lastIndex, 1)', 'context.lastIndex + 1'),
  mutant('a new peer counts as silent', 'progress.ts', '    recentActive: true,', '    recentActive: false,'),
  mutant(
    'after an election everybody counts as active',
    'progress.ts',
    '  progress.recentActive = false;',
    '  progress.recentActive = true;',
  ),
  mutant(
    'the leader does not backtrack by terms',
    'leader.ts',
    'if (message.logTerm > 0) hint =',
    'if (message.logTerm < 0) hint =',
  ),
  mutant(
    'the follower does not backtrack by terms',
    'follower.ts',
    'const hint = findConflictByTerm(log, Math.min(message.index, lastIndex(log)), message.logTerm);',
    'const guess = Math.min(message.index, lastIndex(log));\n    const hint = { index: guess, term: termAt(log, guess) ?? 0 };',
  ),
  mutant(
    'the follower backtracks from beyond its log',
    'follower.ts',
    'Math.min(message.index, lastIndex(log)), message.logTerm',
    'message.index, message.logTerm',
  ),
  mutant(
    'a rejection names the guess as its index',
    'follower.ts',
    '    answer.index = message.index;\n',
    '    answer.index = hint.index;\n',
  ),
  mutant(
    'a rejection guesses the last index',
    'follower.ts',
    'answer.rejectHint = hint.index;',
    'answer.rejectHint = lastIndex(log);',
  ),
  mutant('a rejection does not tell the term of the guess', 'follower.ts', '    answer.logTerm = hint.term;\n', ''),
  mutant(
    'nothing follows an accepted acknowledgement',
    'leader.ts',
    '  if (peer.id !== raft.id) while (sendAppend(raft, peer, false));\n',
    '',
  ),
  mutant(
    'a refused conf change leaves no entry',
    'proposals.ts',
    '      admitted[i] = REFUSED_CHANGE;\n',
    '      admitted.splice(i, 1);\n',
    edit(
      'proposals.ts',
      "  if (!appendEntries(raft, admitConfChanges(raft, message.entries))) return 'proposalDropped';",
      "  const admitted = admitConfChanges(raft, message.entries);\n  if (admitted.length === 0) return undefined;\n  if (!appendEntries(raft, admitted)) return 'proposalDropped';",
    ),
  ),
  mutant(
    'a refused conf change reports an error',
    'proposals.ts',
    "  if (!appendEntries(raft, admitConfChanges(raft, message.entries))) return 'proposalDropped';\n",
    "  const admitted = admitConfChanges(raft, message.entries);\n  if (!appendEntries(raft, admitted) || admitted !== message.entries) return 'proposalDropped';\n",
  ),
  mutant(
    'new peers are not probed',
    'applyConfChange.ts',
    '  else for (const peer of raft.tracker.progress) probe(raft, peer);\n',
    '',
  ),
  mutant(
    'a conf change acts when it is proposed',
    'proposals.ts',
    '    } else raft.pendingConfIndex = lastIndex(raft.log) + i + 1;',
    '    } else {\n      raft.pendingConfIndex = lastIndex(raft.log) + i + 1;\n      applyConfChange(raft, change);\n    }',
    edit(
      'proposals.ts',
      "import { makeEntry } from './entry.ts';",
      "import { applyConfChange } from './configuration.ts';\nimport { makeEntry } from './entry.ts';",
    ),
  ),
  mutant(
    'a removed leader counts in the quorum',
    'applyConfChange.ts',
    '  installConfig(raft.tracker, membership.config, [...membership.progress]);\n',
    `  const own = findProgress(raft.tracker, raft.id);
  installConfig(raft.tracker, membership.config, [...membership.progress]);
  if (raft.role === 'StateLeader' && own && !findProgress(raft.tracker, raft.id)) raft.tracker.incoming.push(own);
`,
  ),
  mutant(
    'a removed leader sends no heartbeats',
    'raft.ts',
    "  if (raft.role !== 'StateLeader' || raft.heartbeatElapsed",
    "  if (findProgress(raft.tracker, raft.id) === undefined) return;\n  if (raft.role !== 'StateLeader' || raft.heartbeatElapsed",
  ),
  mutant(
    'a removed leader takes proposals',
    'proposals.ts',
    "  if (findProgress(raft.tracker, raft.id) === undefined) return 'proposalDropped';\n",
    '',
  ),
  mutant(
    'a removed leader logs that it refuses',
    'proposals.ts',
    "  if (findProgress(raft.tracker, raft.id) === undefined) return 'proposalDropped';\n",
    "  if (findProgress(raft.tracker, raft.id) === undefined) {\n    writeLine(raft.lines, INFO, 'noLeaderForProposal', [raft.id, raft.term]);\n    return 'proposalDropped';\n  }\n",
  ),
  mutant(
    'a leader that steps down on removal follows itself',
    'applyConfChange.ts',
    'becomeFollower(raft, raft.term, ZERO_ID);',
    'becomeFollower(raft, raft.term, raft.id);',
  ),
  mutant(
    'a leader that steps down on removal raises its term',
    'applyConfChange.ts',
    'becomeFollower(raft, raft.term, ZERO_ID);',
    'becomeFollower(raft, raft.term + 1, ZERO_ID);',
  ),
  mutant(
    'commits ignore the outgoing half',
    'tracker.ts',
    'return tracker.outgoing.length === 0 ? incoming : Math.min(incoming, halfIndex(rules, tracker.outgoing));',
    'return incoming;',
  ),
  mutant(
    'votes are asked of the incoming half only',
    'tracker.ts',
    '  return [...new Set([...config.voters, ...config.votersOutgoing])].sort(byText);',
    '  return config.voters;',
  ),
  mutant(
    'answers from strangers are no error',
    'raft.ts',
    "findProgress(raft.tracker, message.from) === undefined) return 'peerNotFound';",
    'findProgress(raft.tracker, message.from) === undefined) return undefined;',
  ),
  mutant('learners do not vote', 'election.ts', 'const isFree = ', 'const isFree = !raft.isLearner && '),
  mutant(
    'forwarded proposals carry a term',
    'send.ts',
    "if (type !== 'MsgProp' && type !== 'MsgReadIndex') message.term",
    "if (type !== 'MsgReadIndex') message.term",
  ),
  mutant(
    'a transfer to a peer with the whole log waits',
    'leader.ts',
    '  if (peer.matchIndex === lastIndex(raft.log)) {\n    sendTimeoutNow(raft, peer.id);\n    writeLine(lines',
    '  if (peer.matchIndex > lastIndex(raft.log)) {\n    sendTimeoutNow(raft, peer.id);\n    writeLine(lines',
  ),
  mutant(
    'forgetting the leader restarts the election timer',
    'follower.ts',
    '    raft.lead = ZERO_ID;\n  }',
    '    raft.lead = ZERO_ID;\n    raft.electionElapsed = 0;\n  }',
  ),
  mutant(
    'the leader is forgotten under lease reads as well',
    'follower.ts',
    "if (raft.config.readOnlyOption === 'leaseBased') {",
    'if (raft.config.readOnlyOption === undefined) {',
  ),
  mutant(
    'a leader that is to forget the leader steps down',
    'leader.ts',
    "    case 'MsgForgetLeader':\n      return undefined;",
    "    case 'MsgForgetLeader':\n      becomeFollower(raft, raft.term, ZERO_ID);\n      return undefined;",
  ),
  mutant(
    'a candidate that is to forget the leader becomes a follower',
    'follower.ts',
    "    case 'MsgTimeoutNow':\n      writeLine(raft.lines, DEBUG, 'ignoredTimeoutNow'",
    "    case 'MsgForgetLeader':\n      becomeFollower(raft, raft.term, ZERO_ID);\n      break;\n    case 'MsgTimeoutNow':\n      writeLine(raft.lines, DEBUG, 'ignoredTimeoutNow'",
  ),
  mutant(
    'the storage answers only writes of new entries',
    'ready.ts',
    'if (unstableCount(raft.log.unstable) > 0 || snapshot !== undefined) return [',
    'if (hasNextUnstableEntries(raft.log.unstable) || snapshot !== undefined) return [',
  ),
  mutant(
    'a storage write carries a hard state that has not changed',
    'ready.ts',
    '    append.snapshot = snapshot;\n',
    `    else {
      append.term = raft.term;
      append.vote = raft.vote;
      append.commit = raft.log.committed;
    }
    append.snapshot = snapshot;
`,
  ),
  mutant(
    'an answer of an older term trims the unstable log',
    'step.ts',
    "    if (message.index !== 0) writeLine(raft.lines, INFO, 'lowerTermStorageAppend', [raft.id, raft.term, message.term]);\n",
    '    if (message.index !== 0) stableTo(raft.lines, raft.log.unstable, message.logTerm, message.index);\n',
  ),
  mutant(
    'an answer of another term’s entry trims the unstable log',
    'unstable.ts',
    '  if (known !== term) {',
    '  if (known < 0) {',
  ),
  mutant(
    'replaced entries count as written',
    'unstable.ts',
    '    unstable.offset = first;\n    unstable.offsetInProgress = first;\n',
    '    unstable.offset = first;\n    unstable.offsetInProgress = Math.min(unstable.offsetInProgress, first + entries.length - from);\n',
  ),
  mutant(
    'entries are handed out before a pending snapshot',
    'log.ts',
    'if (log.applyingPaused || log.unstable.snapshot !== undefined) return false;',
    'if (log.applyingPaused) return false;',
  ),
  mutant(
    'the term of a pending snapshot is not known',
    'unstable.ts',
    '  return unstable.snapshot?.index === index ? unstable.snapshot.term : undefined;',
    '  return undefined;',
  ),
  mutant(
    'the printed log shows what is not stored',
    'src/cli/conformance/interactionCommands.ts',
    '  write(environment.output, describeEntries(entries.value));',
    '  const { unstable } = node.raft.log;\n  write(environment.output, describeEntries([...entries.value, ...unstable.entries.slice(unstable.head)]));',
  ),
  mutant(
    'operations take effect in descending order',
    'confChange.ts',
    'for (const { type, nodeId } of operations) {\n    if',
    'for (const { type, nodeId } of operations.toReversed()) {\n    if',
  ),
  mutant(
    'a demotion forgets the progress',
    'confChange.ts',
    '  // Still a voter of the outgoing half',
    '  progress.matchIndex = 0;\n  progress.nextIndex = 1;\n  // Still a voter of the outgoing half',
  ),
  mutant(
    'an outgoing voter becomes a learner at once',
    'confChange.ts',
    '  if (draft.outgoing.includes(id)) insert(draft.learnersNext, id);\n  else {',
    '  {',
  ),
  mutant(
    'no voters commit nothing',
    'quorum.ts',
    'if (count === 0) return Number.POSITIVE_INFINITY;',
    'if (count === 0) return 0;',
  ),
  mutant(
    'no voters win nothing',
    'quorum.ts',
    "if (voters.length === 0) return 'VoteWon';",
    "if (voters.length === 0) return 'VotePending';",
  ),
  mutant(
    'who has not answered counts as infinite',
    'tracker.ts',
    '(voters[i] as MemberId) ?? 0;',
    '(voters[i] as MemberId) ?? Number.POSITIVE_INFINITY;',
  ),
  mutant(
    'an error hides the log lines',
    'src/cli/conformance/interactionCommands.ts',
    '    write(output, error);\n',
    '    return error;\n',
  ),
];

/** The two lines of a step: who does what, in the present tense, and the values that it has compared. */
import { memberName as name } from '../../base/index.ts';
import {
  type ComparisonSign,
  type CountMark,
  countedEntry,
  countedMembers,
  countOf,
  type IndexRange,
  type MarkedCell,
  type RuleUseOf,
  ruleUseIn,
  tallyOf,
} from '../../view/index.ts';
import { list, plural } from './lists.ts';
import {
  backUpMethodOf,
  isMajority,
  type Members,
  matchedEntryOf,
  type StepActTexts,
  type StepLines,
  type StepUseTexts,
  type StepWording,
} from './stepWording.ts';
import { duration } from './whyWording.ts';

const verb = ({ isPlural }: Members, one: string, many = one.slice(0, -1)): string => (isPlural ? many : one);
/** The members with the form of the verb that agrees with them. */
const does = (members: Members, one: string, many?: string): string => `${members.names} ${verb(members, one, many)}`;
const has = (members: Members): string => does(members, 'has', 'have');
const itHas = ({ isPlural }: Members): string => (isPlural ? 'they have' : 'it has');
const its = ({ isPlural }: Members): string => (isPlural ? 'their' : 'its');
const names = (members: readonly number[]): string => list(members.map(name));

function entries({ first, last }: IndexRange): string {
  return first === last ? `entry ${first}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
}

function share({ counts }: Pick<CountMark, 'counts'>): string {
  return list(counts.map(({ have, voters, side }) => `${have} of ${voters}${side ? ` ${side}` : ''}`));
}

const place = ({ index }: { readonly index: number }, { words }: StepWording): string =>
  `${words('prevLogIndex', 'entry')} ${index}`;
const preVote = ({ words }: StepWording): string => words('pre-vote', 'trial vote');

function timeout(use: RuleUseOf<'followerTimeout' | 'candidateTimeout'>, w: StepWording): StepLines {
  const { all, same } = w;
  const election = ruleUseIn(w.decision, 'startElection');
  const next = election ? `${verb(all, 'runs')} for term ${election.term}` : `${verb(all, 'starts')} a ${preVote(w)}`;
  const large = `${does(all, 'times')} out${use.rule === 'candidateTimeout' ? ' again' : ''} and ${next}.`;
  if (use.isForced) return [large, `The timeout of ${same.names} was triggered on purpose.`];
  if (use.rule === 'candidateTimeout') return [large, `${has(same)} not won within ${duration(use.timeout)}.`];
  if (use.leader === 0) return [large, `${does(same, 'knows')} no leader, and the timer of ${duration(use.timeout)} has run out.`];
  return [large, `${has(same)} not heard from leader ${name(use.leader)} for ${duration(use.silence)}.`];
}

function vote({ isGranted, isPreVote }: RuleUseOf<'voteUpToDate'>, { all, from }: StepWording): string {
  if (isPreVote) return `${all.names} would ${isGranted ? 'vote for' : 'refuse'} ${from}`;
  return isGranted ? `${does(all, 'votes')} for ${from}` : `${does(all, 'refuses')} ${from}`;
}

function lastEntries({ candidateLast: theirs, ownLast: own }: RuleUseOf<'voteUpToDate'>, { same, from }: StepWording): string {
  if (own.index === 0) return `${has(same)} no entries, so any log is new enough.`;
  if (theirs.index === 0) return `${from} has no entries, and ${has(same)} ${own.index}.`;
  if (theirs.term !== own.term) return `The last terms decide: ${from} has ${theirs.term}, and ${has(same)} ${own.term}.`;
  if (theirs.index === own.index) return `${has(same)} the same last entry as ${from}: entry ${own.index}, of term ${own.term}.`;
  const lengths = `${from} has ${plural(theirs.index, 'entry', 'entries')}, and ${has(same)} ${own.index}`;
  return `${does(same, 'ends')} in term ${own.term} like ${from}, so length decides: ${lengths}.`;
}

const oldTerm = ({ term, currentTerm }: RuleUseOf<'voteTerm' | 'appendTerm' | 'snapshotTerm'>, { same, from }: StepWording) =>
  `${from} sends term ${term}, but ${does(same, 'is', 'are')} in term ${currentTerm}.`;

function commit(use: RuleUseOf<'leaderCommit'>, { all }: StepWording): StepLines {
  const count = countOf(use);
  const counted = names(countedMembers(use, count.index));
  const { before, after, currentTerm, quorumAt } = use;
  if (after === before)
    return [
      `${all.names} cannot yet commit entry ${count.index}, of an earlier term.`,
      `${all.names} has counted ${share(count)}, but the entry is of term ${quorumAt.term}, not of its own term ${currentTerm}.`,
    ];
  const earlier = after > before + 1 ? ` That commits ${entries({ first: before + 1, last: after - 1 })} too.` : '';
  const size = isMajority(count) ? 'a majority' : share(count);
  return [`${all.names} commits entry ${after}.`, `It has counted ${size}: ${counted}.${earlier}`];
}

const BACK_UP_METHODS = {
  byOne: ', because the logs do not match there.',
  byHint: ' at once: the rejection hints at which entries cannot match.',
  toMatch: ', just after the last entry that it has confirmed.',
};

const DROPPED = { noLeader: 'it knows no leader', removed: 'it has been removed', tooLarge: 'too much is uncommitted' };

const uses: StepUseTexts = {
  persist: ({ entries: saved }, { all }) => [
    `${does(all, 'finishes', 'finish')} saving ${saved ? entries(saved) : `${its(all)} state`} to disk.`,
    'A member confirms nothing until its disk has it.',
  ],

  followerTimeout: timeout,
  candidateTimeout: timeout,
  startElection: ({ term }, w) => [
    `${does(w.all, 'wins')} the ${preVote(w)} and ${verb(w.all, 'runs')} for term ${term}.`,
    'A candidate votes for itself, and asks the others for their votes.',
  ],
  voteTerm: (use, w) => [
    `${does(w.all, ruleUseIn(w.decision, 'ignoredOldVote') ? 'ignores' : 'refuses')} ${w.from}, whose term is too old.`,
    oldTerm(use, w),
  ],
  voteOnce: ({ votedFor, term, isKept }, { all, from, decision, isNeutral }) => [
    `${ruleUseIn(decision, 'preVote') ? `${all.names} would refuse` : does(all, 'refuses')} ${from}, having voted for ${votedFor === decision.member ? 'itself' : name(votedFor)}${isKept && !isNeutral ? ' in an earlier term' : ''}.`,
    `A member has only one vote in term ${term}.`,
  ],
  leaderKnown: ({ leader }, { all, from }) => [
    `${does(all, 'refuses')} ${from}: ${itHas(all)} a leader.`,
    `${name(leader)} has already won that term.`,
  ],
  voteUpToDate: (use, w) => [
    use.isGranted
      ? `${vote(use, w)}, whose log is new enough.`
      : `${vote(use, w)}: ${w.all.isPlural ? 'their own logs are' : 'its own log is'} newer.`,
    lastEntries(use, w),
  ],
  winElection({ term, tally, config }, { all, decision }) {
    const voters = `${tally.granted.length === 1 ? 'vote' : 'votes'} of ${names(tally.granted.toSorted())}`;
    const noOp = ruleUseIn(decision, 'noOp');
    return [
      `${does(all, 'wins')} term ${term} with ${share(tallyOf(config, tally.granted))} votes${all.isPlural ? ' each' : ''}.`,
      `${name(decision.member)} has the ${voters}.${noOp ? ` It appends the empty entry ${noOp.entry.index}.` : ''}`,
    ];
  },
  campaignLost: ({ tally }, { all, words }) => [
    `${all.names} gives up: too many have refused it.`,
    `Without ${names(tally.rejected.toSorted())} it cannot win. ${words('Unlike in Figure 2, it', 'It')} is a follower again at once.`,
  ],
  leaderFound: ({ term }, { all, from }) => [
    `${does(all, 'gives')} up and ${verb(all, 'follows')} the leader, ${from}.`,
    `${from} has already won term ${term}.`,
  ],
  higherTerm: ({ term, currentTerm, role }, { all, same, from }) => [
    role === 'StateFollower'
      ? `${does(all, 'moves')} up to the higher term ${term}.`
      : `${does(all, 'sees')} the higher term ${term} and ${all.isPlural ? 'become followers' : 'becomes a follower'}.`,
    `${from}’s message has term ${term}, and ${does(same, 'was', 'were')} in term ${currentTerm}.`,
  ],
  checkQuorum(use, { all, from, decision, words }) {
    if (use.step === 'checked')
      return [
        `${all.names} ${words('steps down', 'stops leading')}: it hears too few members.`,
        `Within ${words('an election timeout', 'its time limit')}, it has counted only ${names(use.active)}.`,
      ];
    const why =
      use.leader === decision.member
        ? 'it is the leader'
        : `${verb(all, 'it still follows', 'they still follow')} ${name(use.leader)}`;
    return [`${does(all, 'ignores')} ${from}: ${why}.`];
  },

  clientCommand({ entries: appended, term }, { all, decision, entryOf }) {
    const followers = ruleUseIn(decision, 'replicate')?.sent.map(({ to }) => to) ?? [];
    const small = `The entry has the leader’s term, ${term}${followers.length > 0 ? `, and goes to ${names(followers)}` : ''}.`;
    const entry = appended.first === appended.last ? entryOf(term, appended.last) : undefined;
    if (entry?.isExpiry) return [`A lease has expired, so ${all.names} revokes it in ${entries(appended)}.`, small];
    return [`Leader ${all.names} appends ${entries(appended)}${entry ? `: ${entry.command}` : ''}.`, small];
  },
  forwarding: (use, { all }) =>
    use.step === 'forwarded'
      ? [`${all.names} forwards the request to ${name(use.leader)}: only the leader decides.`, 'A follower cannot handle it alone.']
      : [`${all.names} drops the request: ${DROPPED[use.reason]}.`, ''],
  replicate({ sent: [first] }, { all, words }) {
    if (first === undefined) return [`${all.names} sends entries.`];
    return [
      `${all.names} sends ${entries(first.entries)}, which ${name(first.to)} has not confirmed.`,
      `${words(`${name(first.to)}’s nextIndex is`, 'It goes on from entry')} ${first.entries.first}.`,
    ];
  },
  appendTerm: (use, w) =>
    use.isAnswered
      ? [`${does(w.all, 'rejects')} ${w.from}, the leader of an old term.`, oldTerm(use, w)]
      : [`${does(w.all, 'ignores')} ${w.from}, the leader of an old term.`],
  appendPrev({ prev, ownTerm, lastIndex }, w) {
    const { all, same, from } = w;
    if (ownTerm !== undefined)
      return [
        `${does(all, 'rejects')}: ${its(all)} entry ${prev.index} is not the leader’s.`,
        `${from} has term ${prev.term} at ${place(prev, w)}, and ${has(same)} term ${ownTerm}.`,
      ];
    const end = lastIndex === 0 ? 'no entries' : `only ${plural(lastIndex, 'entry', 'entries')}`;
    return [
      `${does(all, 'rejects')}: ${itHas(all)} no entry ${prev.index}.`,
      `${from} asks for term ${prev.term} at ${place(prev, w)}, but ${has(same)} ${end}.`,
    ];
  },
  appendFailed(use, { all, decision, words }) {
    const follower = name(use.follower);
    const lowered = words(`${follower}’s nextIndex drops`, 'It goes back');
    return [
      `${all.names} backs up to entry ${use.nextIndex} after ${follower}’s rejection.`,
      `${lowered} to ${use.nextIndex}${BACK_UP_METHODS[backUpMethodOf(use, decision)]}`,
    ];
  },
  appendNew({ sent, appended = sent }, w) {
    const match = matchedEntryOf(w.decision);
    const large = `${does(w.all, 'appends')} ${entries(appended)}`;
    if (match === undefined) return [`${large}.`, `${w.from} sends its log from the start, so nothing has to match.`];
    return [
      `${large}, as entry ${match.index} matches.`,
      `${has(w.same)} term ${match.term} at ${place(match, w)}, as ${w.from} does.`,
    ];
  },
  appendConflict({ conflict, removed }, w) {
    if (conflict === undefined || removed === undefined) return [`${does(w.all, 'keeps')} ${its(w.all)} entries.`];
    const match = matchedEntryOf(w.decision);
    const matches = match ? `Entry ${match.index} matches in term ${match.term}. ` : '';
    return [
      `${does(w.all, 'replaces')} ${its(w.all)} conflicting ${entries(removed)}.`,
      `${matches}At entry ${conflict.index}, ${w.from} has term ${conflict.term}, and ${w.same.names} had ${conflict.ownTerm}.`,
    ];
  },
  appendSucceeded: ({ follower, matchIndex }, { all }) => [`${all.names} counts ${name(follower)} as having entry ${matchIndex}.`],
  leaderCommit: commit,
  appendCommit: ({ after }, { all, from, words }) => [
    `${does(all, 'learns')} from ${from} that entry ${after} is committed.`,
    `${from}’s message ${words('carries its commit index', 'says how much is committed')}.`,
  ],
  heartbeat: ({ to }, { all }) => [`Leader ${all.names} sends heartbeats, so that no one times out.`, `They go to ${names(to)}.`],
  separateHeartbeats: (_use, { all, from }) => [
    `${does(all, 'hears')} the leader and ${all.isPlural ? 'reset their timers' : 'resets its timer'}.`,
    `${from}’s heartbeat has no entries, and compares no logs.`,
  ],

  snapshotSend: ({ to, firstIndex }, { all, words }) => [
    `${all.names} sends ${name(to)} ${words('a snapshot', 'all its data')} in place of entries.`,
    `${name(to)} needs entries before ${firstIndex}, which ${all.names} no longer has.`,
  ],
  snapshotTerm: (use, w) => [`${does(w.all, 'ignores')} ${w.from}, the leader of an old term.`, oldTerm(use, w)],
  snapshotRetain: ({ snapshot }, { all }) => [`${all.names} keeps its log: it already has entry ${snapshot.index}.`],
  snapshotReplace: ({ snapshot, lastIndex }, { all, from, words }) => [
    `${all.names} replaces its log with ${from}’s ${words('snapshot', 'data')}.`,
    `That covers the entries up to ${snapshot.index}. Its own log ended at ${lastIndex}.`,
  ],

  readIndex(use, { all, from, words }) {
    if (use.step === 'postponed') return [`${all.names} holds the read until it commits in term ${use.term}.`];
    if (use.step === 'confirmed')
      return [`${all.names} confirms that it still leads.`, `${from}’s reply completes the count, so the read may go on.`];
    const needed = words(`The read index is ${use.index}`, `The read must see entry ${use.index}`);
    if (use.step === 'known')
      return [
        `${all.names} may read once it has applied entry ${use.index}.`,
        `${needed}, and ${all.names} has applied up to entry ${use.applied}.`,
      ];
    return use.needsQuorum
      ? [`${all.names} checks that it still leads before the read.`, `${needed}. A round of heartbeats must confirm it.`]
      : [`${all.names} allows the read without asking the others.`, `${needed}.`];
  },
  transfer(use, { all, from, decision }) {
    if (use.step === 'proposalDropped') return [`${all.names} drops the request: it is handing over.`];
    if (use.step === 'timeoutNow')
      return [`${all.names} runs for term ${ruleUseIn(decision, 'startElection')?.term} at ${from}’s request.`];
    if (use.step === 'handedOver') return [`${all.names} tells ${name(use.transferee)} to take over now.`];
    return [`${all.names} ${use.isAccepted ? 'begins to' : 'does not'} hand over to ${name(use.transferee)}.`];
  },
  configAtApply(use, { all, from }) {
    if (use.step === 'applied') return [`${does(all, 'applies', 'apply')} the membership change of entry ${use.index}.`];
    if (use.step === 'cannotCampaign') return [`${all.names} may not start an election.`];
    return [`${all.names} ignores ${from}: ${use.step === 'notMember' ? all.names : from} is not in the member list.`];
  },
};

const acts: StepActTexts = {
  voteUpToDate: (use, w) => `${vote(use, w)}.`,
  winElection: (use, w) => (use.isWon ? uses.winElection(use, w)[0] : `${w.all.names} counts ${w.from}’s response.`),
  higherTerm: ({ term }, { all }) => `${does(all, 'moves')} up to term ${term}.`,
  appendTerm: ({ term, outcome }, { all, from }) =>
    `${does(all, outcome === 'passed' ? 'accepts' : 'discards')} ${from}’s request of term ${term}.`,
  appendPrev: ({ isAccepted }, { all, from }) => `${does(all, isAccepted ? 'accepts' : 'rejects')} ${from}’s request.`,
  appendNew: ({ sent, appended = sent }, { all }) => `${does(all, 'appends')} ${entries(appended)}.`,
  appendConflict: ({ removed }, { all }) => `${does(all, 'deletes')} ${removed ? entries(removed) : 'nothing'}.`,
  leaderCommit: (use, { all }) =>
    `${all.names} ${use.after > use.before ? 'commits' : 'does not commit'} entry ${countedEntry(use).index}.`,
};

const SIGNS: Readonly<Record<ComparisonSign, (other: string) => string>> = {
  equal: (other) => `matches ${other}’s entry`,
  different: (other) => `differs from ${other}’s entry`,
  granted: (other) => `compared with ${other}’s last entry, vote granted`,
  refused: (other) => `compared with ${other}’s last entry, vote refused`,
};

export const steps = {
  uses,
  acts,
  /** A longer list of names would not fit the large line. */
  manyMembers: (count: number): string => `${count} members`,
  call: (client: string, command: string): string => `${client} runs “${command}”.`,
  crash: (member: string): StepLines => [`${member} crashes.`, 'It keeps only what is on its disk.'],
  boot: (member: string, term: number, lastIndex: number): StepLines => [
    `${member} starts.`,
    lastIndex === 0 ? 'Its log is empty.' : `It reads term ${term}, and the log up to entry ${lastIndex}, from its disk.`,
  ],
  watchEvent: (client: string, key: string, isDelete: boolean): string =>
    `${client} gets a ${isDelete ? 'DELETE' : 'PUT'} event for ${key}.`,
  response: (client: string, member: string): string => `${client} gets a response from ${member}.`,
  /** The marks in the log. */
  mixedVotes: (granting: Members, refusing: Members, candidate: string, isPreVote: boolean): string =>
    isPreVote
      ? `${refusing.names} would refuse ${candidate} for its older log; ${granting.names} would not.`
      : `${does(refusing, 'refuses')} ${candidate} for its older log, but ${does(granting, 'votes')} for it.`,
  none: 'none',
  ballots: { granted: 'votes', refused: 'refuses', candidate: 'candidate' },
  count: (count: CountMark): string => {
    if (count.isEarlierTerm) return `${share(count)} confirmed, but an earlier term`;
    return `${share(count)} confirmed${isMajority(count) ? ': a majority' : ''}`;
  },
  /** For screen readers, after a marked cell's description. */
  mark: ({ sign }: MarkedCell): string => (sign ? SIGNS[sign.is](name(sign.other.member)) : 'marked by this step'),
};

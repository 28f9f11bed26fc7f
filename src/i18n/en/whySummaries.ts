/** The sentences and table cells of an answer's summary and evidence. */
import type { ReasonOf, SummaryReason } from '../../view/index.ts';
import { delay, setback } from './whySetback.ts';
import { duration, names, quorum, type Sentences, type SentenceTable } from './whyWording.ts';

const FAILURES = {
  logBehind: (voters: string) => `${voters} found its log too old`,
  leaderAlive: (voters: string) => `${voters} had not yet given up on the old leader`,
  tooFewVotes: () => 'got no majority',
};

const LOSSES = {
  restore: 'the cluster was then restored from a snapshot that lacks it',
  forceNewCluster: '--force-new-cluster then started a new cluster without it',
  wipe: 'it was lost when data directories were wiped',
};

const PRINCIPLES: Readonly<Record<ReasonOf<'principle'>['name'], Sentences>> = {
  neverAnswered: [
    'etcd responds to a write when it applies its entry, and this entry can never be committed.',
    'Nothing tells the client, so it waits until its timeout.',
  ],
  neverResent: [
    'A member cannot know whether a write that it forwarded has reached the leader’s log.',
    'Sending it again could apply it twice, so etcd lets the request time out.',
  ],
  needsLeader: [
    'Every write and every linearizable read needs a leader, and only a majority can elect one.',
    'A member holds the request until it knows a leader, or until the timeout.',
  ],
  needsOwnLeader: [
    'The cluster has a leader, but this member does not hear from it.',
    'Every write and every linearizable read goes through the leader, so the request cannot finish until that changes.',
  ],
  readNeedsMajority: [
    'A linearizable read waits until a majority confirms the leader, because a newer leader may have newer writes.',
  ],
  readsAfterConfirmation: [
    'A majority first confirmed that the leader still led, so its commit index covered every finished write.',
    'The member got that index as its read index, and read its own store once it had applied it.',
  ],
  readsOwnLog: [
    'A majority first confirmed that the leader still led.',
    'The member got the leader’s commit index as its read index, and read its own store once it had applied it.',
  ],
  retriesEndpoints: [
    'A client connects only to the endpoints that it was given, whatever other members are running.',
    'It keeps trying them until its timeout.',
  ],
  pauseLooksSlow: ['A paused process keeps its connections open, so it looks like a slow one.', 'The request stays queued there.'],
  countsAllVoters: [
    'A majority is counted among all voters, including those that do not respond.',
    'A member cannot tell a crash from a cut link, and two groups must never both commit.',
  ],
  awaitsTimeout: [
    'Nothing tells a member that there is no leader, so each waits for its own election timeout.',
    'The timeouts normally differ, so that one can win before the next starts.',
  ],
  followsHeartbeat: [
    'A leader keeps sending heartbeats, even to a member that does not respond.',
    'A member follows any leader that it hears, unless it knows a later term.',
  ],
  higherTermWins: [
    'A higher term shows that a newer election has begun, whose voters no longer accept the old leader.',
    'So a leader that sees one becomes a follower at once.',
  ],
};

export const whySummaries: SentenceTable<SummaryReason> = {
  majorityStored({ stored, isLasting }, w) {
    const holders = names(stored.members, w);
    if (stored.members.length === 1) return [`${holders} had stored it on disk, and as the only voter it is a majority.`];
    return [
      `A majority had stored it on disk: ${holders}.`,
      isLasting ? 'Any two majorities share a member, so no one without this entry can be elected.' : '',
    ];
  },
  lacksMajority: ({ stored }) => [
    `An entry is committed only once a quorum has stored it, and ${quorum(stored)}.`,
    'Until then, a member without it could be elected and overwrite it.',
  ],
  neverCommitted({ wasOnMajority, isOverwritten }) {
    if (wasOnMajority)
      return [
        'A majority stored it, but counting replicas commits only an entry of the leader’s own term.',
        'So a member without it could still be elected.',
      ];
    return [
      'It never reached a majority, so a member without it could be elected.',
      isOverwritten
        ? 'A follower gives up entries that conflict with its leader’s.'
        : 'A later leader has committed a conflicting log, and a commit is final.',
    ];
  },
  leaderAppended({ leader, index, holders }, w) {
    const appended = `${w.name(leader)} appended it at index ${index}`;
    if (holders === undefined) return [`${appended}.`];
    return [`${appended}; ${holders.length === 0 ? 'no member' : `only ${names(holders, w)}`} stored it.`];
  },
  onDisks: ({ stored }, w) => [`${names(stored.members, w)} had it on disk; ${quorum(stored)}.`],
  leaderCommitted: ({ leader, index }, { name }) => [`${name(leader)} had enough acks, and committed entry ${index}.`],
  wonWithout: ({ leader, term, committed }, { name }) => [
    `${name(leader)} won term ${term} without it${committed === undefined ? '' : `, and committed its own entry ${committed}`}.`,
  ],
  overwritten: ({ members, index, leader }, w) => [`${names(members, w)} deleted entry ${index} to match ${w.name(leader)}’s log.`],
  localRead: ({ member, applied }, { name }) => [
    `${name(member)} read its own store without asking any other member.`,
    `It had applied the log up to entry ${applied}, so the result reflects no later write.`,
  ],
  missingWrite: ({ key, how }) => [
    `A write to ${key} had succeeded, but ${LOSSES[how]}.`,
    'Raft keeps a committed write only as long as the members keep their data.',
  ],
  setback,
  delay,
  wonCampaign({ winner, start, shuttingDown }, w) {
    const { name } = w;
    const who = name(winner);
    const votes = (whose: string) => `majority found ${whose} log at least as up to date as theirs.`;
    if (start === 'alone') return [`${who} is the only voter, so its own vote is a majority.`];
    if (typeof start === 'object')
      return [
        `${name(start.rival)} timed out ${start.isTie ? 'at the same time' : 'earlier'}, but ${FAILURES[start.cause](names(start.voters, w))}.`,
        `A ${votes(`${who}’s`)}`,
      ];
    if (start === 'transfer') {
      const leader = shuttingDown === undefined ? 'The leader' : `Leader ${name(shuttingDown)} was shutting down. It`;
      return [`${leader} made sure that ${who} had its whole log, and told it to campaign at once.`, `A ${votes(`${who}’s`)}`];
    }
    const starts = {
      first: `${who} timed out first`,
      retry: `After a term without a winner, ${who} timed out first`,
      forced: `${who} was made to time out`,
    };
    return [`${starts[start]}, and a ${votes('its')}`];
  },
  alsoRefused: ({ voters, isIgnored }, w) => [`${names(voters, w)} ${isIgnored ? 'ignored' : 'rejected'} the request too.`],
  ttlRanOut: () => ['The lease’s TTL ran out.'],
  revokeProposed: ({ leader }, { name }) => [`${name(leader)} proposed to revoke the lease.`],
  votesSplit: ({ candidates }, w) => [
    `${names(candidates, w)} each campaigned before hearing of a rival’s new term.`,
    'A member has one vote in a term, and a candidate gives it to itself.',
  ],
  unawareOfTerm: ({ member, term }, { name }) => [
    `${name(member)} still acts as a leader because it has not heard of term ${term}.`,
  ],
  principle: ({ name }) => PRINCIPLES[name],
};

export const evidenceTexts = {
  member: 'Member',
  entry: (index: number) => `Entry ${index}`,
  obstacle: 'Obstacle',
  replicas: { stored: 'on disk', unacknowledged: 'on disk; ack not received', inMemory: 'in memory only', missing: 'missing' },
  absences: (peer: string) => ({ down: 'down', paused: 'paused', cutOff: `cut off from ${peer}` }),
  timeoutLength: 'Election timeout',
  timeLeft: 'Time left',
  timer: 'Timer due',
  lastEntry: 'Last entry',
  vote: (isPreVote: boolean): string => (isPreVote ? 'Pre-vote' : 'Vote'),
  timedOut: (isForced: boolean): string => (isForced ? 'triggered' : 'timed out'),
  lag: (time: number, candidate: string) =>
    time === 0 ? `with ${candidate}` : `${duration(Math.abs(time))} ${time > 0 ? 'after' : 'before'} ${candidate}`,
  leader: 'was leader',
  position: (index: number, term: number) => (index === 0 ? 'empty log' : `${index}, term ${term}`),
  forItself: 'for itself',
  forMember: (name: string) => `for ${name}`,
  weights: { decisive: ': made the majority', late: ': not needed' },
  refusals: { logBehind: 'no: has a newer log', leaderAlive: 'ignored: still trusts the leader', staleTerm: 'no: in a later term' },
  noVote: 'no request received',
};

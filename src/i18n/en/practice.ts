/** Messages of practice exercises. The questions about figures of logs are in exams.ts. */
import type { ExerciseKind, RaftKind, Rpc } from '../../practice/index.ts';

const kinds: Readonly<Record<ExerciseKind, string>> = {
  vote: 'Granting a vote',
  append: 'Accepting entries',
  commit: 'Committing',
  termAndRole: 'Term and role',
  possible: 'Can these logs occur?',
  electable: 'Who can win?',
  safe: 'Safe entries',
  keyMetadata: 'A key’s version and revisions',
  get: 'What a get returns',
  watch: 'What a watch receives',
  txn: 'Racing txns',
  history: 'Client histories',
};

const questions: Readonly<Record<RaftKind, string>> = {
  vote: 'Do you grant this vote?',
  append: 'Do you accept this AppendEntries, and what is your log afterwards?',
  commit: 'What is your commitIndex after this reply?',
  termAndRole: 'What are your term and role after this message?',
};

const arrives: Readonly<Record<Rpc['type'], (sender: string) => string>> = {
  requestVote: (sender) => `RequestVote from ${sender}`,
  requestVoteReply: (sender) => `RequestVote reply from ${sender}`,
  appendEntries: (sender) => `AppendEntries from ${sender}`,
  appendEntriesReply: (sender) => `AppendEntries reply from ${sender}`,
};

export const practice = {
  title: 'Practice',
  close: 'Close',
  kinds,
  allKinds: 'All kinds of exercise',
  raftKinds: 'All exercises on Raft',
  otherKinds: 'Other exercises…',
  score: (right: number, answered: number) => `${right} of ${answered} correct`,
  badLink: (text: string, digits: number, names: readonly string[]) =>
    `The link’s “${text}” was ignored. It can have kinds and a seed of at most ${digits} digits, as in ?practice=7 or ?practice=get,watch,7. The kinds are ${names.join(', ')}.`,
  loading: 'Preparing the exercise…',
  failed: (cause: string) => `The exercise could not be prepared: ${cause}`,

  questions,
  followFigure2: 'Follow Figure 2 of the Raft paper.',
  sentences: (sentences: readonly string[]) => sentences.join(' '),
  you: (name: string, role: string, members: number) => `You are ${name}, a ${role} in a cluster of ${members}`,
  arrives,
  votes: 'votes received',
  empty: 'empty',
  fromIndex: (index: number) => `from index ${index}: `,
  termsOf: (name: string) => `${name}: the term at each index`,
  acknowledges: (index: number) => `It answers a request with your entries up to index\u00a0${index}.`,

  grant: 'Grant the vote',
  deny: 'Do not grant it',
  accept: 'Accept',
  reject: 'Do not accept',
  withLog: (decision: string, log: string) => `${decision}; the log is ${log}`,
  termAndRole: (term: number, role: string) => `Term ${term}, ${role}`,

  rightAnswer: (options: readonly string[]) => `Right answer: ${options.join(', ')}.`,
  yourAnswer: (options: readonly string[]) => `You chose ${options.join(', ')}.`,
  missedRule: (name: string) => `Missed rule: ${name}.`,
  sameCandidate: (name: string) =>
    `You have already voted for ${name} in this term, so granting it again is still one vote. A candidate may ask again, because your reply may have been lost.`,
  voteOfOlderTerm: 'Your earlier vote was for an older term, so you can vote again in this one.',
  relevantRule: (name: string) => `Rule to review: ${name}.`,
  /** The unchanged state, then the reason. */
  unchanged: {
    term: (term: number) => `Your term stays ${term}.`,
    termNotHigher: (term: number) => `The message’s term, ${term}, is not higher.`,
    candidate: 'You stay a candidate.',
    candidateStays: (message: string, term: number) =>
      `Only a higher term, or AppendEntries from this term’s leader, makes a candidate a follower. This ${message}, of term ${term}, is neither.`,
    leader: 'You stay the leader.',
    leaderStays: (message: string, term: number, currentTerm: number) =>
      `A leader steps down only for a term above its own ${currentTerm}. This ${message} has term ${term}.`,
    votes: (votes: number, needed: number) => `You still have ${votes} of the ${needed} votes that you need.`,
    noVote: (message: string) => `This ${message} is not a vote for you.`,
    staleReply: (term: number, currentTerm: number) => `A reply of term ${term} does not count in term ${currentTerm}.`,
    repeatedVote: (name: string) => `${name}’s vote counts only once.`,
    log: 'Your log stays as it is.',
    rejectionDeletesNothing: 'A request that you do not accept deletes nothing.',
  },
  next: 'Next exercise',
  showInRun: 'Show in the run',
  runTitle: 'From a practice exercise',
  noCheckQuorum: 'As in Figure 2, this run has no CheckQuorum.',
  back: 'Back to practice',
  prerequisite: 'Lesson to take first: ',
  finishedPrerequisite: 'Review the lesson: ',
  paused: 'Practice is paused.',
};

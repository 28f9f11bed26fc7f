/** Messages of the stage: members, links, partitions and their menus. */

const ROLES = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
};

export const stage = {
  title: 'The cluster',
  members: 'Members',
  links: 'Links between members',
  term: (term: number) => `term ${term}`,
  role: ROLES,
  leader: 'leader',
  oldLeader: 'old leader',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  voted: (name: string) => `voted ${name}`,
  refused: (name: string) => `refused ${name}`,
  ignored: (name: string) => `ignored ${name}`,
  stopped: 'stopped',
  threw: 'threw an error',
  paused: 'paused',
  learner: 'learner',
  joining: 'not started',
  removed: 'removed',
  catchingUp: 'catching up',
  willStop: 'will stop on play',
  willStart: 'will start on play',
  willPause: 'will pause on play',
  willResume: 'will resume on play',
  votes: (have: number, need: number) => `${have} of ${need} votes needed`,

  /** Separator between the parts of a line. */
  comma: ', ',
  /** One line per member for screen readers. */
  memberState: (name: string, state: string, term: number, last: number, commit: number) =>
    `${name}, ${state}, term ${term}, log to ${last}, committed ${commit}`,
  /** A stopped member has only the log on its disk. It relearns the commit index after a restart. */
  memberDown: (name: string, state: string, last: number) => `${name}, ${state}, log to ${last} on its disk`,
  memberValue: (key: string, value: string | undefined) => (value === undefined ? `no ${key}` : `${key} is ${value}`),
  memberHelp: 'Press Enter for what can be done with it. Arrow keys go to the others.',
  earlierCalls: (count: number) => (count === 1 ? '1 earlier request' : `${count} earlier requests`),
  flights: (count: number) => (count === 1 ? '1 message in flight' : `${count} messages in flight`),
  call: (text: string, name: string, state: string) => `${text}, at ${name}: ${state}`,
  callState: { open: 'waiting', ok: 'answered', error: 'got an error', timeout: 'timed out', canceled: 'given up' },

  linkOpen: (a: string, b: string) => `Link ${a}–${b}, open. Press to cut`,
  linkCut: (a: string, b: string) => `Link ${a}–${b}, cut. Press to heal`,
  /** `ms` is the latency in the other direction, or undefined if it is normal. */
  linkCutOneWay: (from: string, to: string, ms?: number) =>
    `Link ${from}–${to}${ms === undefined ? '' : `, slow (${ms} ms)`}: ${from} does not reach ${to}. Press to heal`,
  linkSlow: (a: string, b: string, ms: number) => `Link ${a}–${b}, slow: ${ms} ms. Press to cut`,
  linkHelp: 'M opens more: cut it one way, or slow it. Arrow keys go to the others.',
  linkMore: 'Cut one way only, or slow it …',
  linkMenu: (a: string, b: string) => `Link ${a}–${b}`,
  cutBothWays: 'Cut both ways',
  cutOneWay: (from: string, to: string) => `Cut only ${from} → ${to}`,
  heal: 'Heal',
  slow: (ms: number) => `Slow: ${ms} ms`,
  quicken: 'As fast as before',
  /** Label of a slow link. */
  takes: (ms: number) => `${ms} ms`,

  stop: (name: string) => `Stop ${name}`,
  start: (name: string) => `Start ${name}`,
  pause: (name: string) => `Pause ${name}`,
  pauseWhy: 'It stands still, as by kill -STOP',
  resume: (name: string) => `Resume ${name}`,
  isolate: 'Cut it off',
  rejoin: 'Join it again',
  putHere: 'Put here',
  learnerRefuses: 'It will refuse: a learner takes no writes',
  follow: 'Follow in the prompt',
  timeout: 'Let its timer run out',
  timeoutIgnored: (leader: string) => `The others hear ${leader} and will ignore it`,
  splitVote: 'Split the vote …',
  timersTogether: 'Timers that run out together',
  timeoutTogether: (leaders: readonly string[]) =>
    leaders.length === 0 ? 'Let them run out' : `Stop ${leaders.join(', ')}, let them run out`,
  splitVoteWhy: (needed: number) => `Each votes for itself: nobody gets ${needed} votes.`,
  newestMayWin: (name: string) => `The log of ${name} is newer, so it may win.`,
  tooFewTimers: (needed: number) => `For a split vote choose ${needed} or more.`,
  makeLeader: 'Make it the leader',
  promote: 'Promote to voter',
  /** `name` is undefined if no member slot is free. */
  replace: (name: string | undefined) => `Replace it by ${name ?? 'a new member'} in one step`,
  remove: 'Remove from cluster',
  addLearner: 'Add a learner',
  addMember: 'Add a voter',
  /** Why a menu item is disabled. */
  reason: {
    noLeader: 'Nobody leads now',
    notRunning: (name: string) => `${name} does not run`,
    unreachable: (leader: string, name: string) => `${leader} does not reach ${name}`,
    behind: (name: string) => `${name} is still catching up`,
    lastVoter: 'It is the only voter',
    full: 'All nine places are taken',
  },
  /** Shown below a membership change that etcd does not accept yet. */
  notBefore: (clock: string) => `etcd takes it from ${clock} on: 5 s after the members connected`,
  memberVerbs: (name: string) => `What can be done with ${name}`,

  split: (sides: string) => `split ${sides}`,
  wall: 'wall',
  removeWall: (sides: string) => `Split ${sides}: take it away`,
  /** Label of one side of a partition. `elect`: it has a quorum but no leader yet. */
  power: { commit: 'can commit', elect: 'can elect', none: 'cannot commit' },
  island: (label: string, names: string, reached: number, needed: number, power: 'commit' | 'elect' | 'none') =>
    `Island ${label}: ${names}; ${reached} of the ${needed} voters needed, ${{ commit: 'can commit', elect: 'can elect a leader', none: 'cannot commit' }[power]}`,

  /** Shown below a request that the page sent as an example. */
  example: 'example data',
  sentTo: (name: string) => `sent to ${name}`,
  waitsAt: (name: string) => `waits at ${name}`,
  /** `isUp`: the member is still running. */
  answeredBy: (name: string, isUp: boolean) => `${name} ${isUp ? 'answers' : 'answered'} OK`,
  refusedBy: (name: string, isUp: boolean) => `${name} ${isUp ? 'answers' : 'answered'} with an error`,

  chipCut: 'click to cut',
  chipSplit: 'drag to split',
  past: 'This is the past. What you do here begins another future.',

  flight: {
    append: (count: number, last: number) => (count === 1 ? `append of entry ${last}` : `append of ${count} entries up to ${last}`),
    commit: 'empty append: the commit moves',
    ack: (index: number) => `ack up to ${index}`,
    reject: (index: number) => `append refused at ${index}`,
    heartbeat: 'heartbeat',
    heartbeatAck: 'heartbeat answered',
    readHeartbeat: 'heartbeat that confirms a read',
    preVote: 'would you vote for me?',
    vote: 'vote for me',
    preVoteGranted: 'I would',
    preVoteRefused: 'I would not',
    voteGranted: 'vote granted',
    voteRefused: 'vote refused',
    snapshot: 'snapshot',
    timeoutNow: 'take over now',
    forward: 'a request passed on to the leader',
    readIndex: 'which index may I read?',
    readIndexAnswer: 'index to read at',
    other: 'message',
  },
  lost: 'lost',
  flightWay: (from: string, to: string, term: number) => `${from} → ${to}, term ${term}`,
};

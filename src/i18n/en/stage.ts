/** Messages of the stage: members, links, partitions and their menus. */
import type { IslandAbility } from '../../view/index.ts';
import { plural } from './lists.ts';

const ROLES = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
};

export const stage = {
  title: 'Cluster',
  members: 'Members',
  links: 'Links between members',
  term: (term: number) => `term ${term}`,
  role: ROLES,
  leader: 'leader',
  oldLeader: 'stale leader',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  voted: (name: string) => `voted ${name}`,
  refused: (name: string) => `rejected ${name}`,
  ignored: (name: string) => `ignored ${name}`,
  stopped: 'crashed',
  threw: 'internal error',
  down: 'down',
  shuttingDown: 'shutting down',
  shutDown: 'shut down',
  wiped: 'wiped',
  panicked: 'panicked',
  exited: 'exited',
  failedToStart: 'failed to start',
  paused: 'paused',
  blocked: 'blocked in fsync',
  lifecycle: {
    shutdown: (name: string) => `Shut down ${name}`,
    shutdownNote: (isLeader: boolean): string => (isLeader ? 'SIGTERM: it transfers leadership first' : 'SIGTERM'),
    menu: 'Data and start flags',
    wipe: 'Delete the data directory',
    wipeNote: 'It forgets its log, term and vote',
    startExisting: 'Start to join the cluster',
    forceNewCluster: 'Start as a new cluster',
  },
  machine: {
    slowDisk: 'slow disk',
    stalledDisk: 'disk stalled',
    /** @param error such as `×1.5` or `+5 s` */
    clock: (error: string) => `clock ${error}`,
    wrongClock: 'wrong clock',
    menu: 'Disk and clock',
    slowDownDisk: (ms: number) => `Slow down fsync to ${ms} ms`,
    stallDisk: 'Stall the disk',
    repairDisk: 'Repair the disk',
    setRate: (rate: number) => `Run the clock ${rate > 1 ? 'fast' : 'slow'} (×${rate})`,
    jump: (seconds: number) => `Set the wall clock ${Math.abs(seconds)} s ${seconds > 0 ? 'ahead' : 'back'}`,
    correctClock: 'Correct the clock',
  },
  learner: 'learner',
  joining: 'not started',
  removed: 'removed',
  catchingUp: 'catching up',
  willStop: 'will crash on play',
  willStart: 'will start on play',
  willPause: 'will pause on play',
  willResume: 'will resume on play',
  votes: (have: number, need: number) => `${have} of ${need} votes needed`,

  /** Separator between the parts of a line. */
  comma: ', ',
  /** One line per member for screen readers. */
  memberState: (name: string, state: string, term: number, last: number, commit: number) =>
    `${name}, ${state}, term ${term}, last index ${last}, commit index ${commit}`,
  /** A stopped member has only the log on its disk. It relearns the commit index after a restart. */
  memberDown: (name: string, state: string, last: number) => `${name}, ${state}, last index ${last} on disk`,
  memberValue: (key: string, value: string | undefined) => (value === undefined ? `${key} not set` : `${key} is ${value}`),
  memberHelp: 'Press Enter to open its menu. Arrow keys move between members.',
  earlierCalls: (count: number) => (count === 1 ? '1 earlier request' : `${count} earlier requests`),
  flights: (count: number) => (count === 1 ? '1 message in flight' : `${count} messages in flight`),
  call: (text: string, name: string, state: string) => `${text}, at ${name}: ${state}`,
  callState: { open: 'waiting', ok: 'completed', error: 'failed', timeout: 'timed out', canceled: 'cancelled' },

  linkOpen: (a: string, b: string) => `Link ${a}–${b}, connected. Press to cut`,
  linkCut: (a: string, b: string) => `Link ${a}–${b}, cut. Press to heal`,
  /** `ms` is the latency in the other direction, or undefined if it is normal. */
  linkCutOneWay: (from: string, to: string, ms?: number) =>
    `Link ${from}–${to}${ms === undefined ? '' : `, slow (${ms} ms)`}: ${from} cannot reach ${to}. Press to heal`,
  linkSlow: (a: string, b: string, ms: number) => `Link ${a}–${b}, slow: ${ms} ms. Press to cut`,
  linkHelp: 'Press M to cut one direction or add latency. Arrow keys move between links.',
  linkMore: 'Cut one direction or add latency …',
  messageFaults: {
    byType: 'Drop or hold a message type…',
    type: 'Message type',
    direction: 'Direction',
    bothWays: 'Both ways',
    dropNext: 'Drop next',
    drop: 'Drop all',
    hold: 'Hold all',
    release: 'Release: stop dropping and holding',
    loss: (percent: number) => `Lose ${percent}% of messages`,
    duplicate: (percent: number) => `Duplicate ${percent}% of messages`,
    reorder: (ms: number) => `Reorder messages by up to ${ms} ms`,
    end: { loss: 'End message loss', duplicate: 'End duplication', reorder: 'End reordering' },
  },
  linkMenu: (a: string, b: string) => `Link ${a}–${b}`,
  cutBothWays: 'Cut both directions',
  cutOneWay: (from: string, to: string) => `Cut only ${from} → ${to}`,
  heal: 'Heal',
  slow: (ms: number) => `Set latency to ${ms} ms`,
  resetLatency: 'Reset latency',
  /** Label of a slow link. */
  latency: (ms: number) => `${ms} ms`,
  onLinks: (count: number, total: number) => `${count === total ? 'all' : count} links:`,

  stop: (name: string) => `Crash ${name}`,
  start: (name: string) => `Start ${name}`,
  pause: (name: string) => `Pause ${name}`,
  pauseWhy: 'Freezes the process (kill -STOP)',
  resume: (name: string) => `Resume ${name}`,
  isolate: 'Isolate',
  rejoin: 'Reconnect',
  putHere: 'Put a key here',
  learnerRefuses: 'A learner rejects writes',
  follow: 'Connect the console',
  inspect: (name: string) => `Inspect ${name}`,
  timeout: 'Trigger election timeout',
  timeoutIgnored: (leader: string) => `Members that get ${leader}’s heartbeats will ignore it`,
  splitVote: 'Force a split vote …',
  timersTogether: 'Members that time out together',
  timeoutTogether: (leaders: readonly string[]) =>
    leaders.length === 0 ? 'Trigger timeouts' : `Crash ${leaders.join(', ')} and trigger timeouts`,
  splitVoteWhy: (needed: number) => `Each votes for itself, so none gets ${needed} votes.`,
  newestMayWin: (name: string) => `${name}’s log is more up-to-date, so it may win.`,
  tooFewTimers: (needed: number) => `Select at least ${needed} members for a split vote.`,
  makeLeader: 'Transfer leadership here',
  promote: 'Promote to voter',
  /** `name` is undefined if no member slot is free. */
  replace: (name: string | undefined) => `Replace with ${name ?? 'a new member'} (joint consensus)`,
  remove: 'Remove from cluster',
  addLearner: 'Add a learner',
  addMember: 'Add a voter',
  /** Why a menu item is disabled. */
  reason: {
    noLeader: 'There is no leader',
    notRunning: (name: string) => `${name} is not running`,
    unreachable: (leader: string, name: string) => `${leader} cannot reach ${name}`,
    behind: (name: string) => `${name} is still catching up`,
    lastVoter: 'It is the only voter',
    full: 'The limit is nine members',
  },
  /** Shown below a membership change that etcd does not accept yet. */
  clientsPaused: (numbers: string) => `client ${numbers} paused`,
  clientsIsolated: (numbers: string) => `client ${numbers} cut off`,
  notBefore: (clock: string) => `Available from ${clock}, 5 s after the members connected`,
  memberActions: (name: string) => `Actions for ${name}`,

  split: (sides: string) => `partition ${sides}`,
  wall: 'partition',
  removeWall: (sides: string) => `Heal partition ${sides}`,
  /** Label of one side of a partition. `elect`: it has a quorum but no leader yet. */
  groupAbility: { commit: 'can commit', elect: 'can elect', none: 'cannot commit', uncertain: 'uncertain' },
  island: (label: string, names: string, reached: number, needed: number, ability: IslandAbility) =>
    `Group ${label}: ${names}; ${reached} ${reached === 1 ? 'voter' : 'voters'}, quorum is ${needed}, ${{ commit: 'can commit', elect: 'can elect a leader', none: 'cannot commit', uncertain: 'may or may not commit' }[ability]}`,

  /** Shown below a request that the page sent as an example. */
  example: 'example data',
  sentTo: (name: string) => `sent to ${name}`,
  waitsAt: (name: string) => `waiting at ${name}`,
  /** `isUp`: the member is still running. */
  answeredBy: (name: string, isUp: boolean) => `${name} ${isUp ? 'returns' : 'returned'} OK`,
  respondedBy: (name: string, isUp: boolean) => `${name} ${isUp ? 'responds' : 'responded'}`,
  /** @param read `key=value`, or a number of keys */
  readAt: (name: string, isUp: boolean, read: string | number) =>
    `${name} ${isUp ? 'returns' : 'returned'} ${typeof read === 'string' ? read : read === 0 ? 'no key' : plural(read, 'key')}`,
  /** For a txn whose compare failed; etcdctl prints the same word. */
  compareFailedAt: (name: string, isUp: boolean) => `${name} ${isUp ? 'returns' : 'returned'} FAILURE`,
  refusedBy: (name: string, isUp: boolean) => `${name} ${isUp ? 'returns' : 'returned'} an error`,

  cutHint: 'click to cut',
  partitionHint: 'drag to partition',
  past: 'Viewing history. An action here starts a new branch.',

  flight: {
    append: (count: number, last: number) =>
      `AppendEntries (MsgApp): ${count === 1 ? `entry ${last}` : `entries ${last - count + 1} to ${last}`}`,
    commit: 'AppendEntries (MsgApp): no entries, carries the commit index',
    ack: (index: number) => `MsgAppResp: accepted up to index ${index}`,
    reject: (index: number) => `MsgAppResp: rejected at index ${index}`,
    heartbeat: 'Heartbeat (MsgHeartbeat)',
    heartbeatAck: 'Heartbeat response (MsgHeartbeatResp)',
    readHeartbeat: 'Heartbeat (MsgHeartbeat) for a ReadIndex request',
    preVote: 'PreVote (MsgPreVote)',
    vote: 'RequestVote (MsgVote)',
    preVoteGranted: 'MsgPreVoteResp: granted',
    preVoteRefused: 'MsgPreVoteResp: rejected',
    voteGranted: 'MsgVoteResp: granted',
    voteRefused: 'MsgVoteResp: rejected',
    snapshot: (index: number) => `InstallSnapshot (MsgSnap): up to index ${index}`,
    timeoutNow: 'TimeoutNow (MsgTimeoutNow)',
    forward: 'Proposal (MsgProp) forwarded to the leader',
    readIndex: 'ReadIndex request (MsgReadIndex)',
    readIndexAnswer: 'ReadIndex response (MsgReadIndexResp)',
    other: 'message',
  },
  lost: 'dropped',
  effects: { held: 'held', delayed: 'delayed', duplicated: 'duplicate' },
  clickToInspect: 'Click to inspect',
  flightRoute: (from: string, to: string, term: number) => `${from} → ${to}, term ${term}`,
};

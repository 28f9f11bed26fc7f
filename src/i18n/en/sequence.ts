/** Messages of the sequence diagram. */
import { list } from './lists.ts';

export const sequence = {
  hint: 'Select an arrow or a mark to see its causal past and future. Drag to pan; scroll or pinch to zoom.',
  folded: 'Frequent events are shown as ticks. Zoom in to see them one by one.',
  keys:
    'Left and right arrows select the previous and next event; up and down change the lane. Enter inspects the event, and Shift+Enter moves ' +
    'the playhead to it. Plus and minus zoom, Shift with an arrow pans, Home shows the whole run, and End the latest activity. ' +
    'The Events tab lists the same events as text.',
  plainKeys:
    'Left and right arrows select the previous and next event; up and down change the lane. Enter inspects the event, and Shift+Enter moves ' +
    'the playhead to it. Details shows every event, and lets you zoom.',
  details: 'Details',
  decidingPath: 'The events that decided the outcome',
  inspect: 'Inspect',
  zoomIn: 'Zoom in (+)',
  zoomOut: 'Zoom out (−)',
  wholeRun: 'Show the whole run (Home)',
  follow: {
    buttons: { activity: 'Follow activity', playhead: 'Follow playhead', off: 'Fixed range' },
    notes: {
      activity: 'Fits the latest election, request or fault up to the playhead',
      playhead: 'Scrolls with the playhead at this zoom',
      off: 'Stays where you pan it',
    },
  },
  filter: {
    button: (shown: number, all: number) => `Kinds ${shown}/${all}`,
    label: (button: string) => `${button}: choose the events to show`,
    messages: 'Messages',
    others: 'Other events',
  },
  kinds: {
    client: 'Client requests and responses',
    election: 'Elections',
    replication: 'Log replication',
    heartbeat: 'Heartbeats',
    read: 'ReadIndex',
    snapshot: 'Snapshots and log compaction',
    peer: 'Other peer messages',
    role: 'Roles, terms and votes',
    log: 'Appends and truncations',
    fsync: 'fsyncs',
    commit: 'Commits',
    apply: 'Applies',
    fault: 'Faults and repairs',
  },
  export: {
    button: 'Export',
    save: (format: string) => `Save as ${format}`,
    savePrint: (format: string) => `Save as ${format}, black on white`,
    copyMermaid: 'Copy as Mermaid text',
    saveMermaid: 'Save as Mermaid text',
    copied: 'Copied the diagram as Mermaid text',
    failed: 'The diagram could not be exported',
    title: (from: string, to: string) => `Sequence diagram from ${from} to ${to}`,
  },

  playhead: 'playhead',
  causalPast: 'causal past',
  causalFuture: 'causal future',
  /** The lane's label, and a shorter one. */
  workload: ['workload', 'load'],
  clients: (count: number) => `${count} clients`,
  roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', preCandidate: 'pre-candidate', stopped: 'stopped' },
  arrows: {
    accepted: (index: number) => `accepted ${index}`,
    rejectedAt: (index: number) => `rejected at ${index}`,
    heartbeat: 'heartbeat',
    other: 'peer message',
    lost: (name: string) => (name === '' ? 'lost' : `${name} (lost)`),
  },
  marks: {
    append: (indexes: string) => `append ${indexes}`,
    truncate: (index: number) => `truncate from ${index}`,
    fsync: (index: number) => `fsync ${index}`,
    commit: (index: number) => `commit ${index}`,
    apply: (index: number) => `apply ${index}`,
    snapshot: (index: number) => `install snapshot ${index}`,
    compact: (index: number) => `compact to ${index}`,
    votesFor: (name: string) => `votes for ${name}`,
    rejects: (name: string) => `rejects ${name}`,
    ignores: (name: string) => `ignores ${name}`,
    timeout: 'timed out',
    canceled: 'cancelled',
  },
  /** The labels of the plain diagram. */
  plain: {
    splitVote: 'Split vote',
    shortPhases: { answered: 'Reply', confirmingRead: 'Confirm', reading: 'Reply' },
    repairs: {
      overwrite: (names: readonly string[]) => `The leader overwrites conflicting entries on ${list(names)}`,
      catchUp: (names: readonly string[]) => `The leader sends the missing entries to ${list(names)}`,
      contact: (names: readonly string[]) =>
        `${list(names)} ${names.length === 1 ? 'hears from the leader and follows' : 'hear from the leader and follow'} it`,
    },
    shortRepairs: { overwrite: 'Log repair', catchUp: 'Catch-up', contact: 'Members follow the leader' },
    later: (duration: string) => `${duration} later`,
    key: { fsync: 'on disk', commit: 'committed', lost: 'lost', path: 'decided the outcome' },
    down: 'down',
    withTerm: (text: string, term: number) => `${text}, term ${term}`,
    stepsDown: 'steps down',
    follows: (name: string) => `follows ${name}`,
    votes: (have: number, voters: number) => `${have} of ${voters} votes`,
    committed: 'committed',
    committedBy: (have: number, voters: number) => `${have} of ${voters}: committed`,
    deletes: (command: string, others: number) => `deletes “${command}”${others === 0 ? '' : ` and ${others} more`}`,
    deletesFrom: (index: number) => `deletes from entry ${index} on`,
    has: (index: number) => `has entry ${index}`,
    mismatch: (index: number) => `rejected: no match at ${index}`,
    laterTerm: (term: number) => `reply: the term is ${term}`,
    refusals: { voted: 'already voted', newerLog: 'log too old', hearsLeader: 'has a leader', laterTerm: 'old term' },
    because: (text: string, reason: string) => `${text}: ${reason}`,
    noResponse: 'no response yet',
    keys: (count: number) => (count === 0 ? 'not found' : `${count} ${count === 1 ? 'key' : 'keys'}`),
  },
};

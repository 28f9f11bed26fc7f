/** English messages of the page's outline for screen readers and keyboards: the summary, the skip links and the headings. */

export const outline = {
  summary: 'Summary',
  about: 'This page simulates an etcd cluster, and shows how its members agree on data with Raft.',
  members: (count: number) => `The cluster has ${count} ${count === 1 ? 'member' : 'members'}.`,
  /** @param facts the parts of the cluster's state */
  state: (facts: readonly string[]) => `${facts.join('; ')}.`,
  withheld: 'The cluster’s state is hidden for now, because it could give the answer away.',
  playback: {
    playing: 'The simulation is playing.',
    paused: 'The simulation is paused.',
    waiting: 'The simulation waits for your first action.',
    past: 'The page shows an earlier moment of the simulation.',
  },
  /** Says what to do in each situation. */
  advice: {
    free: 'If you are new to etcd, start the introduction. Or type a command in the console, such as put color blue, or cause a fault with the quick actions.',
    lesson: 'You are in a lesson. Read the text under the heading Task, and continue with its buttons.',
    task: 'Read the text under the heading Task, and do what it asks.',
    challenge: 'You are in a challenge. Read its goal under the heading Task, and act on the cluster to reach it.',
    drill:
      'You are in a drill. Read the incident under the heading Task, and repair the cluster with the console and the server log.',
    homework: 'An assignment is open. Choose its tasks, and hand it in, under the heading Assignment.',
    embed: 'This is an embedded view with only some parts of the page. Its playback controls are at the end.',
  },
  consoleKey: 'Press the slash key to type in the console, and Escape to leave it.',
  searchKey: 'Control+K, or Command+K on a Mac, searches all actions.',
  skipLinks: 'Skip links',
  skipTo: {
    task: 'Skip to the task',
    assignment: 'Skip to the assignment',
    cluster: 'Skip to the cluster',
    quickActions: 'Skip to the quick actions',
    log: 'Skip to the log and data',
    view: 'Skip to the views',
    console: 'Skip to the console',
  },
  headings: {
    topBar: 'Top bar',
    task: 'Task',
    assignment: 'Assignment',
    cluster: 'Cluster',
    quickActions: 'Quick actions',
    log: 'Log and data',
    view: 'Views',
    data: 'Data',
    console: 'Console',
    timeline: 'Timeline',
    playback: 'Playback',
  },
};

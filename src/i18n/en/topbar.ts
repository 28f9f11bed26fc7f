/** Messages of the top bar's buttons and of the first visit's banner. */
export const topbar = {
  cluster: 'Cluster',
  learn: 'Learn',
  teach: 'Teach',
  runs: 'Runs',
  viewSwitch: 'Level of detail',
  viewModes: { simple: 'Simple', detailed: 'Detailed' },
  view: 'View',
  search: 'Search',
  labCommand: { text: 'Lab: change a rule…', note: 'Unsafe, stuck or harmless?' },
  unsafe: {
    label: (names: string) => `Unsafe: ${names}`,
    changed: (names: string) => `Changed rule: ${names}`,
    notEtcd: 'etcd does not behave like this',
    lab: 'Lab',
  },
  welcome: {
    label: 'Welcome',
    text: 'A simulated etcd cluster. New to etcd or Raft?',
    start: 'Start the introduction',
    article: 'Article companion',
  },
};

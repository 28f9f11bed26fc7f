/** Messages for a run's branches: generated names and branch commands. */

export const branches = {
  tree: 'Branches of this run',
  at: (done: string, seconds: string) => `${done} at ${seconds} s`,
  /** The branches have the same actions so far. */
  same: (seconds: string) => `from ${seconds} s`,
  current: (name: string) => `${name}, current branch`,
  more: (name: string) => `Actions for “${name}”`,
  compare: 'Compare side by side',
  rename: 'Rename',
  name: 'Name',
  delete: 'Delete',
  deleted: (name: string) => `Deleted: ${name}`,
};

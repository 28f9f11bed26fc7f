/** Messages for a run's branches: generated names and branch commands. */
import { lazyGroup } from './lazyGroup.ts';

export const branches = {
  tree: 'Futures of this run',
  /** Names a branch after an action taken in it. @param who the member names as one string, or '' for the whole cluster */
  done: {
    stop: (who: string) => `${who} stopped`,
    start: (who: string) => `${who} started`,
    pause: (who: string) => `${who} paused`,
    resume: (who: string) => `${who} resumed`,
    timeout: (who: string) => `${who} timed out`,
    cut: (link: string) => (link === '' ? 'links cut' : `${link} cut`),
    isolate: (who: string) => `${who} cut off`,
    split: () => 'split in two',
    heal: (link: string) => (link === '' ? 'healed' : `${link} healed`),
    slow: (link: string) => (link === '' ? 'new latency' : `new latency ${link}`),
    call: (line: string) => line,
  },
  /** Names a branch after an action that only the other branch has. */
  leftOut: {
    stop: (who: string) => `${who} not stopped`,
    start: (who: string) => `${who} not started`,
    pause: (who: string) => `${who} not paused`,
    resume: (who: string) => `${who} not resumed`,
    timeout: (who: string) => `${who} not timed out`,
    cut: (link: string) => (link === '' ? 'links not cut' : `${link} not cut`),
    isolate: (who: string) => `${who} not cut off`,
    split: () => 'not split',
    heal: (link: string) => (link === '' ? 'not healed' : `${link} not healed`),
    slow: (link: string) => (link === '' ? 'old latency' : `old latency ${link}`),
    call: (line: string) => `without ${line}`,
  },
  at: (done: string, seconds: string) => `${done} at ${seconds} s`,
  /** The branches have the same actions so far. */
  same: (seconds: string) => `from ${seconds} s on`,
  shown: (name: string) => `${name}, on the page`,
  more: (name: string) => `More for “${name}”`,
  compare: 'Compare side by side',
  rename: 'Rename',
  name: 'Name',
  delete: 'Delete',
  deleted: (name: string) => `Deleted: ${name}`,
};

export const branchMessages = lazyGroup('branches', branches);

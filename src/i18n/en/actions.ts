/** The texts of each kind of action, for the timeline, toasts and branch names. */
import type { ActionDescription } from '../../view/index.ts';
import { type ActionSubject, type ActionTexts, linksInWords } from './actionTexts.ts';
import { capitalized, list } from './lists.ts';
import { messageActions } from './messageActions.ts';

function linksOf({ path, links }: ActionSubject): string {
  return links === 'all' ? 'all links' : path || 'links';
}

/** Begins a sentence: "n2’s disk", or "The disks of n2 and n3". */
function partOf({ names, name }: ActionSubject, part: string): string {
  return names.length > 1 ? `The ${part}s of ${list(names)}` : `${name}’s ${part}`;
}

const verbFor = ({ names }: ActionSubject, one: string, many: string): string => (names.length > 1 ? many : one);

export const actions: Readonly<Record<ActionDescription['is'], ActionTexts>> = {
  stop: {
    active: ({ name }) => `${name} is down`,
    label: ({ name }) => [`crash ${name}`, name],
    done: ({ name }) => `${name} crashed`,
    branchWithout: ({ name }) => `${name} not crashed`,
  },
  start: {
    label: ({ name }) => [`start ${name}`, name],
    // A start can fail, and this text is shown before the outcome is known.
    done: ({ name }) => `Starting ${name}`,
    branch: ({ name }) => `${name} started`,
    branchWithout: ({ name }) => `${name} not started`,
  },
  shutdown: {
    label: ({ name }) => [`shut down ${name}`, name],
    done: ({ name }) => `SIGTERM sent to ${name}`,
    active: ({ name }) => `${name} shut down`,
    branch: ({ name }) => `${name} shut down`,
    branchWithout: ({ name }) => `${name} not shut down`,
  },
  wipe: {
    label: ({ name }) => [`wipe ${name}`, name],
    done: ({ name }) => `${name}’s data directory deleted`,
    branch: ({ name }) => `${name} wiped`,
    branchWithout: ({ name }) => `${name} not wiped`,
  },
  startExisting: {
    label: ({ name }) => [`start ${name} (existing)`, `start ${name}`, name],
    done: ({ name }) => `Starting ${name} with --initial-cluster-state existing`,
    branch: ({ name }) => `${name} started (existing)`,
    branchWithout: ({ name }) => `${name} not started`,
  },
  forceNewCluster: {
    label: ({ name }) => [`force new cluster on ${name}`, `force ${name}`, name],
    done: ({ name }) => `Starting ${name} with --force-new-cluster`,
    branch: ({ name }) => `new cluster on ${name}`,
    branchWithout: ({ name }) => `no new cluster on ${name}`,
  },
  restore: {
    label: () => ['restore from the backup', 'restore'],
    done: () => 'Starting the cluster from the backup',
    branch: () => 'backup restored',
    branchWithout: () => 'backup not restored',
  },
  pause: {
    active: ({ name }) => `${name} is paused`,
    label: ({ name }) => [`pause ${name}`, name],
    done: ({ name }) => `${name} paused`,
    branchWithout: ({ name }) => `${name} not paused`,
  },
  resume: {
    label: ({ name }) => [`resume ${name}`, name],
    done: ({ name }) => `${name} resumed`,
    branchWithout: ({ name }) => `${name} not resumed`,
  },
  timeout: {
    label: ({ names, name }) => (names.length === 1 ? [`${name} timed out`, name] : ['timeouts']),
    pending: ({ names }) => `election timeout on ${names.join(', ')}`,
    done: ({ names, name }) => (names.length === 1 ? `${name} timed out` : `${names.length} members timed out together`),
    branch: ({ names }) => `${names.join(', ')} timed out`,
    branchWithout: ({ names }) => `${names.join(', ')} not timed out`,
  },
  first: {
    label: ({ name }) => [`${name} times out first`, `${name} first`, name],
    done: ({ name }) => `${name} now has the shortest timer`,
    branch: ({ name }) => `${name} times out first`,
    branchWithout: () => 'random timeouts',
  },
  diskSlow: {
    label: ({ name }) => [`slow disk ${name}`, 'slow disk', name],
    done: ({ name, names, text }) => `${name}${names.length > 1 ? ' have slow disks' : '’s disk is slow'}: ${text} per fsync`,
    branch: (subject) => `${partOf(subject, 'disk')} slow`,
    branchWithout: (subject) => `${partOf(subject, 'disk')} not slowed`,
  },
  diskStall: {
    label: ({ name }) => [`stall disk ${name}`, 'stall disk', name],
    done: (subject) => `${partOf(subject, 'disk')} stalled`,
    branchWithout: (subject) => `${partOf(subject, 'disk')} not stalled`,
  },
  diskOk: {
    label: ({ name }) => [`repair disk ${name}`, 'disk ok', name],
    done: (subject) => `${partOf(subject, 'disk')} repaired`,
    branchWithout: (subject) => `${partOf(subject, 'disk')} not repaired`,
  },
  clockRate: {
    label: ({ name, text }) => [`clock ${name} ${text}`, `${name} ${text}`, name],
    done: (subject) => `${partOf(subject, 'clock')} ${verbFor(subject, 'runs', 'run')} at ${subject.text}`,
    branchWithout: (subject) => `${partOf(subject, 'clock')} not at ${subject.text}`,
  },
  clockJump: {
    label: ({ name, text }) => [`clock ${name} ${text}`, `${name} ${text}`, name],
    done: (subject) => `${partOf(subject, 'wall clock')} jumped by ${subject.text}`,
    active: (subject) => `${partOf(subject, 'wall clock')} ${verbFor(subject, 'is', 'are')} off by ${subject.text}`,
    branchWithout: (subject) => `${partOf(subject, 'wall clock')} not moved`,
  },
  clockOk: {
    label: ({ name }) => [`correct clock ${name}`, 'clock ok', name],
    done: (subject) => `${partOf(subject, 'clock')} corrected`,
    branchWithout: (subject) => `${partOf(subject, 'clock')} not corrected`,
  },
  cut: {
    active: (subject) =>
      subject.link === '' ? `Cut ${linksOf(subject)}` : `${capitalized(linksInWords(subject.linkGroups))} is cut`,
    label: ({ link, path, variant }) => (link === '' ? ['cut'] : [`cut ${variant === 'oneWay' ? path : link}`, 'cut']),
    done: (subject) => `Cut ${linksOf(subject)}`,
    branch: ({ link }) => `${link || 'links'} cut`,
    branchWithout: ({ link }) => `${link || 'links'} not cut`,
  },
  isolate: {
    active: ({ name }) => `${name} is isolated`,
    label: ({ name }) => [`isolate ${name}`, 'isolate', name],
    pending: ({ name }) => `isolate ${name}`,
    done: ({ name }) => `${name} isolated`,
    branchWithout: ({ name }) => `${name} not isolated`,
  },
  split: {
    active: ({ names, text }) =>
      text ? `Partition into ${text} groups` : `Partition: ${names.join(', ')} cut off from the others`,
    label: () => ['partition'],
    done: () => 'Network partitioned',
    branch: () => 'partitioned',
    branchWithout: () => 'not partitioned',
  },
  heal: {
    label: ({ variant }) => (variant === 'split' ? ['heal partition', 'heal'] : ['heal']),
    done: (subject) => (subject.variant === 'split' && !subject.links ? 'Partition healed' : `Healed ${linksOf(subject)}`),
    branch: ({ link }) => `${link} healed`.trim(),
    branchWithout: ({ link }) => `${link} not healed`.trim(),
  },
  slow: {
    active: ({ path, text }) => `${text} latency on ${path || 'all links'}`,
    label: () => ['new latency'],
    done: (subject) => `Latency ${subject.variant === 'reset' ? 'reset' : `set to ${subject.text}`} on ${linksOf(subject)}`,
    branch: ({ link }) => `new latency ${link}`.trim(),
    branchWithout: ({ link }) => `old latency ${link}`.trim(),
  },
  ...messageActions,
  pauseClient: {
    label: ({ client }) => [`pause ${client('within')}`, 'pause'],
    active: ({ client }) => `${client('start')} is paused`,
    done: ({ client }) => `${client('start')} paused`,
    branchWithout: ({ client }) => `${client('within')} not paused`,
  },
  resumeClient: {
    label: ({ client }) => [`resume ${client('within')}`, 'resume'],
    done: ({ client }) => `${client('start')} resumed`,
    branchWithout: ({ client }) => `${client('within')} not resumed`,
  },
  isolateClient: {
    label: ({ client }) => [`cut off ${client('within')}`, 'cut off'],
    active: ({ client }) => `${client('start')} is cut off`,
    done: ({ client }) => `${client('start')} cut off`,
    branchWithout: ({ client }) => `${client('within')} not cut off`,
  },
  rejoinClient: {
    label: ({ client }) => [`reconnect ${client('within')}`, 'reconnect'],
    done: ({ client }) => `${client('start')} may connect again`,
    branchWithout: ({ client }) => `${client('within')} not reconnected`,
  },
  workload: {
    label: ({ text }) => (text === '' ? ['stop workload', 'stop'] : [`workload ${text}/s`, `${text}/s`]),
    done: ({ text }) =>
      text === '' ? 'Workload stopped' : `Workload: ${text} ${text === '1' ? 'request' : 'requests'} per second`,
    branch: ({ text }) => (text === '' ? 'workload stopped' : `workload ${text}/s`),
    branchWithout: ({ text }) => (text === '' ? 'workload not stopped' : `without workload ${text}/s`),
  },
  call: {
    label: ({ text }) => [text],
    done: ({ text }) => text,
    branchWithout: ({ text }) => `without ${text}`,
  },
};

/** The texts of each kind of action, for the timeline, toasts and branch names. */
import type { ActionDescription } from '../../view/index.ts';
import type { ActionTexts } from './actionTexts.ts';
import { messageActions } from './messageActions.ts';

export const actions: Readonly<Record<ActionDescription['is'], ActionTexts>> = {
  stop: {
    active: ({ who }) => `${who} is down`,
    label: ({ who }) => [`crash ${who}`, who],
    done: ({ who }) => `${who} crashed`,
    leftOut: ({ who }) => `${who} not crashed`,
  },
  start: {
    label: ({ who }) => [`start ${who}`, who],
    // A start can fail, and this text is shown before the outcome is known.
    done: ({ who }) => `Starting ${who}`,
    branch: ({ who }) => `${who} started`,
    leftOut: ({ who }) => `${who} not started`,
  },
  shutdown: {
    label: ({ who }) => [`shut down ${who}`, who],
    done: ({ who }) => `SIGTERM sent to ${who}`,
    active: ({ who }) => `${who} shut down`,
    branch: ({ who }) => `${who} shut down`,
    leftOut: ({ who }) => `${who} not shut down`,
  },
  wipe: {
    label: ({ who }) => [`wipe ${who}`, who],
    done: ({ who }) => `${who}’s data directory deleted`,
    branch: ({ who }) => `${who} wiped`,
    leftOut: ({ who }) => `${who} not wiped`,
  },
  startExisting: {
    label: ({ who }) => [`start ${who} (existing)`, `start ${who}`, who],
    done: ({ who }) => `Starting ${who} with --initial-cluster-state existing`,
    branch: ({ who }) => `${who} started (existing)`,
    leftOut: ({ who }) => `${who} not started`,
  },
  forceNewCluster: {
    label: ({ who }) => [`force new cluster on ${who}`, `force ${who}`, who],
    done: ({ who }) => `Starting ${who} with --force-new-cluster`,
    branch: ({ who }) => `new cluster on ${who}`,
    leftOut: ({ who }) => `no new cluster on ${who}`,
  },
  restore: {
    label: () => ['restore from the backup', 'restore'],
    done: () => 'Starting the cluster from the backup',
    branch: () => 'backup restored',
    leftOut: () => 'backup not restored',
  },
  pause: {
    active: ({ who }) => `${who} is paused`,
    label: ({ who }) => [`pause ${who}`, who],
    done: ({ who }) => `${who} paused`,
    leftOut: ({ who }) => `${who} not paused`,
  },
  resume: {
    label: ({ who }) => [`resume ${who}`, who],
    done: ({ who }) => `${who} resumed`,
    leftOut: ({ who }) => `${who} not resumed`,
  },
  timeout: {
    label: ({ names, who }) => (names.length === 1 ? [`${who} timed out`, who] : ['timeouts']),
    pending: ({ names }) => `election timeout on ${names.join(', ')}`,
    done: ({ names, who }) => (names.length === 1 ? `${who} timed out` : `${names.length} members timed out together`),
    branch: ({ names }) => `${names.join(', ')} timed out`,
    leftOut: ({ names }) => `${names.join(', ')} not timed out`,
  },
  diskSlow: {
    label: ({ who }) => [`slow disk ${who}`, 'slow disk', who],
    done: ({ who, text }) => `${who}’s disk is slow: ${text} per fsync`,
    branch: ({ who }) => `${who}’s disk slow`,
    leftOut: ({ who }) => `${who}’s disk not slowed`,
  },
  diskStall: {
    label: ({ who }) => [`stall disk ${who}`, 'stall disk', who],
    done: ({ who }) => `${who}’s disk stalled`,
    leftOut: ({ who }) => `${who}’s disk not stalled`,
  },
  diskOk: {
    label: ({ who }) => [`repair disk ${who}`, 'disk ok', who],
    done: ({ who }) => `${who}’s disk repaired`,
    leftOut: ({ who }) => `${who}’s disk not repaired`,
  },
  clockRate: {
    label: ({ who, text }) => [`clock ${who} ${text}`, `${who} ${text}`, who],
    done: ({ who, text }) => `${who}’s clock runs at ${text}`,
    leftOut: ({ who, text }) => `${who}’s clock not at ${text}`,
  },
  clockJump: {
    label: ({ who, text }) => [`clock ${who} ${text}`, `${who} ${text}`, who],
    done: ({ who, text }) => `${who}’s wall clock jumped by ${text}`,
    active: ({ who, text }) => `${who}’s wall clock is off by ${text}`,
    leftOut: ({ who }) => `${who}’s wall clock not moved`,
  },
  clockOk: {
    label: ({ who }) => [`correct clock ${who}`, 'clock ok', who],
    done: ({ who }) => `${who}’s clock corrected`,
    leftOut: ({ who }) => `${who}’s clock not corrected`,
  },
  cut: {
    active: ({ names, variant }) => `Link ${names.join(variant === 'oneWay' ? ' → ' : ' – ')} is cut`,
    label: ({ link }) => (link === '' ? ['cut'] : [`cut ${link}`, 'cut']),
    done: ({ names, variant }) => `Cut ${names.join(variant === 'oneWay' ? ' → ' : ' – ') || 'links'}`,
    branch: ({ link }) => `${link || 'links'} cut`,
    leftOut: ({ link }) => `${link || 'links'} not cut`,
  },
  isolate: {
    active: ({ who }) => `${who} is isolated`,
    label: ({ who }) => [`isolate ${who}`, 'isolate', who],
    pending: ({ who }) => `isolate ${who}`,
    done: ({ who }) => `${who} isolated`,
    leftOut: ({ who }) => `${who} not isolated`,
  },
  split: {
    active: ({ names }) => `Partition: ${names.join(', ')} cut off from the others`,
    label: () => ['partition'],
    done: () => 'Network partitioned',
    branch: () => 'partitioned',
    leftOut: () => 'not partitioned',
  },
  heal: {
    label: ({ variant }) => (variant === 'split' ? ['heal partition', 'heal'] : ['heal']),
    done: ({ names, variant }) => (variant === 'split' ? 'Partition healed' : `Healed ${names.join(' – ') || 'links'}`),
    branch: ({ link }) => `${link} healed`.trim(),
    leftOut: ({ link }) => `${link} not healed`.trim(),
  },
  slow: {
    active: ({ names, text, variant }) => `${text} latency on ${names.join(variant === 'oneWay' ? ' → ' : ' – ') || 'all links'}`,
    label: () => ['new latency'],
    done({ names, variant }) {
      const link = names.join(' – ');
      return variant === 'reset' ? `Latency reset on ${link || 'links'}` : `Latency changed on ${link || 'links'}`;
    },
    branch: ({ link }) => `new latency ${link}`.trim(),
    leftOut: ({ link }) => `old latency ${link}`.trim(),
  },
  ...messageActions,
  pauseClient: {
    label: ({ text }) => [`pause client ${text}`, 'pause'],
    active: ({ text }) => `Client ${text} is paused`,
    done: ({ text }) => `Client ${text} paused`,
    leftOut: ({ text }) => `client ${text} not paused`,
  },
  resumeClient: {
    label: ({ text }) => [`resume client ${text}`, 'resume'],
    done: ({ text }) => `Client ${text} resumed`,
    leftOut: ({ text }) => `client ${text} not resumed`,
  },
  isolateClient: {
    label: ({ text }) => [`cut off client ${text}`, 'cut off'],
    active: ({ text }) => `Client ${text} is cut off`,
    done: ({ text }) => `Client ${text} cut off`,
    leftOut: ({ text }) => `client ${text} not cut off`,
  },
  rejoinClient: {
    label: ({ text }) => [`reconnect client ${text}`, 'reconnect'],
    done: ({ text }) => `Client ${text} may connect again`,
    leftOut: ({ text }) => `client ${text} not reconnected`,
  },
  workload: {
    label: ({ text }) => (text === '' ? ['stop workload', 'stop'] : [`workload ${text}/s`, `${text}/s`]),
    done: ({ text }) =>
      text === '' ? 'Workload stopped' : `Workload: ${text} ${text === '1' ? 'request' : 'requests'} per second`,
    branch: ({ text }) => (text === '' ? 'workload stopped' : `workload ${text}/s`),
    leftOut: ({ text }) => (text === '' ? 'workload not stopped' : `without workload ${text}/s`),
  },
  call: {
    label: ({ text }) => [text],
    done: ({ text }) => text,
    leftOut: ({ text }) => `without ${text}`,
  },
};

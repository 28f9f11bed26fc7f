/** Messages of the notice that shows how to recover from a wipe or a forced new cluster. */
import type { Recovery } from '../../view/index.ts';

type Texts = Readonly<Partial<Record<Recovery['problem'], (recovery: Recovery) => string>>>;

/** The headline and the list of changes say these, so the notice does not. */
export const FAILED_STARTS = {
  alreadyBootstrapped: ({ name }) => `${name} failed to start: its data was gone.`,
  noPeers: ({ name }) => `${name} failed to start: no peer responded.`,
  notListed: ({ name }) => `${name} failed to start: it was not a member.`,
} satisfies Record<string, (member: Pick<Recovery, 'name'>) => string>;

const problems: Texts = {
  wiped: ({ name }) => `${name} has lost its data, including its votes and the entries that it acknowledged.`,
  noPeers: ({ name }) => `${name} must be able to reach a running member.`,
  panic: ({ name }) => `${name} panicked, as etcd does, and exited with status 2.`,
  unsafePanic: ({ name }) => `${name} panicked: with a rule off, it reached a state that Raft treats as impossible.`,
  former: ({ forced }) => `${forced?.name} forced a new cluster and removed the other members. ${describeLoss(forced?.lost ?? 0)}`,
  rejected: ({ name }) => `${name} exited: the new cluster has removed it, so its old data is of no use.`,
};

function describeLoss(count: number): string {
  return count === 0 ? 'It kept every committed entry.' : `It lost ${count} committed ${count === 1 ? 'entry' : 'entries'}.`;
}

export const recovery = {
  title: 'Recovery',
  what: problems,
  steps: (name: string) => `To bring ${name} back:`,
  remove: (name: string) => `Remove ${name}`,
  add: (name: string) => `Add ${name} again`,
  start: 'It then starts with a new id, and gets its data from the leader.',
  done: 'done',
  noQuorum:
    'Removing and adding a member needs a quorum. If it is lost for good, start a member that has data with --force-new-cluster.',
  startOld: (name: string) => `Start ${name} with its old data`,
  dismiss: 'Dismiss',
};

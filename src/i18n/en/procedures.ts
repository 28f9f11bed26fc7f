/** Console hints about data directories, starts and restores: what happened here, and what a real cluster would do. */

import type { ProcedureHintType } from '../../view/index.ts';
import { propose, type RichText, rich } from '../richText/proposals.ts';
import { unplacedMembers } from './unplacedMembers.ts';

/** A hint's members as `n1, n2`, as `1,2` and as `n1.etcd n2.etcd`. */
interface HintOperands {
  readonly names: string;
  readonly numbers: string;
  readonly directories: string;
  /**
   * The command that moves the directories aside. A hint first says that this wipes the members: moving them back restores nothing.
   */
  readonly moveAside: string;
  /** The command that saves a snapshot of the first member. */
  readonly saveSnapshot: string;
  readonly detail: string;
}

const DIFFERENT_IDS = 'Real members would get different cluster IDs, and not form one cluster.';
const MOVE_WIPES = 'Here, moving a member’s data directory wipes it for good.';

export const procedures: Readonly<Record<ProcedureHintType, (operands: HintOperands) => RichText>> = {
  started: ({ names }) => `The simulation starts ${names} for you. On a real cluster, you start it yourself.`,
  wipedAndStarted: ({ names }) =>
    `The simulation deletes ${names}’s old data and starts it. On a real cluster, you do both yourself.`,
  notStarted: ({ names }) => `This changes only the membership. It does not wipe or start ${names}.`,
  noMachine: ({ detail }) => `No machine has the peer URL ${detail}, so this member cannot start. They look like http://n1:2380.`,
  removeUnplaced: () => unplacedMembers.remedy,
  otherName: ({ names, detail }) => `The name ${detail} is not used: here the member at that peer URL is always called ${names}.`,
  running: ({ names, numbers }) =>
    rich`Nothing was changed: etcd is running on ${names}, and a real one would lose its data and fail later. ${MOVE_WIPES} If you need its data, run snapshot save now. Then stop it: ${propose(`fault stop ${numbers}`)}`,
  // A restarted member serves no snapshot until it has a leader.
  partialChange: ({ names, moveAside, saveSnapshot }) =>
    rich`Nothing was changed: here a member’s data can be moved or removed only as a whole, which wipes it for good. To keep a copy, start ${names} (with --force-new-cluster if the quorum is lost for good), wait for a leader, and run ${propose(saveSnapshot)}. To wipe it: ${propose(moveAside)}`,
  cannotWipe: ({ names }) => `Nothing was changed: ${names} cannot be wiped now.`,
  wipeForbidden: () => 'The rules of this task do not allow removing or replacing a member’s data.',
  tooLarge: ({ detail }) => `Nothing was written: the files of this task are limited to ${detail} in total.`,
  wiped: ({ names }) => `Wiped ${names}.`,
  placeholder: () =>
    `A member’s files are empty placeholders here, so a copy cannot be started or restored, as a real one could. A file from snapshot save can, and the member must be running for that. ${MOVE_WIPES}`,
  snapshotSaved: () => 'All consoles of this task have the file. etcdutl snapshot restore makes a data directory from it.',
  notEmpty: () =>
    `A restore never overwrites data, here or on a real cluster. ${MOVE_WIPES} If you no longer need that data, stop the member and move the directory first.`,
  token: () => 'On a real cluster, --initial-cluster-token changes the cluster and member IDs. Here it does not.',
  unusedDirectory: ({ detail }) =>
    `No member uses ${detail}, so nothing is restored yet. Move it to a stopped member’s data directory, such as n1.etcd. On a real cluster, you could also change that member’s --data-dir.`,
  missingFlags: () =>
    'Without --name, --initial-cluster and --initial-advertise-peer-urls, each real member would become a separate one-member cluster, and look healthy. Remove the directory, and restore with these flags.',
  unknownUrl: ({ detail }) =>
    `No machine has the peer URL ${detail}, so real members could not reach that peer. Remove the directory, and restore with URLs like http://n1:2380.`,
  destroyed: ({ names }) =>
    `--initial-cluster lists ${names}, which cannot start again. A real cluster would count every listed member towards its quorum. Remove the directory, and list only working machines.`,
  otherMember: ({ names, directories, detail }) =>
    `${directories} was restored for ${detail}, so a real ${names} would run with that member’s ID. Remove it, and restore with ${names}’s own name and peer URL.`,
  largeBump: () => 'The restored database is damaged, or --bump-revision takes it past 2^52, the simulation’s highest revision.',
  differs: ({ names, detail }) =>
    `The restores of ${names} differ in ${detail || 'their snapshot'}. ${detail.startsWith('--initial') ? DIFFERENT_IDS : 'Real members would form one cluster with inconsistent stores.'} Remove the wrong directory, and restore it again.`,
  othersRunning: ({ names, numbers }) =>
    rich`etcd is still running on ${names}. A restore starts a new cluster: real running members would keep their data, and reject the restored one or diverge from it. Stop them first: ${propose(`fault stop ${numbers}`)}`,
  oldData: ({ names, moveAside }) =>
    rich`The data of ${names} is from before member add. A real etcd would start with its old ID, which the cluster rejects. ${MOVE_WIPES} If you no longer need that data: ${propose(moveAside)}`,
  joins: ({ names }) =>
    `Here ${names} gets the flags to join. On a real cluster, pass the settings that member add printed, including --initial-cluster-state existing.`,
  incomplete: ({ detail }) =>
    `The simulation cannot start from ${detail}: it needs the unchanged output of etcdutl snapshot restore, without --wal-dir. A copy of a member’s files holds no data here.`,
  notRestored: ({ names }) =>
    `Nothing has been restored for ${names}. A real member would start on its old or empty data, and not get the snapshot’s. Restore once for each member.`,
  leftoverData: ({ names, moveAside }) =>
    rich`The old cluster’s data is still on ${names}. A real restore would start anyway, but the simulation holds only one cluster. ${MOVE_WIPES} If you no longer need that data: ${propose(moveAside)}`,
  forced: ({ numbers }) =>
    rich`A restored directory already holds a new cluster, and --force-new-cluster would drop its other members. ${propose(`fault start ${numbers}`)}`,
  waits: ({ names }) =>
    `The simulation waits for ${names}, and then starts all restored members together. A real cluster serves once a majority is running.`,
};

/** Messages of the dialog that restores a new cluster from a snapshot file. Byte positions count from 1. */
export const snapshotRestore = {
  choose: 'Restore a snapshot',
  drop: 'Drop a run or a lesson to open it, a snapshot to restore a new cluster, or submissions to grade them',
  title: (file: string) => `Restore a cluster from ${file}`,
  lead: 'Every member starts with the snapshot’s keys, revisions and leases. IDs, the Raft log and the term are new.',
  leadWithinRun: (names: readonly string[]) =>
    `All members are stopped and their data is deleted. A new cluster starts from the snapshot on ${names.join(', ')}. Later writes are lost.`,
  doneWithinRun: (file: string) => `Stopped and wiped all members, and started a new cluster from ${file}`,
  atPromptOnly: 'This file is not a run or a lesson. In this task, snapshots are saved and restored at the prompt.',
  destroyed: (name: string) => `The machine of ${name} is destroyed. Name another one in --initial-cluster.`,
  revision: 'Revision',
  compacted: (revision: number) => `compacted to ${revision}`,
  keys: 'Keys',
  leases: 'Leases',
  size: 'File size',
  bytes: (size: number) =>
    size < 10_000 ? `${size.toLocaleString('en')} bytes` : `${Math.round(size / 1000).toLocaleString('en')} kB`,
  /** @param first the commands of the first few */
  loss: (count: number, first: readonly string[]) =>
    `The restore loses ${count.toLocaleString('en')} acknowledged ${count === 1 ? 'write' : 'writes'} to keys: ${first.join(', ')}${count > first.length ? ', …' : '.'}`,
  noLoss: 'No acknowledged write has changed a key since this snapshot.',
  unknownLoss: 'Any writes after this snapshot are lost. The page cannot tell which.',
  auth: 'Users and passwords are restored: clients must authenticate.',
  members: 'Members',
  bump: 'Bump revision by',
  bumpWhy:
    'Clients and operators may have cached revisions newer than the snapshot. Bumping past them ensures that no revision is reused for different data.',
  mark: 'Mark earlier revisions as compacted',
  markWhy:
    'Watches and reads that resume from an earlier revision get a compaction error and relist, instead of silently missing the rollback.',
  /** Warns a user who copies the command that a real etcd cannot read this file. */
  command: (name: string) =>
    `A real etcd is restored the same way, but needs its own snapshot: it cannot read this file. In bash, the command for ${name} would be:`,
  cancel: 'Cancel',
  start: 'Start the cluster',
  refused: (file: string) => `${file} cannot be restored`,
  unchanged: 'The current cluster is not affected.',
  another: 'Choose another file',
  foreign: 'This is not an etcdscope snapshot, which begins with “etcdscope snapshot 1”. This file begins with:',
  begins: (text: string) => text,
  database: 'This is a real etcd database. etcdscope restores only files written by its own snapshot save.',
  empty: 'The file is empty.',
  truncated: 'The file is truncated.',
  tooLong: 'Data was appended to the file after it was saved.',
  sizes: (from: number, to: number, expected: number, size: number) =>
    `Expected size (bytes ${from} – ${to}): ${expected.toLocaleString('en')} bytes.\nActual size: ${size.toLocaleString('en')} bytes.`,
  large: (size: number, max: number) =>
    `The file has ${size.toLocaleString('en')} bytes. The limit is ${max.toLocaleString('en')}, because every member keeps a full copy.`,
  edited: (how: string) =>
    `A text editor saved this file ${how}. Snapshots are binary, and the damage cannot be undone: choose the original file from snapshot save.`,
  editedAs: {
    mark: 'with a byte-order mark',
    lines: 'with different line endings',
    text: 'with its hash re-encoded as text',
  },
  changed: 'The file was modified after it was saved: its hash does not match.',
  hashes: (at: number, expected: string, actual: string) =>
    `SHA-256 of bytes 1 – ${at.toLocaleString('en')}:\n${actual}\nBytes ${(at + 1).toLocaleString('en')} – ${(at + 32).toLocaleString('en')} contain:\n${expected}`,
  invalidContents: 'The hash matches, but the snapshot’s contents are invalid. First error:',
  unreadable: 'The browser could not read the file:',
};

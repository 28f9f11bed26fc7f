/** Messages of the dialog that restores a new cluster from a snapshot file. Byte positions count from 1. */
export const snapshotRestore = {
  choose: 'Restore a snapshot',
  drop: 'Drop a run to open it, or a snapshot: a new cluster starts from it',
  title: (file: string) => `A new cluster from ${file}`,
  lead: 'Each member starts with this store: the same keys, revisions and leases. The rest is new: ids, log and term.',
  revision: 'Revision',
  compacted: (revision: number) => `compacted to ${revision}`,
  keys: 'Keys',
  leases: 'Leases',
  size: 'File',
  bytes: (size: number) =>
    size < 10_000 ? `${size.toLocaleString('en')} bytes` : `${Math.round(size / 1000).toLocaleString('en')} kB`,
  auth: 'Users and passwords are kept: who does not log in may not read.',
  members: 'Members',
  bump: 'Raise the revision by',
  bumpWhy:
    'For clients and operators with caches that have seen later revisions than this file holds: raised past all of them, none comes a second time with other contents.',
  mark: 'Mark everything before it as compacted',
  markWhy:
    'For watches and reads that go on from a revision they remember: they are told that it is gone and read everything anew, instead of missing what was lost.',
  /** Warns a user who copies the command that a real etcd cannot read this file. */
  command: (name: string) =>
    `A real etcd is restored the same way, from a snapshot of its own: it cannot read this one. For ${name} the line would be:`,
  cancel: 'Cancel',
  start: 'Start the cluster',
  refused: (file: string) => `${file} cannot be restored`,
  unchanged: 'Nothing has changed: the cluster on the page goes on.',
  another: 'Choose another file',
  close: 'Close',
  foreign: 'This is not a snapshot of etcdscope. One begins with “etcdscope snapshot 1”; this file begins with:',
  begins: (text: string) => text,
  database: 'This is a database of a real etcd. etcdscope restores what snapshot save wrote in this page.',
  empty: 'The file is empty.',
  cutShort: 'The file is not whole: its end is missing.',
  tooLong: 'Something was added to the file after it was saved.',
  sizes: (from: number, to: number, said: number, size: number) =>
    `By bytes ${from} – ${to} it has ${said.toLocaleString('en')} bytes.\nIt has ${size.toLocaleString('en')}.`,
  large: (size: number, most: number) =>
    `The file has ${size.toLocaleString('en')} bytes. A page can start a cluster from at most ${most.toLocaleString('en')}: each member keeps the whole store.`,
  edited: (how: string) =>
    `An editor has saved this file as text, ${how}. A snapshot is not text, and what was changed cannot be undone: choose the file as snapshot save wrote it.`,
  editedAs: {
    utf16: 'in UTF-16',
    mark: 'with a byte-order mark',
    lines: 'with other line ends',
    text: 'and its hash has become characters',
  },
  changed: 'The file was changed after it was saved: its hash does not fit.',
  hashes: (at: number, said: string, is: string) =>
    `SHA-256 of bytes 1 – ${at.toLocaleString('en')}:\n${is}\nBytes ${(at + 1).toLocaleString('en')} – ${(at + 32).toLocaleString('en')} say:\n${said}`,
  strange: 'The file’s hash fits, but no member writes such a store. The first thing that cannot be:',
  unreadable: 'The browser could not read the file:',
};

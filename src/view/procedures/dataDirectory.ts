/**
 * The files of a data directory at the prompt. Those of a restored one hold the snapshot and the flags; all others are empty
 * placeholders.
 */
import { type Bytes, memberName } from '../../base/index.ts';
import type { MemberFrame } from '../frame/frame.ts';

/** Contents by absolute path; null for a directory. */
export type FileTree = ReadonlyMap<string, Bytes | null>;

/** The prompt's initial working directory. */
export const HOME_DIRECTORY = '/root';

export const DB_FILE = 'member/snap/db';
export const WAL_NAME = '0000000000000000-0000000000000000.wal';

/** The flags of `etcdutl snapshot restore`, with their defaults filled in. */
export interface RestoreRecord {
  readonly name: string;
  readonly cluster: string;
  readonly token: string;
  readonly bump: string;
}

export interface RestoredDirectory extends RestoreRecord {
  readonly path: string;
  readonly snapshot: Bytes;
}

export const DEFAULT_INITIAL_CLUSTER = 'default=http://localhost:2380';

export function dataDirectoryOf(member: number): string {
  return `${HOME_DIRECTORY}/${memberName(member)}.etcd`;
}

/** The ordinal of the machine with this peer URL; 0 if there is none. */
export function machineAt(peerUrl: string): number {
  return Number(/^http:\/\/n([1-9]):2380$/.exec(peerUrl)?.[1] ?? 0);
}

export function hasData(member: MemberFrame | undefined): boolean {
  return member?.hasStarted === true && !member.isWiped;
}

/** The entries of `--initial-cluster`, sorted. */
export function peersOf(cluster: string): readonly { readonly name: string; readonly url: string }[] {
  return cluster
    .split(',')
    .filter((entry) => entry !== '')
    .sort()
    .map((entry) => {
      const [name = '', ...url] = entry.split('=');
      return { name, url: url.join('=') };
    });
}

/** The contents of a restored WAL, in which etcd records the membership too. */
export function encodeRestoreRecord({ name, cluster, token, bump }: RestoreRecord): Bytes {
  return `${[name, cluster, token, bump].map((field) => field.replaceAll('\n', ' ')).join('\n')}\n`;
}

/** Undefined unless a restore has written the directory. */
export function readRestoredDirectory(files: FileTree, path: string): RestoredDirectory | undefined {
  const snapshot = files.get(`${path}/${DB_FILE}`);
  const [name = '', cluster = '', token = '', bump = ''] = files.get(`${path}/member/wal/${WAL_NAME}`)?.split('\n') ?? [];
  return snapshot && /^\d+$/.test(bump) ? { path, snapshot, name, cluster, token, bump } : undefined;
}

/** The data directories that these paths are the databases of. */
export function dataDirectoriesIn(paths: Iterable<string>): readonly string[] {
  return [...paths].filter((path) => path.endsWith(`/${DB_FILE}`)).map((path) => path.slice(0, -DB_FILE.length - 1));
}

/** The files that stand for a member's simulated disk, parents first. */
export function placeholdersOf(member: number): FileTree {
  const root = dataDirectoryOf(member);
  return new Map<string, Bytes | null>([
    ...['', '/member', '/member/snap', '/member/wal'].map((folder) => [root + folder, null] as const),
    [`${root}/${DB_FILE}`, ''],
    [`${root}/member/wal/${WAL_NAME}`, ''],
  ]);
}

/** The cluster and storage versions that members report. */

/** The cluster version that the leader sets. */
export const CLUSTER_VERSION = '3.6.0';
/** The storage version. A new store has `OLD_STORAGE_VERSION` until the cluster version is set. */
export const STORAGE_VERSION = '3.6.0';
export const OLD_STORAGE_VERSION = '3.5.0';

/** Returns `major.minor`. */
export function shortVersion(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}

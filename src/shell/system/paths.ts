/** The standard directories, and path resolution. Available before the shell is loaded. */

export const HOME = '/root';

const INITIAL_FOLDERS =
  '/tmp /root /home /etc /opt /srv /mnt /media /run /usr/local/bin /var/backups /var/cache /var/lib /var/log /var/tmp'.split(' ');

/** Including their ancestors. */
export const FOLDERS: readonly string[] = [...new Set(INITIAL_FOLDERS.flatMap((folder) => foldersOf(`${folder}/x`)))];

/** A file's ancestor directories, from the root. @param path absolute */
export function foldersOf(path: string): string[] {
  const parts = path.split('/').slice(1, -1);
  return ['/', ...parts.map((_, at) => `/${parts.slice(0, at + 1).join('/')}`)];
}

/** An absolute path without `.` and `..`. */
export function absolutePath(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

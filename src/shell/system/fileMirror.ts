/** Mirrors the files that several sessions share into one session's file system, and reports what its commands change. */
import { type Bytes, octetsOf, ok } from '../../base/index.ts';
import type { SharedFiles } from '../../console/index.ts';
import { join } from './binaryText.ts';
import type { Files } from './fileSystem.ts';

type SyncResult = ReturnType<SharedFiles['apply']>;

export class FileMirror {
  readonly #fs: Files;
  readonly #shared: SharedFiles;
  /** The files as of the last sync. */
  #synced: ReturnType<SharedFiles['list']> = new Map();
  /** A write replaces a file's buffer, so an unchanged file is not converted again. */
  readonly #contents = new WeakMap<Uint8Array, Bytes>();
  /** Jobs run concurrently, but syncs must not. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(fs: Files, shared: SharedFiles) {
    this.#fs = fs;
    this.#shared = shared;
  }

  /** Submits the local changes and then copies the shared files, which rolls back changes that were refused. */
  sync(): Promise<SyncResult> {
    const result = this.#last.then(() => this.#exchange());
    this.#last = result.catch(() => {});
    return result;
  }

  async #exchange(): Promise<SyncResult> {
    const local = await this.#read();
    const changes = differences(this.#synced, local);
    const result = changes.size === 0 ? ok([]) : this.#shared.apply(changes);
    for (const [path, data] of differences(local, this.#shared.list())) {
      if (data === undefined || data === null || local.get(path) === null)
        await this.#fs.rm(path, { recursive: true, force: true });
      if (data === null) await this.#fs.mkdir(path, { recursive: true });
      else if (data !== undefined) await this.#fs.writeFile(path, octetsOf(data));
    }
    this.#synced = await this.#read();
    return result;
  }

  /** Symbolic links stay in their session. */
  async #read(): Promise<Map<string, Bytes | null>> {
    const files = new Map<string, Bytes | null>();
    for (const path of this.#fs.userPaths()) {
      const stat = await this.#fs.lstat(path).catch(() => undefined);
      if (stat?.isDirectory) files.set(path, null);
      if (!stat?.isFile) continue;
      const buffer = await this.#fs.readFileBuffer(path);
      const data = this.#contents.get(buffer) ?? join(buffer);
      this.#contents.set(buffer, data);
      files.set(path, data);
    }
    return files;
  }
}

/** The entries of `to` that differ, parents first; undefined for a path that it lacks. */
function differences<T>(from: ReadonlyMap<string, T>, to: ReadonlyMap<string, T>): Map<string, T | undefined> {
  const paths = [...from.keys(), ...to.keys()].filter((path) => from.get(path) !== to.get(path));
  return new Map(paths.sort().map((path) => [path, to.get(path)]));
}

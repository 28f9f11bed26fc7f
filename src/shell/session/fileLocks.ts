/** The table of file locks held by `flock`. */

interface Lock {
  /** The holder, as {@link Host.shell} identifies it. */
  readonly shell: string;
  /** Undefined for `flock FILE COMMAND`. */
  readonly descriptor: string | undefined;
  readonly released: Promise<void>;
  readonly release: () => void;
}

/** Files that are locked, by their path. */
export class Locks {
  readonly #held = new Map<string, Lock>();

  /** Resolves when the lock is released; undefined if it is free or this descriptor already holds it. */
  whenReleased(shell: string, descriptor: string | undefined, path: string): Promise<void> | undefined {
    const lock = this.#held.get(path);
    return descriptor !== undefined && lock?.shell === shell && lock.descriptor === descriptor ? undefined : lock?.released;
  }

  /** False if it was already held. */
  take(shell: string, path: string, descriptor: string | undefined): boolean {
    if (this.#held.has(path)) return false;
    let release = (): void => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.#held.set(path, { shell, descriptor, released, release });
    return true;
  }

  /** The paths that a shell has locked. */
  heldBy(shell: string): readonly string[] {
    return [...this.#held].filter(([, lock]) => lock.shell === shell).map(([path]) => path);
  }

  /** @param except paths that stay locked */
  release(shell: string, except: readonly string[] = []): void {
    for (const path of this.heldBy(shell)) if (!except.includes(path)) this.#free(path);
  }

  releaseOne(shell: string, path: string): void {
    if (this.#held.get(path)?.shell === shell) this.#free(path);
  }

  /** Releases the locks held through a descriptor that was closed. */
  close(shell: string, descriptor: string): void {
    for (const path of this.heldBy(shell)) if (this.#held.get(path)?.descriptor === descriptor) this.#free(path);
  }

  #free(path: string): void {
    const lock = this.#held.get(path);
    this.#held.delete(path);
    lock?.release();
  }
}

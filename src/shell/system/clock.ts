/** The wall clock and random numbers that scripts see, both derived from virtual time. */
import { createPrng, type Prng } from '../../base/index.ts';

/** Readings may run ahead of the source by this many µs. A larger gap means that time was rewound, as by a new branch. */
const MAX_DRIFT = 1_000_000;

export class Clock {
  source: () => number;
  #last = 0;
  #random: Prng | undefined;

  /** @param source µs since 1970 */
  constructor(source: () => number) {
    this.source = source;
  }

  /**
   * µs since 1970, strictly increasing. Commands take no virtual time, but keys made from timestamps must differ, and of two files
   * one must be newer.
   */
  now(): number {
    const now = this.source();
    this.#last = this.#last > now + MAX_DRIFT ? now : Math.max(now, this.#last + 1);
    return this.#last;
  }

  /** Reproducible. Seeded by the time of first use, so that two consoles get different numbers. */
  random(): Prng {
    this.#random ??= createPrng(this.now(), 'shell');
    return this.#random;
  }

  /** The modification time for a file written now. */
  stamp(): Date {
    return new MicrosecondDate(this.now());
  }
}

/** A Date with microsecond precision. */
export class MicrosecondDate extends Date {
  readonly #ms: number;

  /** @param micros since 1970 */
  constructor(micros: number) {
    super(micros / 1000);
    this.#ms = micros / 1000;
  }

  override getTime(): number {
    return this.#ms;
  }

  override valueOf(): number {
    return this.#ms;
  }
}

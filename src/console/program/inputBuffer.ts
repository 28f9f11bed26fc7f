/** Buffers a program's standard input until the program reads a line of it, or all of it. */
import type { Bytes } from '../../base/index.ts';
import type { Reply } from './effects.ts';

export class InputBuffer {
  #data: Bytes = '';
  #isClosed = false;

  write(data: Bytes): void {
    this.#data += data;
  }

  close(): void {
    this.#isClosed = true;
  }

  isClosed(): boolean {
    return this.#isClosed;
  }

  /** Undefined: the line is not complete yet. */
  takeLine(): Reply | undefined {
    const at = this.#data.indexOf('\n');
    if (at >= 0) {
      const line = this.#data.slice(0, at);
      this.#data = this.#data.slice(at + 1);
      return { type: 'line', line };
    }
    if (!this.#isClosed) return undefined;
    const rest = this.#data;
    this.#data = '';
    return { type: 'endOfInput', rest };
  }

  /** Undefined: the input is still open. */
  takeAll(): Reply | undefined {
    if (!this.#isClosed) return undefined;
    const data = this.#data;
    this.#data = '';
    return { type: 'input', data };
  }
}

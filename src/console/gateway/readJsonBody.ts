/** Reads a request body as a sequence of JSON values. The body of a WebSocket request keeps growing while it is read. */
import { type Bytes, ok, type Result } from '../../base/index.ts';
import type { ProtoMessage } from '../../engine/server/codec/descriptor.ts';
import type { Steps } from '../program/effects.ts';
import { scanJson, UNEXPECTED_EOF } from './goJson.ts';
import { decodeProtoJson } from './protoJson.ts';

export class JsonBody {
  #unread: Bytes;
  #isOpen: boolean;
  readonly #maxSize: number;

  /**
   * @param isOpen more of the body arrives as lines on the program's standard input
   * @param maxSize an open body is cut off when an incomplete value exceeds this many bytes
   */
  constructor(start: Bytes, isOpen: boolean, maxSize: number) {
    this.#unread = start;
    this.#isOpen = isOpen;
    this.#maxSize = maxSize;
  }

  /** Whether more input is expected. False after the first malformed value, where etcd's gateway stops reading. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  append(line: Bytes): void {
    this.#unread += `${line}\n`;
  }

  /**
   * Takes the next value without waiting.
   * @returns undefined where no complete value is buffered; fails with Go's error text
   */
  take<T>(type: ProtoMessage<T>): Result<T | undefined, Bytes> {
    const text = this.#unread;
    const span = scanJson(text, 0);
    if (!span.ok) {
      if (span.error === UNEXPECTED_EOF && this.#isOpen && text.length <= this.#maxSize) return ok(undefined);
      this.#close();
      return span;
    }
    this.#unread = text.slice(span.value?.end ?? text.length);
    if (span.value === undefined) return ok(undefined);
    const value = decodeProtoJson(type, text.slice(span.value.start, span.value.end));
    if (!value.ok) this.#close();
    return value;
  }

  /**
   * Waits for the next value; the program must have no stream open.
   * @returns undefined at the end of the body
   */
  *read<T>(type: ProtoMessage<T>): Steps<Result<T | undefined, Bytes>> {
    for (;;) {
      const value = this.take(type);
      if (!value.ok || value.value !== undefined || !this.#isOpen) return value;
      const reply = yield { type: 'receive', input: true };
      if (reply.type === 'line') this.append(reply.line);
      else this.#isOpen = false;
    }
  }

  #close(): void {
    this.#unread = '';
    this.#isOpen = false;
  }
}

// A minimal gRPC client for tests, over node:http2. It knows only the field numbers of etcd's messages.
import { type ClientHttp2Session, type ClientHttp2Stream, connect, type IncomingHttpHeaders } from 'node:http2';
import { bytesField, type ProtobufField, readFields } from '../../../src/base/index.ts';
import { varintField } from '../../base/varintField.ts';

/** Fields by number: texts as bytes, numbers as varints. */
export type Fields = Readonly<Record<number, string | number>>;

export interface GrpcEnd {
  /** The gRPC status code; -1 if the connection was lost without one. */
  readonly code: number;
  readonly message: string;
}

export function message(fields: Fields): string {
  return Object.entries(fields)
    .map(([field, value]) => (typeof value === 'string' ? bytesField(Number(field), value) : varintField(Number(field), value)))
    .join('');
}

/** All values of one field. */
export function fieldsOf(bytes: string, field: number): readonly ProtobufField[] {
  return readFields(bytes).filter((each) => each.field === field);
}

export function frame(bytes: string): Buffer {
  const size = Buffer.alloc(5);
  size.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([size, Buffer.from(bytes, 'latin1')]);
}

/** An open call, whose messages are read one at a time. */
export class Call {
  readonly stream: ClientHttp2Stream;
  readonly ended: Promise<GrpcEnd>;
  readonly #messages: string[] = [];
  #wake: () => void = () => undefined;
  #rest = Buffer.alloc(0);
  #isOver = false;

  constructor(stream: ClientHttp2Stream) {
    this.stream = stream;
    let output: IncomingHttpHeaders = {};
    stream.on('response', (headers) => {
      output = { ...output, ...headers };
    });
    stream.on('trailers', (headers) => {
      output = { ...output, ...headers };
    });
    stream.on('data', (part: Buffer) => this.#take(part));
    stream.on('error', () => undefined);
    this.ended = new Promise((fulfil) => {
      stream.on('close', () => {
        this.#isOver = true;
        this.#wake();
        fulfil({ code: Number(output['grpc-status'] ?? -1), message: decodeURIComponent(String(output['grpc-message'] ?? '')) });
      });
    });
  }

  send(fields: Fields): void {
    this.stream.write(frame(message(fields)));
  }

  /** The next message; undefined after the last. */
  async next(): Promise<string | undefined> {
    while (this.#messages.length === 0 && !this.#isOver) {
      await new Promise<void>((fulfil) => {
        this.#wake = fulfil;
      });
    }
    return this.#messages.shift();
  }

  #take(part: Buffer): void {
    this.#rest = Buffer.concat([this.#rest, part]);
    for (let size = 5; this.#rest.length >= 5; size = 5) {
      size += this.#rest.readUInt32BE(1);
      if (this.#rest.length < size) break;
      this.#messages.push(this.#rest.toString('latin1', 5, size));
      this.#rest = this.#rest.subarray(size);
    }
    this.#wake();
  }
}

export interface GrpcClient {
  readonly session: ClientHttp2Session;
  open(path: string, headers?: Readonly<Record<string, string>>): Call;
  /** A unary call; throws `code: message`. */
  unary(path: string, fields: Fields, headers?: Readonly<Record<string, string>>): Promise<string>;
  close(): void;
}

export function dial(endpoint: string): GrpcClient {
  const session = connect(`http://${endpoint}`);
  session.on('error', () => undefined);
  const open = (path: string, headers: Readonly<Record<string, string>> = {}) =>
    new Call(session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers', ...headers }));
  return {
    session,
    open,
    async unary(path, fields, headers) {
      const call = open(path, headers);
      call.stream.end(frame(message(fields)));
      const answer = await call.next();
      const { code, message: text } = await call.ended;
      if (code !== 0 || answer === undefined) throw new Error(`${code}: ${text}`);
      return answer;
    },
    close: () => session.destroy(),
  };
}

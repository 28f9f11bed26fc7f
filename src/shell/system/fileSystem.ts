/** A session's in-memory file system, with the devices used to generate values, and `dd`. */
import { type ExecResult, type IFileSystem, InMemoryFs } from 'just-bash/browser';
import { type Bytes, next, octetsOf, type Prng } from '../../base/index.ts';
import { join, toBytes, toText } from './binaryText.ts';
import type { Clock } from './clock.ts';
import { failed } from './commandResult.ts';
import { sizeOf } from './parseSize.ts';
import { FOLDERS } from './paths.ts';

/** The limit for all of a session's files together. */
const TOTAL_SIZE = 64 * 1024 * 1024;
/** Devices are endless; reading a whole one returns this many bytes, or as many as the script needs. */
const DEVICE_SIZE = 64 * 1024;
/** Larger than any valid request. */
const MAX_COPY_SIZE = 16 * 1024 * 1024;

const DEVICES: ReadonlyMap<string, (random: Prng) => number> = new Map([
  ['/dev/urandom', (random: Prng) => next(random) & 0xff],
  ['/dev/random', (random: Prng) => next(random) & 0xff],
  ['/dev/zero', () => 0],
]);

/** The directories that just-bash fills by itself. */
const SYSTEM_PATH = /^\/(bin|dev|proc|usr\/bin)(\/|$)/;

type Options = Parameters<InMemoryFs['writeFile']>[2];

export class Files extends InMemoryFs {
  /** The number of bytes that reading a whole device returns. */
  deviceSize = DEVICE_SIZE;

  readonly #clock: Clock;

  constructor(clock: Clock) {
    super(Object.fromEntries([...DEVICES.keys()].map((path) => [path, ''])), { maxTotalBytes: TOTAL_SIZE });
    this.#clock = clock;
    for (const folder of FOLDERS) this.mkdirSync(folder, { recursive: true });
  }

  hasFolder(path: string): boolean {
    return path === '/' || this.getAllPaths().some((one) => one === path || one.startsWith(`${path}/`));
  }

  userPaths(): readonly string[] {
    return this.getAllPaths().filter((path) => !SYSTEM_PATH.test(path) && !FOLDERS.includes(path));
  }

  /**
   * Sizes the devices for a script.
   * @param largest its largest `head -c`; a filter may drop most random bytes before that
   */
  sizeDevices(largest: number): void {
    this.deviceSize = Math.min(Math.max(this.deviceSize, DEVICE_SIZE, largest * 5), MAX_COPY_SIZE);
  }

  override async readFile(path: string, options?: Parameters<InMemoryFs['readFile']>[1]): Promise<string> {
    return isText(options) ? toText(join(await this.readFileBuffer(path))) : await super.readFile(path, options);
  }

  override async readFileBuffer(path: string): Promise<Uint8Array> {
    return this.readDevice(path, this.deviceSize) ?? (await super.readFileBuffer(path));
  }

  override async readFileBytes(path: string): ReturnType<InMemoryFs['readFileBytes']> {
    // just-bash's byte strings have one character per byte, like ours.
    return join(await this.readFileBuffer(path)) as unknown as Awaited<ReturnType<InMemoryFs['readFileBytes']>>;
  }

  override async writeFile(path: string, content: string | Uint8Array, options?: Options): Promise<void> {
    await super.writeFile(path, ...asBytes(content, options));
    await this.#stamp(path);
  }

  override async appendFile(path: string, content: string | Uint8Array, options?: Options): Promise<void> {
    await super.appendFile(throughLinks(this, path), ...asBytes(content, options));
    await this.#stamp(path);
  }

  override writeFileSync(...[path, ...rest]: Parameters<InMemoryFs['writeFileSync']>): void {
    super.writeFileSync(throughLinks(this, path), ...rest);
  }

  override async rm(path: string, options?: Parameters<InMemoryFs['rm']>[1]): Promise<void> {
    await super.rm(throughLinks(this, path), options);
  }

  override mkdirSync(path: string, options?: Parameters<InMemoryFs['mkdirSync']>[1]): void {
    const count = this.getAllPaths().length;
    super.mkdirSync(path, options);
    // The in-memory operation completes synchronously.
    if (this.getAllPaths().length > count) void this.#stamp(path);
  }

  override async cp(from: string, to: string, options?: Parameters<InMemoryFs['cp']>[2]): Promise<void> {
    await super.cp(from, to, options);
    await this.#stamp(to);
  }

  /** Undefined if the path is not a device. */
  readDevice(path: string, size: number): Uint8Array | undefined {
    const device = DEVICES.get(path);
    if (device === undefined) return undefined;
    const random = this.#clock.random();
    const data = new Uint8Array(size);
    for (let at = 0; at < size; at++) data[at] = device(random);
    return data;
  }

  /** Sets the modification time to the current virtual time. */
  async #stamp(path: string): Promise<void> {
    const now = this.#clock.stamp();
    await super.utimes(path, now, now);
  }
}

/** just-bash follows a link to a folder only when it reads, so a file written after `ln -s … etcd; cd etcd` could not be read. */
function throughLinks(files: InMemoryFs, path: string): string {
  // biome-ignore lint/complexity/useLiteralKeys: the method is private, and the public `realpath` is asynchronous
  return files['resolveIntermediateSymlinks'](path);
}

/** Unescapes the non-UTF-8 bytes in text that is written. */
function asBytes(content: string | Uint8Array, options: Options): [content: string | Uint8Array, options: Options] {
  return typeof content === 'string' && isText(options) ? [octetsOf(toBytes(content)), undefined] : [content, options];
}

function isText(options: Options | Parameters<InMemoryFs['readFile']>[1]): boolean {
  const encoding = typeof options === 'string' ? options : options?.encoding;
  return encoding == null || /^utf-?8$/.test(encoding);
}

/** `dd if=/dev/urandom bs=1024 count=1024`. @param stdin what it copies without `if=` */
export async function runDd(
  args: readonly string[],
  stdin: Bytes,
  files: IFileSystem,
  folder: string,
  readDevice: Files['readDevice'],
): Promise<ExecResult> {
  const options = new Map(args.map((arg) => [arg.slice(0, arg.indexOf('=')), arg.slice(arg.indexOf('=') + 1)]));
  const fail = (text: string): ExecResult => failed(`dd: ${text}`);
  const unsupported = args.find((arg) => !/^(?:if|of|bs|count|status|conv|iflag|oflag)=./.test(arg));
  if (unsupported !== undefined) return fail(`unrecognized operand '${unsupported}'`);
  const flags = args.find((arg) => /^(?:conv|iflag|oflag)=(?!(?:(?:f(?:data)?sync|fullblock|direct|dsync)(?:,|$))+$)/.test(arg));
  if (flags !== undefined) return fail(`${flags} is not supported in this shell`);
  const block = sizeOf(options.get('bs') ?? '512');
  const count = sizeOf(options.get('count') ?? 'all');
  if (Number.isNaN(block)) return fail(`invalid number: '${options.get('bs')}'`);
  const from = options.get('if');
  const path = from === undefined ? undefined : files.resolvePath(folder, from);
  const size = Math.min(Number.isNaN(count) ? MAX_COPY_SIZE : block * count, MAX_COPY_SIZE);
  let data: Bytes;
  try {
    data = path === undefined ? stdin : join(readDevice(path, size) ?? (await files.readFileBuffer(path)));
  } catch {
    return fail(`failed to open '${from}': No such file or directory`);
  }
  const copied = data.slice(0, size);
  const to = options.get('of');
  if (to !== undefined) await files.writeFile(files.resolvePath(folder, to), octetsOf(copied));
  const blocks = `${Math.floor(copied.length / block)}+${copied.length % block === 0 ? 0 : 1}`;
  const message = `${blocks} records in\n${blocks} records out\n${copied.length} bytes copied\n`;
  const stderr = options.get('status') === 'none' ? '' : message;
  return { stdout: to === undefined ? toText(copied) : '', stdoutKind: 'text', stderr, exitCode: 0 };
}

/** A file's bytes; undefined if it does not exist. */
export async function readBytes(files: IFileSystem, folder: string, path: string): Promise<Bytes | undefined> {
  try {
    return join(await files.readFileBuffer(files.resolvePath(folder, path)));
  } catch {
    return undefined;
  }
}

/**
 * Writes a transformed copy of a text file.
 * @returns the copy's path, or the given path if the file does not exist
 */
export async function copyText(
  files: IFileSystem,
  folder: string,
  path: string,
  change: (text: string) => string,
): Promise<string> {
  const data = await readBytes(files, folder, path);
  if (data === undefined) return path;
  const copy = `/dev/fd/${path.replace(/\W/g, '_')}`;
  await files.writeFile(copy, change(toText(data)));
  return copy;
}

export async function saveBytes(files: IFileSystem, folder: string, path: string, data: Bytes): Promise<void> {
  await files.writeFile(files.resolvePath(folder, path), octetsOf(data));
}

let temporaryFiles = 0;

/** Passes a text to a utility whose standard input cannot be replaced. */
export async function withTemporaryFile<T>(fs: IFileSystem, text: string, use: (path: string) => Promise<T>): Promise<T> {
  const path = `/tmp/.input-${temporaryFiles++}`;
  await fs.writeFile(path, text);
  return await use(path).finally(() => fs.rm(path));
}

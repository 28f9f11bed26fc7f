/**
 * Binary serialization of plain data (objects, arrays, maps and sets) that preserves shared references and cycles. Each of several
 * roots can be deserialized alone, at a cost proportional to its own contents, so a cluster is serialized once and each member
 * reads only its own state.
 */
import { assert } from './assert.ts';

/** Serialized data that can be posted or stored as it is. Its buffers are not shared, so they can be transferred. */
export interface Packed {
  /** The offset of each root in `bytes`. */
  readonly roots: readonly number[];
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The field names, in order, of each distinct object shape. */
  readonly shapes: readonly (readonly string[])[];
  /** The string table: all strings concatenated. `ends` has the end offset of each. */
  readonly text: string;
  readonly ends: Uint32Array<ArrayBuffer>;
}

/** The first byte of a value. A byte of {@link SMALL} or more encodes a small integer directly. */
const TAG = {
  undefined: 0,
  null: 1,
  false: 2,
  true: 3,
  integer: 4,
  negative: 5,
  double: 6,
  text: 7,
  array: 8,
  map: 9,
  set: 10,
  record: 11,
  /** A back reference to an object that was already written. */
  again: 12,
  /** Stored as a decimal string. */
  bigint: 13,
} as const;
/** Added to the tag of an object that a back reference ({@link TAG.again}) points to. */
const SHARED = 16;
const SMALL = 32;

/**
 * Serializes values. Throws on anything but plain data, such as a function.
 * @param roots may share references
 */
export function pack(roots: readonly unknown[]): Packed {
  const out = createWriter();
  const starts = roots.map((root) => {
    const start = out.size;
    write(out, root);
    return start;
  });
  return {
    roots: starts,
    bytes: out.bytes.slice(0, out.size),
    shapes: out.shapes,
    text: out.texts.join(''),
    ends: Uint32Array.from(out.ends),
  };
}

/** Returns a function that deserializes one root. References shared between roots stay shared. Throws on malformed data. */
export function unpack(packed: Packed): (root: number) => unknown {
  const input: Reader = { ...packed, at: 0, templates: packed.shapes.map(templateOf), known: new Map(), texts: [] };
  return (root) => {
    const start = packed.roots[root];
    assert(start !== undefined, 'a root has a place', { root });
    return readAt(input, start);
  };
}

interface Writer {
  bytes: Uint8Array<ArrayBuffer>;
  size: number;
  readonly doubles: DataView<ArrayBuffer>;
  /** The offset of each object written so far. */
  readonly offsets: Map<object, number>;
  readonly shapes: (readonly string[])[];
  readonly shapeTree: ShapeNode;
  readonly textIds: Map<string, number>;
  readonly texts: string[];
  readonly ends: number[];
}

/** A node in the trie of shapes, keyed by field names. */
interface ShapeNode {
  /** The shape id, or -1 if no shape ends at this node. */
  shape: number;
  readonly next: Map<string, ShapeNode>;
}

function createWriter(): Writer {
  return {
    bytes: new Uint8Array(1 << 16),
    size: 0,
    doubles: new DataView(new ArrayBuffer(8)),
    offsets: new Map(),
    shapes: [],
    shapeTree: { shape: -1, next: new Map() },
    textIds: new Map(),
    texts: [],
    ends: [],
  };
}

function write(out: Writer, value: unknown): void {
  if (typeof value === 'number') writeNumber(out, value);
  else if (typeof value === 'string') {
    writeByte(out, TAG.text);
    writeVarint(out, textId(out, value));
  } else if (value === undefined) writeByte(out, TAG.undefined);
  else if (value === null) writeByte(out, TAG.null);
  else if (typeof value === 'boolean') writeByte(out, value ? TAG.true : TAG.false);
  else if (typeof value === 'bigint') {
    writeByte(out, TAG.bigint);
    writeVarint(out, textId(out, String(value)));
  } else {
    assert(typeof value === 'object', 'only plain data can be packed', { type: typeof value });
    writeObject(out, value);
  }
}

function writeObject(out: Writer, value: object): void {
  const position = out.offsets.get(value);
  if (position !== undefined) {
    const tag = out.bytes[position] as number; // the offset was recorded when the tag was written
    if (tag < SHARED) out.bytes[position] = tag + SHARED;
    writeByte(out, TAG.again);
    writeVarint(out, position);
    return;
  }
  out.offsets.set(value, out.size);
  if (Array.isArray(value)) {
    writeByte(out, TAG.array);
    writeVarint(out, value.length);
    for (let i = 0; i < value.length; i++) write(out, value[i]);
  } else if (value instanceof Map) {
    writeByte(out, TAG.map);
    writeVarint(out, value.size);
    for (const [key, item] of value) {
      write(out, key);
      write(out, item);
    }
  } else if (value instanceof Set) {
    writeByte(out, TAG.set);
    writeVarint(out, value.size);
    for (const item of value) write(out, item);
  } else {
    assert(Object.getPrototypeOf(value) === Object.prototype, 'only plain data can be packed');
    const record = value as Readonly<Record<string, unknown>>; // a plain object is a record of its own fields
    const names = Object.keys(record);
    writeByte(out, TAG.record);
    writeVarint(out, shapeId(out, names));
    for (const name of names) write(out, record[name]);
  }
}

function writeNumber(out: Writer, value: number): void {
  if (!Number.isSafeInteger(value) || Object.is(value, -0)) {
    writeByte(out, TAG.double);
    out.doubles.setFloat64(0, value);
    for (let i = 0; i < 8; i++) writeByte(out, out.doubles.getUint8(i));
  } else if (value >= 0 && value < 256 - SMALL) writeByte(out, SMALL + value);
  else {
    writeByte(out, value < 0 ? TAG.negative : TAG.integer);
    writeVarint(out, Math.abs(value));
  }
}

/** Writes a varint: seven bits per byte, lowest first. @param count a non-negative safe integer */
function writeVarint(out: Writer, count: number): void {
  let rest = count;
  while (rest > 0x7fff_ffff) {
    writeByte(out, (rest % 128) + 128);
    rest = Math.floor(rest / 128);
  }
  while (rest > 127) {
    writeByte(out, (rest & 127) | 128);
    rest >>>= 7;
  }
  writeByte(out, rest);
}

function writeByte(out: Writer, byte: number): void {
  if (out.size === out.bytes.length) {
    const larger = new Uint8Array(2 * out.size);
    larger.set(out.bytes);
    out.bytes = larger;
  }
  out.bytes[out.size++] = byte;
}

function textId(out: Writer, text: string): number {
  const known = out.textIds.get(text);
  if (known !== undefined) return known;
  const id = out.texts.length;
  out.textIds.set(text, id);
  out.texts.push(text);
  out.ends.push((out.ends[id - 1] ?? 0) + text.length);
  return id;
}

function shapeId(out: Writer, names: readonly string[]): number {
  let node = out.shapeTree;
  for (const name of names) {
    let next = node.next.get(name);
    if (next === undefined) {
      next = { shape: -1, next: new Map() };
      node.next.set(name, next);
    }
    node = next;
  }
  if (node.shape < 0) node.shape = out.shapes.push(names) - 1;
  return node.shape;
}

interface Reader extends Packed {
  at: number;
  /** One template object per shape. Copying it gives all objects of that shape one hidden class, however many fields they have. */
  readonly templates: readonly Readonly<Record<string, unknown>>[];
  /** Shared objects by offset, with their end offsets. `end` is 0 while the object is still being read. */
  readonly known: Map<number, { readonly value: object; readonly end: number }>;
  /** Cache of decoded strings, by id. */
  readonly texts: (string | undefined)[];
}

function templateOf(names: readonly string[]): Readonly<Record<string, unknown>> {
  return JSON.parse(`{${names.map((name) => `${JSON.stringify(name)}:null`)}}`);
}

function readAt(input: Reader, position: number): unknown {
  const savedOffset = input.at;
  input.at = position;
  const value = read(input);
  input.at = savedOffset;
  return value;
}

function read(input: Reader): unknown {
  const position = input.at;
  const first = readByte(input);
  if (first >= SMALL) return first - SMALL;
  switch (first) {
    case TAG.undefined:
      return undefined;
    case TAG.null:
      return null;
    case TAG.false:
      return false;
    case TAG.true:
      return true;
    case TAG.integer:
      return readVarint(input);
    case TAG.negative:
      return -readVarint(input);
    case TAG.double:
      input.at += 8;
      return new DataView(input.bytes.buffer, input.bytes.byteOffset + position + 1, 8).getFloat64(0);
    case TAG.text:
      return readText(input, readVarint(input));
    case TAG.bigint:
      return BigInt(readText(input, readVarint(input)));
    case TAG.again: {
      const other = readVarint(input);
      return input.known.get(other)?.value ?? readAt(input, other);
    }
    default:
      return first < SHARED ? readObject(input, first, undefined) : readShared(input, position, first - SHARED);
  }
}

/** Reads a shared object, or skips over it if a back reference has already caused it to be read. */
function readShared(input: Reader, position: number, tag: number): object {
  const cached = input.known.get(position);
  if (cached !== undefined) {
    input.at = cached.end;
    return cached.value;
  }
  const value = readObject(input, tag, position);
  input.known.set(position, { value, end: input.at });
  return value;
}

/** @param position the offset of a shared object, which is registered before its contents are read so that cycles resolve */
function readObject(input: Reader, tag: number, position: number | undefined): object {
  const count = readVarint(input);
  if (tag === TAG.record) {
    const record: Record<string, unknown> = { ...input.templates[count] };
    if (position !== undefined) input.known.set(position, { value: record, end: 0 });
    const names = input.shapes[count] as readonly string[]; // every shape id has its names
    for (let i = 0; i < names.length; i++) record[names[i] as string] = read(input); // i < length
    return record;
  }
  if (tag === TAG.array) {
    const list: unknown[] = [];
    if (position !== undefined) input.known.set(position, { value: list, end: 0 });
    for (let i = 0; i < count; i++) list.push(read(input));
    return list;
  }
  if (tag === TAG.map) {
    const map = new Map<unknown, unknown>();
    if (position !== undefined) input.known.set(position, { value: map, end: 0 });
    for (let i = 0; i < count; i++) map.set(read(input), read(input));
    return map;
  }
  assert(tag === TAG.set, 'a value begins with a tag');
  const set = new Set<unknown>();
  if (position !== undefined) input.known.set(position, { value: set, end: 0 });
  for (let i = 0; i < count; i++) set.add(read(input));
  return set;
}

function readVarint(input: Reader): number {
  let byte = readByte(input);
  if (byte < 128) return byte;
  let count = byte - 128;
  let unit = 128;
  do {
    byte = readByte(input);
    count += (byte & 127) * unit;
    unit *= 128;
  } while (byte >= 128);
  return count;
}

function readByte(input: Reader): number {
  const byte = input.bytes[input.at++];
  assert(byte !== undefined, 'what was packed is whole');
  return byte;
}

/** Slices a string from the string table. It is cached so that all uses share one instance. */
function readText(input: Reader, id: number): string {
  const known = input.texts[id];
  if (known !== undefined) return known;
  const end = input.ends[id];
  assert(end !== undefined, 'a text has a place', { id });
  const text = input.text.slice(id === 0 ? 0 : input.ends[id - 1], end);
  input.texts[id] = text;
  return text;
}

/** Nodes of the key index's B+tree, and binary search within a node using abbreviated keys. */
import type { Bytes } from '../../base/index.ts';
import type { KeyValue } from './types.ts';
import type { Owner, Version } from './versionLog.ts';

/**
 * A leaf or inner node of the key index.
 *
 * In a large store nearly every key access is a cache miss. Each node therefore stores an abbreviated key (`abbreviations`) per
 * key: the three bytes after the node's common prefix of `skip` bytes. A search compares these contiguous numbers, and reads a full
 * key only on a tie. This is valid if the search key has the same prefix, which holds if all keys between the node's bounds share
 * at least `skip` bytes. That length (`shared`) is tracked during the descent. If the bounds have widened, searches compare full
 * keys until the node is next modified.
 */
export type KeyNode = KeyLeaf | KeyInner;

interface NodeBase {
  readonly owner: Owner;
  /** abbreviations[i] is `abbreviateKey(key i, skip)`. */
  readonly abbreviations: number[];
  /** Length of the prefix common to all keys in the node. */
  skip: number;
}

/** A leaf takes its keys from its versions. */
export interface KeyLeaf extends NodeBase {
  readonly newest: Version[];
  /** pairs[i] is the key-value of newest[i]; undefined for a tombstone. This saves a current read one cache miss per key. */
  readonly pairs: (KeyValue | undefined)[];
  readonly children: undefined;
}

export interface KeyInner extends NodeBase {
  /** keys[i] <= every key below children[i] < keys[i + 1]. keys[0] and its abbreviation are unused. */
  readonly keys: Bytes[];
  readonly children: KeyNode[];
  /** shared[i]: a lower bound on the common prefix length of keys[i] and keys[i + 1]. Unused for the first and last child. */
  readonly shared: number[];
  /** liveCounts[i]: the number of live (not deleted) keys below children[i]. */
  readonly liveCounts: number[];
}

/** Maximum number of keys in a leaf. */
const LEAF_SIZE = 64;
/** Maximum number of children of an inner node. Inner nodes rarely change, so they can be large, which keeps the tree shallow. */
const INNER_SIZE = 256;

export function createLeaf(
  owner: Owner,
  abbreviations: number[],
  skip: number,
  newest: Version[],
  pairs: (KeyValue | undefined)[],
): KeyLeaf {
  return { owner, abbreviations, skip, newest, pairs, children: undefined };
}

export function createInner(
  owner: Owner,
  keys: Bytes[],
  abbreviations: number[],
  skip: number,
  children: KeyNode[],
  shared: number[],
  liveCounts: number[],
): KeyInner {
  return { owner, keys, abbreviations, skip, children, shared, liveCounts };
}

/** Returns a mutable node, copying it if necessary, whose abbreviated keys are valid for a common prefix of `shared` bytes. */
export function ownNode(node: KeyNode, owner: Owner, shared: number): KeyNode {
  const own = node.owner === owner ? node : copyNode(node, owner);
  if (own.skip > shared) recomputeAbbreviations(own, shared);
  return own;
}

function copyNode(node: KeyNode, owner: Owner): KeyNode {
  const { skip } = node;
  const abbreviations = node.abbreviations.slice();
  if (node.children === undefined) return createLeaf(owner, abbreviations, skip, node.newest.slice(), node.pairs.slice());
  return createInner(
    owner,
    node.keys.slice(),
    abbreviations,
    skip,
    node.children.slice(),
    node.shared.slice(),
    node.liveCounts.slice(),
  );
}

export function ownChild(node: KeyInner, owner: Owner, index: number, shared: number): KeyNode {
  const child = childAt(node, index);
  const own = ownNode(child, owner, shared);
  if (own !== child) node.children[index] = own;
  return own;
}

/** Moves the items from `middle` on into a new node. */
export function splitOff(node: KeyNode, middle: number): KeyNode {
  const { owner, skip } = node;
  const abbreviations = node.abbreviations.splice(middle);
  return node.children === undefined
    ? createLeaf(owner, abbreviations, skip, node.newest.splice(middle), node.pairs.splice(middle))
    : createInner(
        owner,
        node.keys.splice(middle),
        abbreviations,
        skip,
        node.children.splice(middle),
        node.shared.splice(middle),
        node.liveCounts.splice(middle),
      );
}

export function childAt(node: KeyInner, index: number): KeyNode {
  return node.children[index] as KeyNode; // callers take the index from childIndex or from a loop over keys
}

export function keyAt(node: KeyNode, index: number): Bytes {
  // Callers pass an index below sizeOf.
  return node.children === undefined ? (node.newest[index] as Version).kv.key : (node.keys[index] as Bytes);
}

export function sizeOf(node: KeyNode): number {
  return node.abbreviations.length;
}

/** The maximum number of keys or children. */
export function capacityOf(node: KeyNode): number {
  return node.children === undefined ? LEAF_SIZE : INNER_SIZE;
}

export function isFull(node: KeyNode): boolean {
  return sizeOf(node) >= capacityOf(node);
}

export function countLive(node: KeyNode): number {
  let count = 0;
  if (node.children === undefined) {
    for (const pair of node.pairs) if (pair !== undefined) count++;
  } else for (const live of node.liveCounts) count += live;
  return count;
}

/** The length of the prefix common to all keys that can lie between a child's bounds. */
export function childPrefixLength(node: KeyInner, index: number, shared: number): number {
  // The first and last child each take one bound from an ancestor, where it may have changed.
  return index === 0 || index === node.keys.length - 1 ? shared : Math.max(shared, node.shared[index] as number);
}

export function recomputeAbbreviations(node: KeyNode, skip: number): void {
  const size = node.children === undefined ? node.newest.length : node.children.length;
  node.skip = skip;
  for (let i = 0; i < size; i++) node.abbreviations[i] = abbreviateKey(keyAt(node, i), skip);
}

/** The three bytes after the first `skip`, as a number. Among keys with the same prefix, a smaller number means a smaller key. */
export function abbreviateKey(key: Bytes, skip: number): number {
  if (skip + 2 < key.length) return (key.charCodeAt(skip) << 16) | (key.charCodeAt(skip + 1) << 8) | key.charCodeAt(skip + 2);
  if (skip + 1 < key.length) return (key.charCodeAt(skip) << 16) | (key.charCodeAt(skip + 1) << 8);
  return skip < key.length ? key.charCodeAt(skip) << 16 : 0;
}

/** The length of the common prefix. */
export function commonPrefixLength(a: Bytes, b: Bytes): number {
  let count = 0;
  while (count < a.length && count < b.length && a.charCodeAt(count) === b.charCodeAt(count)) count++;
  return count;
}

/** The first index whose key is >= `key`. `key` must lie within the node's bounds, whose common prefix has `shared` bytes. */
export function lowerBound({ abbreviations, skip, newest, pairs }: KeyLeaf, key: Bytes, shared: number): number {
  const canAbbreviate = skip <= shared;
  const number = canAbbreviate ? abbreviateKey(key, skip) : 0;
  let low = 0;
  let high = newest.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = canAbbreviate ? (abbreviations[middle] as number) : 0; // middle < newest.length
    if (other < number || (other === number && (pairs[middle] ?? (newest[middle] as Version).kv).key < key)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The index of the child that covers `key`: the last whose bound is <= `key`. Preconditions as for {@link lowerBound}. */
export function childIndex({ keys, abbreviations, skip }: KeyInner, key: Bytes, shared: number): number {
  const canAbbreviate = skip <= shared;
  const number = canAbbreviate ? abbreviateKey(key, skip) : 0;
  let low = 1;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = canAbbreviate ? (abbreviations[middle] as number) : 0; // middle < keys.length
    if (other < number || (other === number && (keys[middle] as Bytes) <= key)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Inserts one item. A loop is faster than `splice`, which allocates its result, and than `copyWithin` on plain arrays. */
export function insertAt<T>(items: T[], index: number, item: T): void {
  for (let i = items.length; i > index; i--) items[i] = items[i - 1] as T; // i - 1 >= index
  items[index] = item;
}

/**
 * The key index: a copy-on-write B+tree from each key to its newest version. A hash table could not list a range of keys. Leaves
 * hold the key-values of live keys, so a read of the current revision touches nothing else. Inner nodes count the live keys of each
 * child, so a count costs O(log n). A deleted key stays until it is compacted, because past reads find its versions through it.
 */
import { assert, type Bytes } from '../../base/index.ts';
import {
  abbreviateKey,
  capacityOf,
  childAt,
  childIndex,
  childPrefixLength,
  commonPrefixLength,
  countLive,
  createInner,
  createLeaf,
  insertAt,
  isFull,
  type KeyInner,
  type KeyNode,
  keyAt,
  lowerBound,
  ownChild,
  ownNode,
  recomputeAbbreviations,
  sizeOf,
  splitOff,
} from './keyNode.ts';
import type { KeyValue } from './types.ts';
import { isTombstone, type Owner, type Version } from './versionLog.ts';

/** Creates an empty tree. Nodes with a different `owner` are copied before they change. */
export function createKeyTree(owner: Owner): KeyNode {
  return createLeaf(owner, [], 0, [], []);
}

/** The current key-value of a key, or undefined if it is absent. */
export function findPair(root: KeyNode, key: Bytes): KeyValue | undefined {
  let node = root;
  let shared = 0;
  while (node.children !== undefined) {
    const index = childIndex(node, key, shared);
    shared = childPrefixLength(node, index, shared);
    node = childAt(node, index);
  }
  const pair = node.pairs[lowerBound(node, key, shared)];
  return pair?.key === key ? pair : undefined;
}

/** The newest version of a key, including a tombstone; undefined if the key is not in the index. */
export function findNewest(root: KeyNode, key: Bytes): Version | undefined {
  let node = root;
  let shared = 0;
  while (node.children !== undefined) {
    const index = childIndex(node, key, shared);
    shared = childPrefixLength(node, index, shared);
    node = childAt(node, index);
  }
  const newest = node.newest[lowerBound(node, key, shared)];
  return newest?.kv.key === key ? newest : undefined;
}

/**
 * Inserts or replaces the newest version of a key.
 *
 * @param change builds the new version from the previous one, if any; called exactly once
 * @returns the new root
 */
export function updateNewest(root: KeyNode, owner: Owner, key: Bytes, change: (newest: Version | undefined) => Version): KeyNode {
  let top = ownNode(root, owner, 0);
  // Full nodes are split on the way down. A parent then always has room for the new child, and no split has to travel back up.
  if (isFull(top)) {
    top = createInner(owner, [''], [0], 0, [top], [0], [countLive(top)]);
    splitChild(top, owner, 0, key, 0);
  }
  let node = top;
  let shared = 0;
  while (node.children !== undefined) {
    let index = childIndex(node, key, shared);
    if (isFull(childAt(node, index))) {
      splitChild(node, owner, index, key, shared);
      index = childIndex(node, key, shared);
    }
    shared = childPrefixLength(node, index, shared);
    node = ownChild(node, owner, index, shared);
  }
  const { newest, pairs } = node;
  const index = lowerBound(node, key, shared);
  const before = newest[index];
  const isKnown = before?.kv.key === key;
  const wasLive = isKnown && pairs[index] !== undefined;
  const after = change(isKnown ? before : undefined);
  const pair = isTombstone(after) ? undefined : after.kv;
  if (isKnown) {
    newest[index] = after;
    pairs[index] = pair;
  } else {
    insertAt(node.abbreviations, index, abbreviateKey(key, node.skip));
    insertAt(newest, index, after);
    insertAt(pairs, index, pair);
  }
  const isLive = pair !== undefined;
  if (wasLive !== isLive) addLive(top, key, isLive ? 1 : -1);
  return top;
}

/**
 * Removes a key whose newest version is a tombstone.
 *
 * @returns the new root
 */
export function removeKey(root: KeyNode, owner: Owner, key: Bytes): KeyNode {
  const top = ownNode(root, owner, 0);
  removeBelow(top, owner, key, 0);
  let shrunk: KeyNode = top;
  while (shrunk.children !== undefined && shrunk.children.length === 1) shrunk = childAt(shrunk, 0);
  return shrunk.children !== undefined && shrunk.children.length === 0 ? createKeyTree(owner) : shrunk;
}

/** Live keys k with start <= k < end; `end` undefined = no end. O(log n). */
export function countLiveBetween(root: KeyNode, start: Bytes, end: Bytes | undefined): number {
  const before = countLiveBelow(root, start);
  // A request may have its end before its start, which is an empty range.
  return Math.max(0, (end === undefined ? countLive(root) : countLiveBelow(root, end)) - before);
}

/** Adds the pairs of live keys in [start, end) to `into`, in key order, until it holds `limit`. */
export function collectLive(root: KeyNode, start: Bytes, end: Bytes | undefined, limit: number, into: KeyValue[]): void {
  collect(root, start, 0, end, limit, into);
}

/** @param start undefined if the whole node lies after it; otherwise a key within the node's bounds, which share `shared` bytes */
function collect(
  node: KeyNode,
  start: Bytes | undefined,
  shared: number,
  end: Bytes | undefined,
  limit: number,
  into: KeyValue[],
): void {
  if (node.children === undefined) {
    const { pairs } = node;
    const stop = stopAt(node, end);
    for (let i = start === undefined ? 0 : lowerBound(node, start, shared); i < stop && into.length < limit; i++) {
      const pair = pairs[i];
      if (pair !== undefined) into.push(pair);
    }
    return;
  }
  const { liveCounts } = node;
  const first = start === undefined ? 0 : childIndex(node, start, shared);
  const stop = stopAt(node, end);
  for (let i = first; i < stop && into.length < limit; i++) {
    if (liveCounts[i] === 0) continue;
    const below = i === first ? start : undefined;
    collect(childAt(node, i), below, childPrefixLength(node, i, shared), i === stop - 1 ? end : undefined, limit, into);
  }
}

/** Visits the newest version of every key in [start, end), including tombstones, in key order. */
export function visitNewest(root: KeyNode, start: Bytes, end: Bytes | undefined, visit: (newest: Version) => void): void {
  visitBelow(root, start, 0, end, visit);
}

/** `start` and `shared` are as in {@link collect}. */
function visitBelow(
  node: KeyNode,
  start: Bytes | undefined,
  shared: number,
  end: Bytes | undefined,
  visit: (newest: Version) => void,
): void {
  const stop = stopAt(node, end);
  if (node.children === undefined) {
    for (let i = start === undefined ? 0 : lowerBound(node, start, shared); i < stop; i++) {
      visit(node.newest[i] as Version); // i < newest.length
    }
    return;
  }
  const first = start === undefined ? 0 : childIndex(node, start, shared);
  for (let i = first; i < stop; i++) {
    const below = i === first ? start : undefined;
    visitBelow(childAt(node, i), below, childPrefixLength(node, i, shared), i === stop - 1 ? end : undefined, visit);
  }
}

function removeBelow(node: KeyNode, owner: Owner, key: Bytes, shared: number): void {
  if (node.children === undefined) {
    const index = lowerBound(node, key, shared);
    const version = node.newest[index];
    assert(version?.kv.key === key, 'only a key in the index is removed', { key });
    assert(isTombstone(version), 'only a deleted key is removed', { key });
    node.abbreviations.splice(index, 1);
    node.newest.splice(index, 1);
    node.pairs.splice(index, 1);
    return;
  }
  const index = childIndex(node, key, shared);
  const below = childPrefixLength(node, index, shared);
  const child = ownChild(node, owner, index, below);
  removeBelow(child, owner, key, below);
  const size = sizeOf(child);
  // Siblings merge only if they fill at most half a node. A fuller result could be split again by the next few inserts.
  if (size === 0) removeChild(node, index);
  else if (index > 0 && size + sizeOf(childAt(node, index - 1)) <= capacityOf(child) / 2)
    mergeWithNext(node, owner, index - 1, shared);
}

/** Removes a child. Its left sibling takes over its key range. */
function removeChild(node: KeyInner, index: number): void {
  if (index > 0) node.shared[index - 1] = Math.min(node.shared[index - 1] ?? 0, node.shared[index] ?? 0);
  node.keys.splice(index, 1);
  node.abbreviations.splice(index, 1);
  node.children.splice(index, 1);
  node.shared.splice(index, 1);
  node.liveCounts.splice(index, 1);
}

/** Merges child `index + 1` into child `index`. */
function mergeWithNext(node: KeyInner, owner: Owner, index: number, shared: number): void {
  const left = ownChild(node, owner, index, childPrefixLength(node, index, shared));
  const right = childAt(node, index + 1);
  if (left.children === undefined) {
    assert(right.children === undefined, 'children of one node have one height');
    left.newest.push(...right.newest);
    left.pairs.push(...right.pairs);
  } else {
    assert(right.children !== undefined, 'children of one node have one height');
    // An inner node's first key is not maintained, so the bound comes from the parent.
    const bound = node.keys[index + 1] as Bytes; // the parent has index + 2 children
    const last = sizeOf(left) - 1;
    left.shared[last] = last === 0 ? 0 : commonPrefixLength(left.keys[last] as Bytes, bound); // last < keys.length
    left.keys.push(bound, ...right.keys.slice(1));
    left.children.push(...right.children);
    left.shared.push(commonPrefixLength(bound, right.keys[1] ?? ''), ...right.shared.slice(1));
    left.liveCounts.push(...right.liveCounts);
  }
  node.liveCounts[index] = (node.liveCounts[index] ?? 0) + (node.liveCounts[index + 1] ?? 0);
  removeChild(node, index + 1);
  recomputeAbbreviations(left, childPrefixLength(node, index, shared));
}

/** Splits the full child `index` before `key` is inserted. */
function splitChild(node: KeyInner, owner: Owner, index: number, key: Bytes, shared: number): void {
  const child = ownChild(node, owner, index, childPrefixLength(node, index, shared));
  const size = sizeOf(child);
  // An even split would leave half-empty nodes when keys are inserted in ascending order.
  const isAppend = index === node.keys.length - 1 && keyAt(child, size - 1) < key;
  const middle = isAppend ? size - 1 : size / 2;
  const bound = keyAt(child, middle);
  const right = splitOff(child, middle);
  const moved = countLive(right);
  insertAt(node.keys, index + 1, bound);
  insertAt(node.abbreviations, index + 1, abbreviateKey(bound, node.skip));
  insertAt(node.children, index + 1, right);
  insertAt(node.shared, index + 1, commonPrefixLength(bound, node.keys[index + 2] ?? ''));
  insertAt(node.liveCounts, index + 1, moved);
  node.shared[index] = index === 0 ? 0 : commonPrefixLength(node.keys[index] as Bytes, bound); // index < keys.length
  node.liveCounts[index] = (node.liveCounts[index] ?? 0) - moved;
  recomputeAbbreviations(child, childPrefixLength(node, index, shared));
  recomputeAbbreviations(right, childPrefixLength(node, index + 1, shared));
}

function addLive(root: KeyNode, key: Bytes, delta: number): void {
  let node = root;
  let shared = 0;
  while (node.children !== undefined) {
    const index = childIndex(node, key, shared);
    node.liveCounts[index] = (node.liveCounts[index] ?? 0) + delta;
    shared = childPrefixLength(node, index, shared);
    node = childAt(node, index);
  }
}

function countLiveBelow(root: KeyNode, key: Bytes): number {
  let count = 0;
  let node = root;
  let shared = 0;
  while (node.children !== undefined) {
    const index = childIndex(node, key, shared);
    for (let i = 0; i < index; i++) count += node.liveCounts[i] as number; // i < liveCounts.length
    shared = childPrefixLength(node, index, shared);
    node = childAt(node, index);
  }
  const stop = lowerBound(node, key, shared);
  for (let i = 0; i < stop; i++) if (node.pairs[i] !== undefined) count++;
  return count;
}

/** The first index whose keys are all >= `end`, which may lie outside the node. An inner node's first child is always included. */
function stopAt(node: KeyNode, end: Bytes | undefined): number {
  const size = sizeOf(node);
  if (end === undefined) return size;
  let low = node.children === undefined ? 0 : 1;
  let high = size;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keyAt(node, middle) < end) low = middle + 1;
    else high = middle;
  }
  return low;
}

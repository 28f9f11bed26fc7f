/** Structural invariants of the key index and the version log. */
import { assert, type Bytes } from '../../../src/base/index.ts';
import {
  abbreviateKey,
  capacityOf,
  childAt,
  commonPrefixLength,
  type KeyNode,
  keyAt,
  sizeOf,
} from '../../../src/engine/kv/keyNode.ts';
import {
  CHUNK_SIZE,
  isTombstone,
  listVersions,
  NO_POSITION,
  type Version,
  type VersionLog,
} from '../../../src/engine/kv/versionLog.ts';

/** Asserts the invariants that hold between writes. */
export function assertKeyTreeInvariants(root: KeyNode): void {
  if (sizeOf(root) > 0) checkNode(root, '', undefined);
}

function checkNode(node: KeyNode, low: Bytes, high: Bytes | undefined): number {
  const { abbreviations, skip } = node;
  const size = node.children === undefined ? node.newest.length : node.children.length;
  assert(size > 0 && size <= capacityOf(node), 'a node is neither empty nor overfull', { size });
  assert(abbreviations.length === size, 'a number for each key', { size, numbers: abbreviations.length });
  const first = node.children === undefined ? 0 : 1;
  let live = 0;
  for (let i = 0; i < size; i++) {
    const key = keyAt(node, i);
    if (i >= first) {
      assert(key >= low && (high === undefined || key < high), 'a key lies between its bounds', { key, low, high });
      assert(abbreviations[i] === abbreviateKey(key, skip), 'a number is that of its key', { key, skip });
      assert(commonPrefixLength(keyAt(node, size - 1), key) >= Math.min(skip, key.length), 'the keys of a node begin alike', {
        key,
        skip,
      });
    }
    if (i > first) assert(keyAt(node, i - 1) < key, 'keys ascend', { key });
    if (node.children === undefined) {
      const version = node.newest[i] as Version; // i < size
      const isLive = !isTombstone(version);
      assert(node.pairs[i] === (isLive ? version.kv : undefined), 'a pair is that of its version', { key });
      if (isLive) live++;
    } else {
      const next = node.keys[i + 1];
      if (i > 0 && next !== undefined)
        assert((node.shared[i] ?? 0) <= commonPrefixLength(key, next), 'two bounds share what is said', { key, next });
      const below = checkNode(childAt(node, i), i === 0 ? low : key, next ?? high);
      assert(below === node.liveCounts[i], 'an inner node knows its live keys', { below, lives: node.liveCounts[i] });
      live += below;
    }
  }
  return live;
}

/** Asserts the invariants that hold between writes. */
export function assertVersionLogInvariants(log: VersionLog): void {
  assert(log.firstPositions.length === log.chunks.length, 'a first position for each chunk');
  for (const [i, { versions }] of log.chunks.entries()) {
    assert(versions.length > 0 && versions.length <= CHUNK_SIZE, 'a chunk is neither empty nor overfull', {
      size: versions.length,
    });
    assert(log.firstPositions[i] === versions[0]?.position, 'a chunk is found by its first position', {
      first: log.firstPositions[i],
    });
  }
  let before: Version | undefined;
  for (const version of listVersions(log)) {
    const { position, sub, kv } = version;
    assert(position > (before?.position ?? NO_POSITION) && position < log.nextPosition, 'positions ascend', { position });
    const isLater = before === undefined || kv.modRevision > before.kv.modRevision || sub > before.sub;
    assert(isLater && kv.modRevision >= (before?.kv.modRevision ?? 0), 'revisions ascend', { main: kv.modRevision, sub });
    before = version;
  }
}

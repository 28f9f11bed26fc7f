/** Derives member and cluster ids from the initial configuration, as etcd does (etcd-io/etcd:server/etcdserver/api/membership). */
import { byText, hexEncode, type Id64, sha1, toId64, utf8Encode } from '../../../base/index.ts';
import type { MemberInfo } from '../api/index.ts';

/** The name and URLs of a member of a new cluster. */
export interface MemberAddress {
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

/** The cluster id and the initial members, known to all members at startup. */
export interface ClusterIdentity {
  readonly clusterId: Id64;
  /** In the order of the addresses. */
  readonly members: readonly MemberInfo[];
}

/**
 * Ids of a cluster that starts with these members: the first 8 bytes of SHA-1 over the sorted peer URLs and the token, and
 * for the cluster over all member ids in ascending order. `http://localhost:2380` with `etcd-cluster` is 8e9e05c52164694d.
 */
export function identifyCluster(addresses: readonly MemberAddress[], token: string): ClusterIdentity {
  const members = addresses.map((address) => ({
    id: firstEightBytes(sha1(utf8Encode([...address.peerUrls].sort(byText).join('') + token))),
    name: address.name,
    peerUrls: address.peerUrls,
    clientUrls: address.clientUrls,
    isLearner: false,
  }));
  const ids = members.map((member) => member.id).sort(byText);
  return { clusterId: firstEightBytes(sha1(ids.map(bytesOfId).join(''))), members };
}

/** Converts the first 8 bytes of a hash to an id. */
export function firstEightBytes(bytes: string): Id64 {
  return toId64(BigInt(`0x${hexEncode(bytes.slice(0, 8))}`));
}

function bytesOfId(id: Id64): string {
  let bytes = '';
  for (let i = 0; i < 16; i += 2) bytes += String.fromCharCode(Number.parseInt(id.slice(i, i + 2), 16));
  return bytes;
}

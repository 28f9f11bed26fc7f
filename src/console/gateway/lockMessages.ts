/** Protobuf messages of the lock and election services (etcd-io/etcd:api/v3lockpb/v3lock.proto, v3election.proto). */
import type { Bytes, Id64 } from '../../base/index.ts';
import type { KeyValue, ResponseHeader } from '../../engine/server/api/index.ts';
import { bytes, int64, lease, maybe, message, one } from '../../engine/server/codec/descriptor.ts';
import { header, KeyValue as KeyValueMessage } from '../../engine/server/codec/messages.ts';

/** A request for a lock or for leadership. If it has no lease, the server grants one. */
export interface AcquireRequest {
  readonly name: Bytes;
  readonly lease: Id64;
}
/** Proves leadership of an election. */
export interface LeaderKey extends AcquireRequest {
  readonly key: Bytes;
  readonly rev: number;
}
type WithHeader<T> = T & { readonly header: ResponseHeader };

const name = bytes('name');
const LeaderKey = message<LeaderKey>({ name, key: bytes('key'), rev: int64('rev'), lease: lease('lease') });
const leader = maybe('leader', LeaderKey);

export const LockRequest = message<AcquireRequest>({ name, lease: lease('lease') });
export const UnlockRequest = message<{ readonly key: Bytes }>({ key: bytes('key') });
export const CampaignRequest = message<AcquireRequest & { readonly value: Bytes }>({
  name,
  lease: lease('lease'),
  value: bytes('value'),
});
export const LeaderRequest = message<{ readonly name: Bytes }>({ name });
export const ResignRequest = message<{ readonly leader: LeaderKey | undefined }>({ leader });
export const ProclaimRequest = message<{ readonly leader: LeaderKey | undefined; readonly value: Bytes }>({
  leader,
  value: bytes('value'),
});

export const HeaderResponse = message<WithHeader<object>>({ header });
export const LockResponse = message<WithHeader<{ readonly key: Bytes }>>({ header, key: bytes('key') });
export const CampaignResponse = message<WithHeader<{ readonly leader: LeaderKey }>>({ header, leader: one('leader', LeaderKey) });
export const LeaderResponse = message<WithHeader<{ readonly kv: KeyValue }>>({ header, kv: one('kv', KeyValueMessage) });

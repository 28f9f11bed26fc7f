/** The `json` writer: responses as Go's encoding/json prints etcd's structs, 64-bit integers as numbers. */
import { type Bytes, base64Encode, formatHex, formatSigned, goJsonString, utf8Encode } from '../../base/index.ts';
import type {
  HashKvResponse,
  MemberListResponse,
  ResponseHeader,
  StatusResponse,
  WatchResponse,
} from '../../engine/server/api/index.ts';
import { formatScalar, type ProtoMessage, type ResolvedField } from '../../engine/server/codec/descriptor.ts';
import { Event, ResponseHeader as Header, RESPONSES, type RpcResponse } from '../../engine/server/codec/messages.ts';
import { messageJson } from './messageJson.ts';
import { type EndpointHealth, type EndpointResponse, formatTook, type PrintedResponse } from './printable.ts';

/** One line without its newline. */
export function printJson(response: PrintedResponse, isHex: boolean): Bytes {
  switch (response.type) {
    case 'watch':
      return jsonWatch(response);
    case 'memberList':
      return isHex ? jsonMembersInHex(response) : goJson(RESPONSES.memberList, response);
    case 'leaseGrant':
      return flattened(response.header, [`"ID":${formatSigned(response.id)}`, `"TTL":${response.ttl}`, '"Error":""']);
    case 'leaseKeepAlive':
      return flattened(response.header, [`"ID":${formatSigned(response.id)}`, `"TTL":${response.ttl}`]);
    case 'leaseTimeToLive': {
      const keys = response.keys.length === 0 ? 'null' : `[${response.keys.map((key) => `"${base64Encode(key)}"`).join(',')}]`;
      const { id, ttl, grantedTtl } = response;
      return flattened(response.header, [
        `"id":${formatSigned(id)}`,
        `"ttl":${ttl}`,
        `"granted-ttl":${grantedTtl}`,
        `"keys":${keys}`,
      ]);
    }
    case 'leaseLeases': {
      const leases = response.leases.map((id) => `{"id":${formatSigned(id)}}`);
      return flattened(response.header, [`"leases":[${leases.join(',')}]`]);
    }
    default:
      return goJson<RpcResponse>(RESPONSES[response.type], response);
  }
}

/** `endpoint health`. */
export function jsonHealth(healths: readonly EndpointHealth[]): Bytes {
  const rows = healths.map((one) => {
    const { endpoint, error } = one;
    const health = `"health":${error === undefined},"took":"${formatTook(one)}"`;
    return `{"endpoint":${goJsonString(endpoint)},${health}${error === undefined ? '' : `,"error":${goJsonString(error)}`}}`;
  });
  return jsonRows(rows);
}

/** `endpoint status` and `endpoint hashkv`. */
export function jsonEndpoints(responses: readonly EndpointResponse<StatusResponse | HashKvResponse>[]): Bytes {
  return jsonRows(
    responses.map(({ endpoint, response }) => {
      const name = response.type === 'status' ? 'Status' : 'HashKV';
      return `{"Endpoint":${goJsonString(endpoint)},"${name}":${goJson<RpcResponse>(RESPONSES[response.type], response)}}`;
    }),
  );
}

/** Go encodes a nil slice as `null`. */
function jsonRows(rows: readonly Bytes[]): Bytes {
  return rows.length === 0 ? 'null' : `[${rows.join(',')}]`;
}

/** Encodes a message as encoding/json encodes its protoc-generated struct. */
function goJson<T>(message: ProtoMessage<T>, value: NoInfer<T>): Bytes {
  return messageJson(message, value, jsonValue);
}

function jsonValue({ kind, enumNames, message }: ResolvedField, value: unknown): Bytes {
  switch (kind) {
    case 'message': {
      const inner = goJson(message(), value);
      // Go wraps a oneof in a field of its own. The only oneof printed is a transaction's `Response`.
      return message().fields.some(({ oneof }) => oneof !== '') ? `{"Response":${inner}}` : inner;
    }
    case 'bytes':
      return `"${base64Encode(value as Bytes)}"`; // `kind` determines the type, here and below
    case 'string':
      return goJsonString(value as Bytes);
    case 'text':
      return goJsonString(utf8Encode(value as string));
    case 'enum':
      return String(typeof value === 'string' ? enumNames.indexOf(value) : value);
    default:
      return formatScalar(kind, value);
  }
}

/** `member list --hex` has a form of its own: ids as hex strings, no revision, no isLearner, empty names and lists shown. */
function jsonMembersInHex(response: MemberListResponse): Bytes {
  const { header, members } = response;
  const list = (urls: readonly string[]): Bytes =>
    urls.length === 0 ? 'null' : `[${urls.map((url) => goJsonString(utf8Encode(url))).join(',')}]`;
  const rows = members.map(
    (member) =>
      `{"ID":"${formatHex(member.id)}","name":"${utf8Encode(member.name)}","peerURLs":${list(member.peerUrls)},"clientURLs":${list(member.clientUrls)}}`,
  );
  const head = `{"header":{"cluster_id":"${formatHex(header.clusterId)}","member_id":"${formatHex(header.memberId)}","raft_term":${header.raftTerm}}`;
  return rows.length === 0 ? `${head}}` : `${head},"members":[${rows.join(',')}]}`;
}

function jsonWatch({ header, events, compactRevision, canceled, created }: WatchResponse): Bytes {
  // A rejected watch has no header or events; the client library synthesizes this response.
  const refused = created && canceled;
  const list = refused ? 'null' : `[${events.map((event) => goJson(Event, event)).join(',')}]`;
  const state = `"CompactRevision":${compactRevision},"Canceled":${canceled},"Created":${created && !refused}`;
  return `{"Header":${goJson(Header, header)},"Events":${list},${state}}`;
}

/** Encodes a client library struct that embeds the header's fields. Its own fields are never omitted. */
function flattened(header: ResponseHeader, fields: readonly Bytes[]): Bytes {
  const head = goJson(Header, header).slice(1, -1);
  return `{${[...(head === '' ? [] : [head]), ...fields].join(',')}}`;
}

/** Encodes and decodes the data of log entries as etcd's InternalRaftRequest. */
import { assert, type Bytes, type Id64 } from '../../../base/index.ts';
import { decode } from './decode.ts';
import type { ResolvedField } from './descriptor.ts';
import { encodeField } from './encode.ts';
import { ANONYMOUS, type AuthInfo, type LoggedRequest } from './loggedRequests.ts';
import { type ClusterChange, InternalRaftRequest, type RequestHeader } from './logMessages.ts';

export type { LoggedRequest } from './loggedRequests.ts';

/** A request that every member executes when it applies the entry. */
export interface Command {
  /** Chosen by the proposing member, which uses it to find the waiting client. */
  readonly requestId: Id64;
  readonly request: LoggedRequest;
  readonly auth: AuthInfo;
}

/** A command that a member proposes itself. */
export type ClusterCommand = ClusterChange & { readonly requestId: Id64 };

/** The fields of InternalRaftRequest, by request type. */
const FIELDS: ReadonlyMap<string, ResolvedField> = new Map(InternalRaftRequest.fields.map((field) => [field.property, field]));

/** Returns the InternalRaftRequest field for a request type. */
export function entryField(type: LoggedRequest['type'] | ClusterChange['type'] | 'header'): ResolvedField {
  const field = FIELDS.get(type);
  assert(field !== undefined, 'an entry has a place for each type');
  return field;
}

/** Encodes a command as entry data. */
export function encodeCommand({ requestId, request, auth }: Command): Bytes {
  return encodeField(entryField(request.type), request) + encodeHeader(requestId, auth);
}

/** Decodes entry data that {@link encodeCommand} produced. */
export function decodeCommand(data: Bytes): Command {
  const [{ requestId, user, revision }, request] = decodeEntry(data);
  return { requestId, request: request as LoggedRequest, auth: { user, revision } }; // cluster commands are decoded separately
}

/** A cluster command is encoded header first and a client request header last, which tells the two apart. */
export function encodeClusterCommand(command: ClusterCommand): Bytes {
  return encodeHeader(command.requestId, ANONYMOUS) + encodeField(entryField(command.type), command);
}
const HEADER_TAG: Bytes = '\xa2\x06';

/** Returns undefined if the entry is not a cluster command. */
export function decodeClusterCommand(data: Bytes): ClusterCommand | undefined {
  if (!data.startsWith(HEADER_TAG)) return undefined;
  const [{ requestId }, change] = decodeEntry(data);
  return { ...(change as ClusterChange), requestId }; // only cluster commands begin with the header
}

/** The request id in an entry's header; undefined if the data cannot be decoded, at which a member throws when it appends it. */
export function decodeRequestId(data: Bytes): Id64 | undefined {
  return fieldsOf(data)?.[0]?.requestId;
}

function encodeHeader(requestId: Id64, { user, revision }: AuthInfo): Bytes {
  return encodeField(entryField('header'), { requestId, user, revision });
}

function decodeEntry(data: Bytes): readonly [RequestHeader, LoggedRequest | ClusterChange] {
  const fields = fieldsOf(data);
  assert(fields !== undefined, 'an entry holds what was written into it');
  const [header, request] = fields;
  assert(header !== undefined && request !== undefined, 'an entry with data holds a command');
  return [header, request];
}

type EntryFields = readonly [header?: RequestHeader, request?: LoggedRequest | ClusterChange];

/**
 * Recently decoded entries, by their data. In one thread, the kernel and every member would otherwise decode the same entry again.
 */
const decoded = new Map<Bytes, EntryFields>();
const MAX_DECODED = 256;
const MAX_DECODED_BYTES = 1_024;

/** Undefined if the data cannot be decoded. */
function fieldsOf(data: Bytes): EntryFields | undefined {
  const isCached = data.length <= MAX_DECODED_BYTES;
  const known = isCached ? decoded.get(data) : undefined;
  if (known !== undefined) return known;
  const entry = decode(InternalRaftRequest, data);
  if (!entry.ok) return undefined;
  // The header is always first, and exactly one request follows it.
  const fields = Object.values(entry.value) as unknown as EntryFields;
  if (decoded.size === MAX_DECODED) decoded.clear();
  if (isCached) decoded.set(data, fields);
  return fields;
}

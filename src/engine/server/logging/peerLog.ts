/** Log lines about peer connections (etcd-io/etcd:server/etcdserver/api/rafthttp). */
import { formatHex, goDuration, type Id64, withoutScheme } from '../../../base/index.ts';
import type { MemberInfo } from '../api/index.ts';
import type { LineField, ServerLine } from '../process/serverLogLine.ts';
import type { Member } from '../state/memberState.ts';
import { findMember } from '../stateMachine/membership.ts';
import { idField, writeServerLine } from './logger.ts';

const STREAMS = ['stream MsgApp v2', 'stream Message'] as const;

/** Why a stream from a peer ended. */
export type ReadError = 'unexpected EOF' | 'connection timed out';

/** Why an HTTP request to a peer failed. */
export type RequestError = 'refused' | 'dialTimeout' | 'noResponse';

/** Logs that a peer was added to the transport. */
export function logPeerAdded(member: Member, peer: MemberInfo): void {
  const remote = idField('remote-peer-id', peer.id);
  const idFields = [idField('local-member-id', member.config.id), remote];
  writeServerLine(member, 'info', 'starting remote peer', [remote]);
  writeServerLine(member, 'info', 'started HTTP pipelining with remote peer', idFields);
  for (const _ of STREAMS) writeServerLine(member, 'info', 'started stream writer with remote peer', idFields);
  writeServerLine(member, 'info', 'started remote peer', [remote]);
  writeServerLine(member, 'info', 'added remote peer', [...idFields, ['remote-peer-urls', peer.peerUrls]]);
  for (const stream of STREAMS)
    writeServerLine(member, 'info', 'started stream reader with remote peer', readerFields(stream, idFields));
}

/** Logs that a joining member added a remote, which it can contact before it knows the membership. */
export function logRemoteAdded(member: Member, peer: MemberInfo): void {
  const idFields = [idField('local-member-id', member.config.id), idField('remote-peer-id', peer.id)];
  writeServerLine(member, 'info', 'started HTTP pipelining with remote peer', idFields);
  writeServerLine(member, 'info', 'added new remote peer', [...idFields, ['remote-peer-urls', peer.peerUrls]]);
}

/** Logs that a peer was removed from the transport. */
export function logPeerRemoved(member: Member, id: Id64): void {
  const remote = idField('remote-peer-id', id);
  const idFields = [idField('local-member-id', member.config.id), remote];
  const isConnected = member.links.states.get(id)?.streams === 'open';
  writeServerLine(member, 'info', 'stopping remote peer', [remote]);
  for (const stream of STREAMS) {
    const writer: LineField[] = [['stream-writer-type', stream], remote];
    if (isConnected) writeServerLine(member, 'warn', 'closed TCP streaming connection with remote peer', writer);
    writeServerLine(member, 'info', 'stopped TCP streaming connection with remote peer', writer);
  }
  writeServerLine(member, 'info', 'stopped HTTP pipelining with remote peer', idFields);
  for (const [i, stream] of STREAMS.entries()) {
    if (isConnected) logLostReader(member, id, stream, 'context canceled');
    if (isConnected && i === 0) logInactive(member, id, `failed to read ${formatHex(id)} on ${stream} (context canceled)`);
    writeServerLine(member, 'info', 'stopped stream reader with remote peer', readerFields(stream, idFields));
  }
  writeServerLine(member, 'info', 'stopped remote peer', [remote]);
  writeServerLine(member, 'info', 'removed remote peer', [
    idField('local-member-id', member.config.id),
    ['removed-remote-peer-id', formatHex(id)],
  ]);
}

/** Logs that the connection to a peer was established. */
export function logPeerActive(member: Member, id: Id64): void {
  const idFields = [idField('local-member-id', member.config.id), idField('remote-peer-id', id)];
  writeServerLine(member, 'info', 'peer became active', [idField('peer-id', id)]);
  for (const stream of STREAMS) {
    const endpoints: LineField[] = [idField('from', member.config.id), idField('to', id), ['stream-type', stream]];
    writeServerLine(member, 'info', 'set message encoder', endpoints);
    const writer: LineField[] = [['stream-writer-type', stream], ...idFields];
    writeServerLine(member, 'info', 'established TCP streaming connection with remote peer', writer);
  }
  for (const stream of STREAMS) {
    writeServerLine(member, 'info', 'established TCP streaming connection with remote peer', readerFields(stream, idFields));
  }
}

/** Logs that the streams from a peer have ended. */
export function logLostReaders(member: Member, id: Id64, cause: ReadError, wasActive: boolean): void {
  const socket = `${clientAddress(member, member.config.id)}->${serverAddress(member, id)}`;
  const error = cause === 'unexpected EOF' ? cause : `read tcp ${socket}: read: ${cause}`;
  for (const stream of STREAMS) logLostReader(member, id, stream, error);
  if (wasActive) logInactive(member, id, `failed to read ${formatHex(id)} on stream Message (${error})`);
}

/** Logs that a write to a peer has timed out, because the socket's buffer is full. */
export function logWriteTimeout(member: Member, id: Id64): void {
  const socket = `${serverAddress(member, member.config.id)}->${clientAddress(member, id)}`;
  logInactive(member, id, `failed to write ${formatHex(id)} on stream Message (write tcp ${socket}: i/o timeout)`);
  logLostWriters(member, id, ['stream Message']);
}

/** Logs the first failed send on a lost connection. */
export function logLostWriters(member: Member, id: Id64, streams: readonly string[] = STREAMS): void {
  const idFields = [idField('local-member-id', member.config.id), idField('remote-peer-id', id)];
  for (const stream of streams) {
    writeServerLine(member, 'warn', 'lost TCP streaming connection with remote peer', [
      ['stream-writer-type', stream],
      ...idFields,
    ]);
  }
}

/** Logs a change of a peer's URLs. */
export function logPeerUpdated(member: Member, id: Id64, urls: readonly string[]): void {
  const fields: LineField[] = [idField('local-member-id', member.config.id), idField('updated-remote-peer-id', id)];
  writeServerLine(member, 'info', 'updated remote peer', [...fields, ['updated-remote-peer-urls', urls]]);
}

/** Logs a failed health probe. @param roundTrip the last smoothed round-trip time, in virtual µs */
export function logUnhealthyPeer(
  member: Member,
  peer: MemberInfo,
  roundTripper: string,
  roundTrip: number,
  error: RequestError,
): void {
  writeServerLine(member, 'warn', 'prober detected unhealthy status', [
    ['round-tripper-name', roundTripper],
    idField('remote-peer-id', peer.id),
    ['rtt', goDuration(roundTrip)],
    ['error', requestErrorText(peer.peerUrls[0], error)],
  ]);
}

/**
 * Logs that this member's wall clock is ahead of a peer's.
 * @param drift µs
 * @param roundTrip µs
 */
export function logClockDrift(
  member: Member,
  peer: MemberInfo,
  roundTripper: string,
  drift: number,
  roundTrip: number,
  error: RequestError | undefined,
): void {
  writeServerLine(member, 'warn', 'prober found high clock drift', [
    ['round-tripper-name', roundTripper],
    idField('remote-peer-id', peer.id),
    ['clock-drift', goDuration(drift)],
    ['rtt', goDuration(roundTrip)],
    ...(error === undefined ? [] : [['error', requestErrorText(peer.peerUrls[0], error)] as const]),
  ]);
}

/** Logs that the leader could not fetch a peer's version. */
export function logUnknownVersion(member: Member, peer: MemberInfo, cause: RequestError): void {
  const id = idField('remote-member-id', peer.id);
  for (const url of peer.peerUrls) {
    const address = `${url}/version`;
    const error: LineField = ['error', `Get "${address}": ${requestErrorText(url, cause)}`];
    writeServerLine(member, 'warn', 'failed to reach the peer URL', [['address', address], id, error]);
    writeServerLine(member, 'warn', 'failed to get version', [id, error]);
  }
}

function requestErrorText(url: string | undefined, error: RequestError): string {
  if (error === 'noResponse') return 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  return `dial tcp ${withoutScheme(url)}: ${error === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`;
}

/** Where a member listens for peers. */
function serverAddress({ membership, config }: Member, id: Id64): string {
  return withoutScheme((findMember(membership, id) ?? config.cluster.members.find((each) => each.id === id))?.peerUrls[0]);
}

/** Where a member connects from. Its id stands in for the operating system's choice of a port. */
function clientAddress(member: Member, id: Id64): string {
  return serverAddress(member, id).replace(/\d+$/, String(32_768 + Number.parseInt(id.slice(-3), 16)));
}

function logLostReader(member: Member, id: Id64, stream: string, error: string): void {
  const idFields = [idField('local-member-id', member.config.id), idField('remote-peer-id', id)];
  writeServerLine(member, 'warn', 'lost TCP streaming connection with remote peer', [
    ...readerFields(stream, idFields),
    ['error', error],
  ]);
}

function logInactive(member: Member, id: Id64, error: string): void {
  writeServerLine(member, 'warn', 'peer became inactive (message send to peer failed)', [idField('peer-id', id), ['error', error]]);
}

/** What a member logs when it learns of its own removal. */
export const REMOVAL_LINES: readonly ServerLine[] = [
  {
    level: 'warn',
    logger: '',
    message: 'server error',
    fields: [['error', 'the member has been permanently removed from the cluster']],
  },
  { level: 'warn', logger: '', message: 'data-dir used by this member must be removed', fields: [] },
];

/** Logs a connection attempt by a removed member. */
export function logRejectedPeer(member: Member, id: Id64): void {
  writeServerLine(member, 'warn', 'rejected stream from remote peer because it was removed', [
    idField('local-member-id', member.config.id),
    idField('remote-peer-id-stream-handler', member.config.id),
    idField('remote-peer-id-from', id),
  ]);
}

function readerFields(stream: string, idFields: readonly LineField[]): LineField[] {
  return [['stream-reader-type', stream], ...idFields];
}

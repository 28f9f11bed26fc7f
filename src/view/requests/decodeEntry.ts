/** Decodes a log entry's data for display. Password hashes and tokens are left out. */
import { formatHex, type Id64 } from '../../base/index.ts';
import { type ConfChangeOperation, decodeConfChange, type Entry } from '../../engine/raft/index.ts';
import {
  annotateFields,
  decodeClusterCommand,
  decodeCommand,
  decodeMemberContext,
  InternalRaftRequest,
} from '../../engine/server/index.ts';
import type { DecodedField, EntryReport, MemberChange } from './types.ts';

const SECRET_FIELDS: readonly string[] = ['password', 'hashedPassword', 'simple_token'];
const CHANGE_TYPES = {
  ConfChangeAddNode: 'add',
  ConfChangeAddLearnerNode: 'addLearner',
  ConfChangeRemoveNode: 'remove',
  ConfChangeUpdateNode: 'update',
} as const;

export function decodeEntry(entry: Entry, names: ReadonlyMap<Id64, string>): Pick<EntryReport, 'content' | 'fields'> {
  if (entry.type !== 'EntryNormal') return decodeChange(entry, names);
  if (entry.data === undefined || entry.data === '') return { content: { type: 'empty' }, fields: [] };
  const request = (decodeClusterCommand(entry.data) ?? decodeCommand(entry.data).request).type;
  const path: string[] = [];
  const fields: DecodedField[] = [];
  let message = '';
  for (const { depth, name, value } of annotateFields(InternalRaftRequest, entry.data)) {
    path.splice(depth, path.length, name);
    const isHeader = path[0] === 'header';
    if (depth === 0 && !isHeader) message = name;
    // A transaction's own fields are shown as its compares and its two branches.
    if (value === undefined || (request === 'txn' && !isHeader)) continue;
    fields.push({ name: path.slice(isHeader ? 0 : 1).join('.'), value: SECRET_FIELDS.includes(name) ? undefined : value });
  }
  return { content: { type: 'command', request, message }, fields };
}

function decodeChange(entry: Entry, names: ReadonlyMap<Id64, string>): Pick<EntryReport, 'content' | 'fields'> {
  const change = decodeConfChange(entry);
  const operations: readonly ConfChangeOperation[] = change.version === 1 ? [change] : change.changes;
  const context = decodeMemberContext(change.version === 1 ? change.context : undefined);
  const changes = operations.map(
    ({ type, nodeId }): MemberChange => ({
      type: context.isPromote ? 'promote' : CHANGE_TYPES[type],
      member: names.get(nodeId) ?? formatHex(nodeId),
    }),
  );
  const fields = [
    ...(change.version === 2 ? [{ name: 'transition', value: change.transition }] : []),
    ...operations.flatMap(({ type, nodeId }) => [
      { name: 'type', value: type },
      { name: 'node_id', value: formatHex(nodeId) },
    ]),
    ...context.peerUrls.map((value) => ({ name: 'peerURLs', value })),
  ];
  // No leader has term 1, and only a proposed change has a request id.
  const isBootstrap = entry.term === 1 && change.version === 1 && Number.parseInt(change.id ?? '0', 16) === 0;
  return { content: { type: 'confChange', changes, isBootstrap }, fields };
}

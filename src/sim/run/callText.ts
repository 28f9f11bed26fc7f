/** Formats a request as a short etcdctl command. */
import {
  type Bytes,
  endRightToLeft,
  formatHex,
  prefixEnd,
  readableKey,
  replaceControlChars,
  shortHex,
  truncate,
  utf8Decode,
  utf8Encode,
  ZERO_ID,
} from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';

/** The text that the journal records for a call. As in released runs, it has no flags and no escapes: show `callLabel` instead. */
export function callText(request: ApiRequest): string {
  return commandText(request, (key) => (key === '' || key === '\0' ? '""' : recordedText(key)));
}

/** Unlike `replaceControlChars`, it keeps the controls of text direction, as released runs do. */
function recordedText(bytes: Bytes): string {
  return utf8Decode(bytes)
    .split(/\p{Cc}/u)
    .join('·');
}

function commandText(request: ApiRequest, textOf: (key: Bytes) => string): string {
  switch (request.type) {
    case 'put':
      return `put ${textOf(abridged(request.key))} ${recordedText(abridged(request.value))}`;
    case 'range':
    case 'deleteRange':
    case 'watch':
      return `${COMMAND_NAMES[request.type]} ${textOf(abridged(request.key))}`;
    default:
      return COMMAND_NAMES[request.type];
  }
}

/** Characters. */
const MAX_COMMAND_LENGTH = 60;

/** Names a request after the command that makes it, if that has another name: `lock job: lease grant`. Keep-alives are too many. */
export function callTextWithin(command: string | undefined, request: ApiRequest): string {
  const text = callText(request);
  const isPlain = command === undefined || command === COMMAND_NAMES[request.type] || request.type === 'leaseKeepAlive';
  return isPlain ? text : `${truncate(command, MAX_COMMAND_LENGTH)}: ${text}`;
}

/** A call's place in a command. One that repeats its requests for each endpoint or alarm counts these from 1. */
export interface CommandPart {
  readonly name: string;
  readonly position: number;
  readonly count: number;
}

/** Reads a text such as `endpoint health (2/5): get health`. Undefined for a plain request, and within `lock` or `elect`. */
export function commandPartOf(call: { readonly request: ApiRequest; readonly text: string }): CommandPart | undefined {
  const [, name, position = 1, count = 1, inner] = /^([a-z-]+(?: [a-z-]+)?)(?: \((\d+)\/(\d+)\))?: (.*)$/.exec(call.text) ?? [];
  if (name === undefined || inner !== callText(call.request) || enclosingCommand(call) !== undefined) return undefined;
  return { name, position: Number(position), count: Number(count) };
}

/** The `lock` or `elect` command that `callTextWithin` has put into a call's text. */
export function enclosingCommand({ request, text }: { readonly request: ApiRequest; readonly text: string }): string | undefined {
  if (!/^(?:lock|elect) /.test(text)) return undefined;
  const suffix = `: ${callText(request)}`;
  return text.endsWith(suffix) ? text.slice(0, -suffix.length) : undefined;
}

/** A call as the page names it: the command with its flags, unless the call was given a text of its own. */
export function callLabel({ request, text = '' }: { readonly request: ApiRequest; readonly text?: string }): string {
  const isPlain = text === '' || text === callText(request);
  return replaceControlChars(
    isPlain ? [commandText(request, (key) => endRightToLeft(readableKey(key))), ...callFlags(request)].join(' ') : text,
  );
}

/** The arguments after the key and value: the range end, and the flags that change what is read, written or watched. */
export function callFlags(request: ApiRequest): string[] {
  switch (request.type) {
    case 'put':
      return flags({
        // A script's request is not validated, and its label must not stop the run.
        lease: request.lease !== ZERO_ID && shortHex(formatHex(request.lease ?? ZERO_ID)),
        'ignore-value': request.ignoreValue,
        'ignore-lease': request.ignoreLease,
      });
    case 'range':
      return [
        ...rangeFlags(request),
        ...flags({
          rev: request.revision,
          consistency: request.serializable && 's',
          limit: request.limit,
          'sort-by': request.sortTarget !== 'key' && (request.sortTarget === 'mod' ? 'MODIFY' : request.sortTarget.toUpperCase()),
          order: request.sortOrder === 'descend' && 'DESCEND',
          'keys-only': request.keysOnly,
          'count-only': request.countOnly,
          'min-mod-rev': request.minModRevision,
          'max-mod-rev': request.maxModRevision,
          'min-create-rev': request.minCreateRevision,
          'max-create-rev': request.maxCreateRevision,
        }),
      ];
    case 'deleteRange':
      return rangeFlags(request);
    case 'watch':
      return [...rangeFlags(request), ...flags({ rev: request.startRevision })];
    default:
      return [];
  }
}

function rangeFlags({ key, rangeEnd }: { readonly key: Bytes; readonly rangeEnd: Bytes }): string[] {
  if (rangeEnd === '') return [];
  if (rangeEnd === '\0') return [key === '\0' || key === '' ? '--prefix' : '--from-key'];
  return [rangeEnd === prefixEnd(key) ? '--prefix' : readableKey(abridged(rangeEnd))];
}

/** Omits those that are false or 0. */
function flags(values: Readonly<Record<string, string | number | boolean>>): string[] {
  return Object.entries(values).flatMap(([name, value]) => (value === true ? `--${name}` : value ? `--${name}=${value}` : []));
}

/** Bytes of a key or value that a text shows. The journal keeps the text of every call, so it must not grow with the value. */
const MAX_SHOWN = 100;
const ELLIPSIS = utf8Encode('…');

function abridged(bytes: Bytes): Bytes {
  if (bytes.length <= MAX_SHOWN) return bytes;
  let end = MAX_SHOWN;
  // Backs up over UTF-8 continuation bytes, so that no character is split.
  while (end > MAX_SHOWN - 3 && (bytes.charCodeAt(end) & 0xc0) === 0x80) end--;
  return bytes.slice(0, end) + ELLIPSIS;
}

/** The etcdctl command for each request. */
export const COMMAND_NAMES: Readonly<Record<ApiRequest['type'], string>> = {
  put: 'put',
  range: 'get',
  deleteRange: 'del',
  watch: 'watch',
  txn: 'txn',
  compaction: 'compaction',
  leaseGrant: 'lease grant',
  leaseRevoke: 'lease revoke',
  leaseKeepAlive: 'lease keep-alive',
  leaseTimeToLive: 'lease timetolive',
  leaseLeases: 'lease list',
  watchProgress: 'progress',
  memberList: 'member list',
  memberAdd: 'member add',
  memberRemove: 'member remove',
  memberUpdate: 'member update',
  memberPromote: 'member promote',
  memberReplace: 'member replace',
  status: 'endpoint status',
  // A member's HTTP endpoints.
  inspect: 'curl',
  health: 'curl',
  hash: 'hash',
  hashKv: 'endpoint hashkv',
  alarm: 'alarm',
  defragment: 'defrag',
  moveLeader: 'move-leader',
  downgrade: 'downgrade',
  snapshot: 'snapshot save',
  authEnable: 'auth enable',
  authDisable: 'auth disable',
  authStatus: 'auth status',
  authenticate: 'authenticate',
  authUserAdd: 'user add',
  authUserGet: 'user get',
  authUserList: 'user list',
  authUserDelete: 'user delete',
  authUserChangePassword: 'user passwd',
  authUserGrantRole: 'user grant-role',
  authUserRevokeRole: 'user revoke-role',
  authRoleAdd: 'role add',
  authRoleGet: 'role get',
  authRoleList: 'role list',
  authRoleDelete: 'role delete',
  authRoleGrantPermission: 'role grant-permission',
  authRoleRevokePermission: 'role revoke-permission',
};

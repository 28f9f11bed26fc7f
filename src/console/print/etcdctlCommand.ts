/** Generates the etcdctl command that sends a request: the inverse of the commands' argument parsing. */
import {
  type Bytes,
  escapedWord,
  formatHex,
  hexEscape,
  type Id64,
  prefixEnd,
  quoteGo,
  readableBytes,
  utf8Encode,
  ZERO_ID,
} from '../../base/index.ts';
import {
  type ApiRequest,
  COMPARE_OPERATORS,
  type Compare,
  type RangeRequest,
  type TxnOperation,
  type TxnRequest,
} from '../../engine/server/api/index.ts';
import { quoteWord } from '../parse/tokenize.ts';

interface Invocation {
  /** Such as `lease grant`. */
  readonly command: string;
  readonly args: readonly Bytes[];
  readonly flags: readonly string[];
}

const SORT_TARGETS = { key: 'KEY', create: 'CREATE', mod: 'MODIFY', value: 'VALUE', version: 'VERSION' } as const;

/**
 * A line for bash or zsh; a transaction is a here-document. Undefined if etcdctl cannot send the request.
 *
 * @param globalFlags quoted already
 */
export function etcdctlCommand(request: ApiRequest, globalFlags: readonly string[]): string | undefined {
  if (!isExpressible(request)) return undefined;
  // etcdctl prints a count in this format only.
  const format = request.type === 'range' && request.countOnly ? ['--write-out=fields'] : [];
  const program = ['etcdctl', ...globalFlags, ...format].join(' ');
  if (request.type === 'txn') {
    const input = txnInput(request);
    return input === undefined ? undefined : `${program} txn <<'EOF'\n${input}EOF`;
  }
  const invocation = invocationOf(request);
  if (invocation === undefined) return undefined;
  if (!invocation.args.some((arg) => arg.includes('\0'))) return `${program} ${joinWords(invocation, shellWord)}`;
  // An argument cannot contain a zero byte, but `put` also reads its value from standard input.
  if (request.type !== 'put' || request.key.includes('\0')) return undefined;
  const command = joinWords({ ...invocation, args: [request.key] }, shellWord);
  return `printf '${request.value.replace(/[^A-Za-z0-9 _.,:/]/g, hexEscape)}' | ${program} ${command}`;
}

/** False for combinations of fields that other clients can send, but that etcdctl refuses or changes. */
function isExpressible(request: ApiRequest | TxnOperation): boolean {
  if ('rangeEnd' in request && request.key === '' && request.rangeEnd === '\0') return false;
  switch (request.type) {
    case 'txn':
      return [...request.success, ...request.failure].every(isExpressible);
    case 'put':
      return !request.ignoreValue || request.value === '';
    case 'range': {
      const isOrdered = (min: number, max: number) => max <= 0 || min <= max;
      return (
        !(request.keysOnly && request.countOnly) &&
        isOrdered(request.minModRevision, request.maxModRevision) &&
        isOrdered(request.minCreateRevision, request.maxCreateRevision)
      );
    }
    default:
      return true;
  }
}

/** A read, put or delete as a line of `etcdctl txn`, for display: long keys and values are cut. */
export function formatOperation(operation: Exclude<TxnOperation, TxnRequest>): string {
  const invocation = operation.type === 'empty' ? undefined : invocationOf(operation);
  return invocation === undefined
    ? '{}'
    : joinWords(invocation, (arg) => (isPlainWord(arg) && arg.length < 200 ? arg : readableBytes(arg)));
}

/** The three blocks, each ended by an empty line. etcdctl cannot nest transactions, or compare a lease or a range of keys. */
function txnInput({ compare, success, failure }: TxnRequest): string | undefined {
  const operationLine = (operation: TxnOperation) => {
    const invocation = operation.type === 'txn' || operation.type === 'empty' ? undefined : invocationOf(operation);
    return invocation && joinWords(invocation, (arg) => (isPlainWord(arg) ? arg : quoteInTxn(arg)));
  };
  const blocks = [compare.map(compareLine), success.map(operationLine), failure.map(operationLine)];
  if (blocks.some((lines) => lines.includes(undefined))) return undefined;
  return blocks.map((lines) => `${lines.map((line) => `${line}\n`).join('')}\n`).join('');
}

function compareLine(compare: Compare): string | undefined {
  if (compare.rangeEnd !== '' || compare.target === 'lease') return undefined;
  return `${compare.target}(${quoteInTxn(compare.key)}) ${COMPARE_OPERATORS[compare.result]} ${quoteInTxn(operandOf(compare))}`;
}

export function operandOf(compare: Exclude<Compare, { readonly target: 'lease' }>): Bytes {
  const { target } = compare;
  if (target === 'value') return compare.value;
  return String(target === 'version' ? compare.version : target === 'mod' ? compare.modRevision : compare.createRevision);
}

/** Also escapes the symbol that the prompt reads as a newline in a recalled command. */
function quoteInTxn(text: Bytes): string {
  return quoteGo(text).replaceAll('\u23ce', '\\u23ce');
}

function joinWords({ command, args, flags }: Invocation, quote: (arg: Bytes) => string): string {
  const words = args.map(quote);
  // After `--`, an argument that starts with a dash is not read as a flag.
  return (args.some((arg) => arg.startsWith('-')) ? [command, ...flags, '--', ...words] : [command, ...words, ...flags]).join(' ');
}

function isPlainWord(arg: Bytes): boolean {
  return quoteWord(arg) === arg;
}

/** Printable text is quoted as usual, and other bytes as `$'\xff'`. */
export function shellWord(arg: Bytes): string {
  const text = quoteGo(arg)
    .slice(1, -1)
    .replace(/\\(["\\])/g, '$1');
  return utf8Encode(text) === arg ? quoteWord(text) : escapedWord(arg);
}

/** A lease id is a signed number. */
function leaseHex(id: Id64): string {
  return BigInt.asIntN(64, BigInt(`0x${id}`)).toString(16);
}

type Flags = Readonly<Record<string, string | number | boolean>>;

/** Omits the flags that are false, 0 or ''. */
function invoke(command: string, args: readonly (Bytes | number)[] = [], flags: Flags = {}): Invocation {
  const set = Object.entries(flags).filter(([, value]) => Boolean(value));
  return {
    command,
    args: args.map(String),
    flags: set.map(([name, value]) => (value === true ? `--${name}` : `--${name}=${quoteWord(String(value))}`)),
  };
}

/** A key range as arguments and flags. */
function rangeOf({ key, rangeEnd }: Pick<RangeRequest, 'key' | 'rangeEnd'>): {
  readonly args: readonly Bytes[];
  readonly flags: Flags;
} {
  if (rangeEnd === '') return { args: [key], flags: {} };
  if (rangeEnd === '\0')
    return key === '\0' ? { args: [''], flags: { prefix: true } } : { args: [key], flags: { 'from-key': true } };
  return rangeEnd === prefixEnd(key) ? { args: [key], flags: { prefix: true } } : { args: [key, rangeEnd], flags: {} };
}

function getInvocation(request: RangeRequest): Invocation {
  const { args, flags } = rangeOf(request);
  return invoke('get', args, {
    ...flags,
    consistency: request.serializable && 's',
    rev: request.revision,
    limit: request.limit,
    order: request.sortOrder !== 'none' && request.sortOrder.toUpperCase(),
    'sort-by': request.sortTarget !== 'key' && SORT_TARGETS[request.sortTarget],
    'keys-only': request.keysOnly,
    'count-only': request.countOnly,
    'min-mod-rev': request.minModRevision,
    'max-mod-rev': request.maxModRevision,
    'min-create-rev': request.minCreateRevision,
    'max-create-rev': request.maxCreateRevision,
  });
}

function invocationOf(request: Exclude<ApiRequest, TxnRequest>): Invocation | undefined {
  switch (request.type) {
    case 'range':
      return getInvocation(request);
    case 'put':
      return invoke('put', request.ignoreValue ? [request.key] : [request.key, request.value], {
        lease: request.lease !== ZERO_ID && leaseHex(request.lease),
        'prev-kv': request.prevKv,
        'ignore-value': request.ignoreValue,
        'ignore-lease': request.ignoreLease,
      });
    case 'deleteRange': {
      const { args, flags } = rangeOf(request);
      return invoke('del', args, { ...flags, range: args.length > 1, 'prev-kv': request.prevKv });
    }
    case 'watch': {
      const { args, flags } = rangeOf(request);
      // `watch` has no filters and no --from-key, and `--` starts the command that it executes.
      if (request.noPut || request.noDelete || 'from-key' in flags || args.some((arg) => arg.startsWith('-'))) return undefined;
      const { startRevision, prevKv, progressNotify } = request;
      return invoke('watch', args, { ...flags, rev: startRevision, 'prev-kv': prevKv, 'progress-notify': progressNotify });
    }
    case 'compaction':
      return invoke('compaction', [request.revision], { physical: request.physical });
    case 'leaseGrant':
      return request.id === ZERO_ID ? invoke('lease grant', [request.ttl]) : undefined;
    case 'leaseRevoke':
      return invoke('lease revoke', [leaseHex(request.id)]);
    case 'leaseKeepAlive':
      return invoke('lease keep-alive', [leaseHex(request.id)], { once: true });
    case 'leaseTimeToLive':
      return invoke('lease timetolive', [leaseHex(request.id)], { keys: request.keys });
    case 'leaseLeases':
      return invoke('lease list');
    case 'memberList':
      return invoke('member list', [], { consistency: !request.linearizable && 's' });
    case 'memberAdd':
      // The name is not part of the request: etcdctl only prints it.
      return invoke('member add', ['NAME'], { 'peer-urls': request.peerUrls.join(), learner: request.isLearner });
    case 'memberUpdate':
      return invoke('member update', [formatHex(request.id)], { 'peer-urls': request.peerUrls.join() });
    case 'memberRemove':
      return invoke('member remove', [formatHex(request.id)]);
    case 'memberPromote':
      return invoke('member promote', [formatHex(request.id)]);
    case 'moveLeader':
      return invoke('move-leader', [formatHex(request.targetId)]);
    case 'status':
      return invoke('endpoint status');
    case 'hashKv':
      return invoke('endpoint hashkv', [], { rev: request.revision });
    case 'defragment':
      return invoke('defrag');
    case 'snapshot':
      return invoke('snapshot save', ['snapshot.db']);
    case 'alarm':
      return request.action === 'activate' ? undefined : invoke(request.action === 'get' ? 'alarm list' : 'alarm disarm');
    case 'downgrade':
      return invoke(`downgrade ${request.action}`, request.action === 'cancel' ? [] : [request.version]);
    default:
      return authInvocationOf(request);
  }
}

function authInvocationOf(request: ApiRequest): Invocation | undefined {
  switch (request.type) {
    case 'authEnable':
      return invoke('auth enable');
    case 'authDisable':
      return invoke('auth disable');
    case 'authStatus':
      return invoke('auth status');
    case 'authUserAdd':
      return invoke('user add', [request.name], { 'no-password': request.noPassword });
    case 'authUserGet':
      return invoke('user get', [request.name]);
    case 'authUserList':
      return invoke('user list');
    case 'authUserDelete':
      return invoke('user delete', [request.name]);
    case 'authUserChangePassword':
      return invoke('user passwd', [request.name]);
    case 'authUserGrantRole':
      return invoke('user grant-role', [request.user, request.role]);
    case 'authUserRevokeRole':
      return invoke('user revoke-role', [request.user, request.role]);
    case 'authRoleAdd':
      return invoke('role add', [request.name]);
    case 'authRoleGet':
      return invoke('role get', [request.role]);
    case 'authRoleList':
      return invoke('role list');
    case 'authRoleDelete':
      return invoke('role delete', [request.role]);
    case 'authRoleGrantPermission': {
      if (request.permission === undefined) return undefined;
      const { args, flags } = rangeOf(request.permission);
      return invoke('role grant-permission', [request.name, request.permission.access, ...args], flags);
    }
    case 'authRoleRevokePermission': {
      const { args, flags } = rangeOf(request);
      return invoke('role revoke-permission', [request.role, ...args], flags);
    }
    default:
      return undefined;
  }
}

/** The wording of each command result: a short label, a statement that can be read aloud, and its details. */
import { shortHex } from '../../base/index.ts';
import { type CommandResult, type KeyChanges, type RequestedRange, requestedRangeOf } from '../../view/index.ts';
import { describeBlocking, describeLock } from './blockingResults.ts';
import type { Names } from './clientName.ts';
import { describeCluster } from './clusterResults.ts';
import { consoleHints } from './consoleHints.ts';
import { list, plural, uncapitalized } from './lists.ts';

export type ResultWording = readonly [short: string, statement: string, detail?: string];
export type ResultOfType<Type extends CommandResult['type']> = Extract<CommandResult, { type: Type }>;

export const results = { describe, describeLock, withClient };

/** As typed at the prompt. */
export const RESULT_COMMANDS: Readonly<Partial<Record<CommandResult['request'], string>>> = {
  put: 'put',
  range: 'get',
  deleteRange: 'del',
  txn: 'txn',
  compaction: 'compaction',
  leaseGrant: 'lease grant',
  leaseRevoke: 'lease revoke',
  leaseKeepAlive: 'keep-alive',
  leaseTimeToLive: 'lease timetolive',
  leaseLeases: 'lease list',
  watch: 'watch',
};

const EMPTY_RANGE = 'The end of a range must sort after its start.';

function describe(result: CommandResult, names: Names): ResultWording {
  const [short, statement, detail = ''] = describeOutcome(result, names);
  return [short, statement, (detail + describeNote(result, names.member(result.member))).trim()];
}

/** Returns the result's statement with the name of its client. */
function withClient(result: CommandResult, names: Names): string {
  const client = names.client(result.client, 'start');
  const member = names.member(result.member);
  const [, statement] = describe(result, names);
  if (namesItsClient(result)) return statement;
  if ((result.type === 'get' || result.type === 'txn') && result.stale !== undefined)
    return orStale(['', ''], result, member, names.client(result.client, 'within'))[1];
  if (result.type === 'put' && result.value !== undefined) return `${client} stored ${result.key} = ${result.value}.`;
  if (result.type === 'get' && result.pair !== undefined && result.count === 1 && !result.isPast)
    return `${client} read ${result.pair.key} = ${result.pair.value} from ${member}.`;
  if (result.type === 'ok' && result.typed !== undefined) return `${client}’s ${statement}`;
  if (result.type === 'delete' && result.count > 0) return `${client} ${uncapitalized(statement)}`;
  if (result.type === 'failed') return describeFailure(result, member, `${client}’s`)[1];
  return `${client}’s ${result.typed ?? RESULT_COMMANDS[result.request] ?? 'request'}: ${uncapitalized(statement)}`;
}

/** The statements about locks, elections and watches always have their client as their subject. */
function namesItsClient({ type, command }: CommandResult): boolean {
  return (
    ['lock', 'observer', 'watching', 'watchBehind', 'watchCompacted'].includes(type) ||
    (type === 'leaseGranted' && command !== undefined)
  );
}

/** A further sentence, about a cause or a side effect that the response does not show. */
function describeNote(result: CommandResult, member: string): string {
  if (result.divergedAt !== undefined) return ` ${member}’s store diverged from the others at entry ${result.divergedAt}.`;
  if (result.type === 'get' && result.missedCompaction !== undefined && result.stale === undefined)
    return ` ${member} had not applied the compaction to ${result.missedCompaction}.`;
  if ('detached' in result && result.detached !== undefined)
    return ` ${result.type === 'put' ? 'It' : `Key ${result.detached.key}`} is detached from lease ${shortHex(result.detached.lease)}.`;
  if (result.type === 'leaseRemaining' && result.restartedIn !== undefined)
    return ` The new leader of term ${result.restartedIn} restarted its TTL countdown.`;
  if (result.type === 'failed' && result.request.startsWith('member') && ['unknown', 'lost'].includes(result.effect))
    return ' A change of members is a write, so it needs a majority.';
  if (isRefusedChange(result)) return ` ${consoleHints.unhealthy[result.request]}`;
  return '';
}

/** etcd's strict check has refused a change of members. */
export function isRefusedChange(result: CommandResult): result is CommandResult & { request: 'memberAdd' | 'memberRemove' } {
  return result.type === 'failed' && result.error === 'unhealthy cluster' && /^member(?:Add|Remove)$/.test(result.request);
}

/** Whether no key can be in the range, whatever the store holds. */
export function isEmptyRange(range: CommandResult['range']): boolean {
  return range !== undefined && range.rangeEnd > '\0' && range.rangeEnd <= range.key;
}

/** The range of a watch that its member has refused because it is empty. */
export function refusedRangeOf({ error, range }: ResultOfType<'failed'>): Extract<RequestedRange, { is: 'backwards' }> | undefined {
  const keys = range && error?.endsWith('range is empty') ? requestedRangeOf(range) : undefined;
  return keys?.is === 'backwards' ? keys : undefined;
}

function describeOutcome(result: CommandResult, names: Names): ResultWording {
  const member = names.member(result.member);
  const { revision } = result;
  const entry = result.entry === undefined ? '' : ` (entry ${result.entry.index})`;
  const at = `At revision ${revision}${entry}.`;
  const logged = result.entry === undefined ? '' : `It is entry ${result.entry.index} of the log.`;
  switch (result.type) {
    case 'put': {
      const value = result.value === undefined ? 'kept its value' : `= ${result.value}`;
      const version = result.version === undefined ? '' : `, version ${result.version}`;
      return [`rev ${revision}`, `Stored: ${result.key} ${value}.`, `At revision ${revision}${version}${entry}.`];
    }
    case 'get':
      return orStale(describeGet(result, member), result, member);
    case 'delete':
      if (isEmptyRange(result.range)) return ['0 deleted', 'The range was empty, so nothing was deleted.', EMPTY_RANGE];
      return result.count === 0
        ? ['0 deleted', 'No key matched, so nothing was deleted.', `The revision stays ${revision}.`]
        : [`${result.count} deleted`, `Deleted ${plural(result.count, 'key')}.`, at];
    case 'txn': {
      if (result.isEnqueue) return ['queued', `“${result.command}” has its key in the queue.`, `${at} The oldest key goes first.`];
      const short = result.succeeded ? 'SUCCESS' : 'FAILURE';
      return orStale([short, describeBranch(result), describeEffect(result.changes, revision, entry) ?? at], result, member);
    }
    case 'compaction':
      return [
        `compacted to ${revision}`,
        `Revisions before ${revision} can no longer be read or watched.`,
        'Current values are unaffected.',
      ];
    case 'leaseGranted':
      if (result.command !== undefined)
        return [
          'starting',
          `${names.client(result.client, 'start')} started “${result.command}” with a lease of ${result.ttl} s.`,
          logged,
        ];
      return [`TTL ${result.ttl} s`, `A lease of ${result.ttl} s was granted.`, `Its id is ${result.lease}${entry}.`];
    case 'leaseRenewed':
      if (result.key === undefined) return [`renewed, ${result.ttl} s`, `Lease ${result.lease} was renewed for ${result.ttl} s.`];
      return [
        `renewed, ${result.ttl} s`,
        `The lease of ${result.key} was renewed for ${result.ttl} s.`,
        `Without renewals, lease ${result.lease} expires, which deletes its keys.`,
      ];
    case 'leaseRemaining':
      if (result.ttl < 0)
        return [
          `ran out ${-result.ttl} s ago`,
          `Lease ${result.lease} had run out ${-result.ttl} s earlier.`,
          'A lease and its keys stay until its revoke is committed.',
        ];
      return [`${result.ttl} s left`, `Lease ${result.lease} had ${result.ttl} s left.`];
    case 'leaseRevoked': {
      const changes = result.changes === undefined ? '' : `, which ${describeChanges(result.changes)}`;
      return ['revoked', `The lease was revoked${changes}.`, `Lease ${result.lease}, at revision ${revision}${entry}.`];
    }
    case 'leaseList':
      return describeLeaseList(result, member);
    case 'leaseMissing': {
      const state = { expired: 'has expired', revoked: 'has been revoked', missing: 'was not found' }[result.cause ?? 'missing'];
      const consequence = result.request === 'put' ? ', so the put wrote nothing' : '';
      return [`lease ${result.cause ?? 'not found'}`, `Lease ${result.lease} ${state}${consequence}.`];
    }
    case 'compacted':
      return result.request === 'compaction'
        ? ['already compacted', `The store was already compacted to revision ${result.compactedTo ?? `${revision} or later`}.`]
        : ['compacted', `Revision ${revision} has been compacted and can no longer be read.`];
    case 'futureRevision':
      if (result.isBehind) return [`no rev ${revision} yet`, `Revision ${revision} exists, but was not yet on ${member}.`];
      return [
        `no rev ${revision} yet`,
        `The store had not reached revision ${revision}, so nothing was ${result.request === 'range' ? 'read' : 'compacted'}.`,
      ];
    case 'failed':
      return describeFailure(result, member);
    case 'lock':
    case 'observer':
    case 'watching':
    case 'watchBehind':
    case 'watchCompacted':
      return describeBlocking(result, names);
    default:
      return describeCluster(result, member);
  }
}

function describeBranch({ succeeded, compareCount, compares }: ResultOfType<'txn'>): string {
  if (!succeeded) return `${compares[0] ?? 'A compare'} was false, so the failure branch ran.`;
  if (compareCount === 0) return 'With no compare, the success branch ran.';
  const more = compareCount - compares.length;
  return `${list(more > 0 ? [...compares, `${more} more`] : compares)} ${compareCount === 1 ? 'was' : 'were'} true, so the success branch ran.`;
}

function describeGet({ count, returned, pair, range, revision, isPast }: ResultOfType<'get'>, member: string): ResultWording {
  const keys = plural(count, 'key');
  const at = `At revision ${revision}`;
  if (isEmptyRange(range)) return ['empty range', `The range was empty, so ${member} returned no key.`, EMPTY_RANGE];
  if (count === 0) return ['no key', `${member} found ${range?.rangeEnd ? 'no key in that range' : 'no such key'}.`, `${at}.`];
  if (returned === undefined) return [keys, `${member} counted ${keys}.`, `${at}.`];
  const some = returned < count ? `${returned} of ${keys}` : keys;
  if (pair === undefined || returned < count) return [some, `${member} answered with ${some}.`, `${at}.`];
  const { key, value, version } = pair;
  return [
    range?.rangeEnd === '' ? value : `${key}=${value}`,
    `${member} answered: ${key} = ${value}${isPast ? ` at revision ${revision}` : ''}.`,
    isPast ? `That is version ${version}.` : `${at}, version ${version}.`,
  ];
}

function orStale(wording: ResultWording, result: ResultOfType<'get' | 'txn'>, member: string, reader?: string): ResultWording {
  if (result.stale === undefined) return wording;
  const { key, value, revision } = result.stale;
  const answer = staleAnswer(result);
  const answered = answer === null ? `found no ${key}` : `${reader ? 'read' : 'answered'} ${answer}`;
  return [
    `${wording[0]} (stale)`,
    answer === undefined
      ? `Stale: ${reader ?? member} missed a change of ${key}.`
      : `Stale: ${reader ?? member} ${answered}, but ${answer === null ? 'it' : key} was already ${value ?? 'deleted'}.`,
    `${member} answered from its own store, at revision ${result.revision}; ${key} changed at revision ${revision}.`,
  ];
}

/**
 * The value that a stale read returned for the changed key; null if it found no key. Undefined if that would not show the
 * difference.
 */
export function staleAnswer(result: ResultOfType<'get' | 'txn'>): string | null | undefined {
  if (result.type !== 'get') return undefined;
  const { count, pair, stale } = result;
  if (count === 0) return stale?.value === undefined ? undefined : null;
  return pair?.key === stale?.key && pair?.value !== stale?.value ? pair?.value : undefined;
}

function describeLeaseList({ count, stale }: ResultOfType<'leaseList'>, member: string): ResultWording {
  const leases = plural(count, 'lease');
  if (stale === undefined) return [leases, `${member} listed ${leases}.`];
  const change = { granted: 'grant', expired: 'expiry', revoked: 'revocation' }[stale.change];
  return [
    `${leases} (stale)`,
    `Stale: ${member} listed ${leases}.`,
    `It had not applied the ${change} of ${stale.lease} (entry ${stale.index}).`,
  ];
}

function describeFailure(result: ResultOfType<'failed'>, member: string, whose?: string): ResultWording {
  const { request, command, cause, error, effect, revision, entry, refusedRead } = result;
  const [short, verb] = FAILURES[cause];
  const within = command === undefined ? '' : ` of “${command}”`;
  const subject =
    result.typed === undefined
      ? `${whose ?? 'The'} ${RESULT_COMMANDS[request] ?? 'request'}${within}`
      : `${whose ?? ''} “${result.typed}”`.trimStart();
  const empty = refusedRangeOf(result);
  if (empty !== undefined)
    return [
      'empty range',
      `${subject} failed: the range from ${empty.key} to ${empty.end} is empty.`,
      `Two arguments are a range, not two keys. ${EMPTY_RANGE}`,
    ];
  const failure = `${subject} ${verb}${cause === 'error' ? `: ${error}` : ''}`;
  const unknown = 'Its client cannot know the outcome.';
  switch (effect) {
    case 'none':
      return [short, `${failure}.`];
    case 'unknown':
      return [short, `${failure}.`, unknown];
    case 'applied':
      return [short, `${failure}, but it took effect.`, `Its client cannot know that. We can see it at revision ${revision}.`];
    case 'committed':
      return [short, `${failure}.`, `${unknown} We can see that its entry ${entry?.index} was committed, and changed no key.`];
    case 'lost':
      return [short, `${failure}.`, 'The write was lost; its client cannot know.'];
    case 'diverged':
      return [
        `failed only on ${member}`,
        `${whose ?? 'The'} txn was refused only by ${member}, so the stores diverged.`,
        `It reads ${REFUSED_READS[refusedRead ?? 'futureRevision']}, but the others apply its writes (an etcd 3.6 bug).`,
      ];
  }
}

const REFUSED_READS = {
  compacted: 'a compacted revision',
  futureRevision: 'a future revision',
  permissionDenied: 'without permission',
};

const FAILURES = {
  timeout: ['timed out', 'timed out'],
  canceled: ['cancelled', 'was cancelled'],
  connection: ['disconnected', 'lost its connection'],
  error: ['failed', 'failed'],
} as const;

function describeEffect(changes: KeyChanges | undefined, revision: number, entry: string): string | undefined {
  if (changes === undefined) return undefined;
  const isWritten = changes.put.names.length + changes.deleted.names.length > 0;
  return `It ${describeChanges(changes)}: ${isWritten ? 'revision' : 'the revision stays'} ${revision}${entry}.`;
}

export function describeChanges(changes: KeyChanges): string {
  const parts = (['put', 'deleted'] as const).flatMap((verb) => {
    const { names, more } = changes[verb];
    const noun = names.length === 1 ? 'key' : 'keys';
    return names.length === 0 ? [] : `${verb} ${noun} ${list(more === 0 ? names : [...names, `${more} more`])}`;
  });
  return parts.join(', and ') || 'changed no key';
}

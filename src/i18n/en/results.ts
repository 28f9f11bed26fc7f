/** The wording of each command result: a short label and a full sentence, side by side. */
import { shortHex, unreachable } from '../../base/index.ts';
import type { CommandResult, KeyChanges, MissedChange } from '../../view/index.ts';
import { describeBlocking } from './blockingResults.ts';
import { list, plural } from './lists.ts';

export type ResultWording = readonly [short: string, full: string];
export type ResultOfType<Type extends CommandResult['type']> = Extract<CommandResult, { type: Type }>;

export const results = { describe };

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

function describe(result: CommandResult, member: string): ResultWording {
  const [short, full] = describeOutcome(result, member);
  return [short, full + describeNote(result, member)];
}

/** A second sentence, about a cause or a side effect that the response does not show. */
function describeNote(result: CommandResult, member: string): string {
  if (result.divergedAt !== undefined) return ` ${member}’s store diverged from the others at entry ${result.divergedAt}.`;
  if (result.type === 'get' && result.missedCompaction !== undefined && result.stale === undefined)
    return ` ${member} had not applied the compaction to ${result.missedCompaction}.`;
  if ('detached' in result && result.detached !== undefined)
    return ` ${result.type === 'put' ? 'It' : `Key ${result.detached.key}`} is detached from lease ${shortHex(result.detached.lease)}.`;
  if (result.type === 'leaseRemaining' && result.restartedIn !== undefined)
    return ` The new leader of term ${result.restartedIn} restarted its TTL countdown.`;
  return '';
}

function describeOutcome(result: CommandResult, member: string): ResultWording {
  const { revision } = result;
  const entry = result.entry === undefined ? '' : ` (entry ${result.entry.index})`;
  switch (result.type) {
    case 'put': {
      const value = result.value === undefined ? 'kept its value' : `= ${result.value}`;
      const version = result.version === undefined ? '' : `, version ${result.version}`;
      return [`rev ${revision}`, `${result.key} ${value}: revision ${revision}${version}${entry}.`];
    }
    case 'get':
      return orStale(describeGet(result), result.stale, member, revision);
    case 'delete':
      return [
        `${result.count} deleted`,
        result.count === 0
          ? `No key matched, so the revision stays ${revision}.`
          : `Deleted ${plural(result.count, 'key')}: revision ${revision}${entry}.`,
      ];
    case 'txn': {
      if (result.isEnqueue)
        return [
          'queued',
          `“${result.command}” has its key in the queue at revision ${revision}${entry}. The oldest key goes first.`,
        ];
      const branch = result.succeeded ? 'No compare was false, so the success' : 'A compare was false, so the failure';
      const full = `${branch} branch ran${describeEffect(result.changes, revision, entry)}`;
      return orStale([result.succeeded ? 'SUCCESS' : 'FAILURE', full], result.stale, member, revision);
    }
    case 'compaction':
      return [`compacted to ${revision}`, describeCompaction(revision)];
    case 'leaseGranted':
      if (result.command !== undefined)
        return ['starting', `Client ${result.client} starts “${result.command}” with a lease of ${result.ttl} s${entry}.`];
      return [`TTL ${result.ttl} s`, `Lease ${result.lease} was granted for ${result.ttl} s${entry}.`];
    case 'leaseRenewed':
      return [`renewed, ${result.ttl} s`, `Lease ${result.lease} was renewed for ${result.ttl} s.`];
    case 'leaseRemaining':
      return [`${result.ttl} s left`, `Lease ${result.lease} had ${result.ttl} s left.`];
    case 'leaseRevoked':
      return ['revoked', `The command revoked lease ${result.lease}${describeEffect(result.changes, revision, entry)}`];
    case 'leaseList':
      return describeLeaseList(result, member);
    case 'leaseMissing': {
      const state = { expired: 'has expired', revoked: 'has been revoked', missing: 'was not found' }[result.cause ?? 'missing'];
      const consequence = result.request === 'put' ? ', so the put wrote nothing' : '';
      return [`lease ${result.cause ?? 'not found'}`, `Lease ${result.lease} ${state}${consequence}.`];
    }
    case 'compacted':
      return result.request === 'compaction'
        ? ['already compacted', `The store is already compacted to revision ${result.compactedTo ?? `${revision} or later`}.`]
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
      return describeBlocking(result, member);
    case 'ok':
      return ['OK', 'The request succeeded.'];
    default:
      return unreachable(result);
  }
}

function describeGet({ count, returned, pair, range, revision }: ResultOfType<'get'>): ResultWording {
  const [keys, at] = [plural(count, 'key'), `at revision ${revision}`];
  if (count === 0) return ['no key', `No key matched ${at}.`];
  if (returned === undefined) return [keys, `Counted ${keys} ${at}.`];
  if (returned < count) return [`${returned} of ${keys}`, `Read ${returned} of ${keys} ${at}.`];
  if (pair === undefined) return [keys, `Read ${keys} ${at}.`];
  const { key, value, version } = pair;
  return [range?.rangeEnd === '' ? value : `${key}=${value}`, `Read ${key} = ${value} ${at} (version ${version}).`];
}

function orStale(wording: ResultWording, stale: MissedChange | undefined, member: string, revision: number): ResultWording {
  if (stale === undefined) return wording;
  return [
    `${wording[0]} (stale)`,
    `Stale: ${member} answered from revision ${revision}; ${stale.key} changed at ${stale.revision}.`,
  ];
}

function describeLeaseList({ count, stale }: ResultOfType<'leaseList'>, member: string): ResultWording {
  const leases = plural(count, 'lease');
  if (stale === undefined) return [leases, `${member} listed ${leases}.`];
  const change = { granted: 'grant', expired: 'expiry', revoked: 'revocation' }[stale.change];
  return [
    `${leases} (stale)`,
    `Stale: ${member} listed ${leases}, but had not applied the ${change} of ${stale.lease} (entry ${stale.index}).`,
  ];
}

function describeFailure(result: ResultOfType<'failed'>, member: string): ResultWording {
  const { request, command, cause, error, effect, revision, entry, refusedRead } = result;
  const [short, verb] = FAILURES[cause];
  const within = command === undefined ? '' : ` of “${command}”`;
  const failure = `The ${RESULT_COMMANDS[request] ?? 'request'}${within} ${verb}${cause === 'error' ? ` (${error})` : ''}`;
  switch (effect) {
    case 'none':
      return [short, `${failure}.`];
    case 'unknown':
      return [short, `${failure}, so its client cannot tell whether it takes effect.`];
    case 'applied':
      return [short, `${failure}, but took effect at revision ${revision}.`];
    case 'committed':
      return [short, `${failure}. Its entry ${entry?.index} was committed, and changed no key.`];
    case 'diverged':
      return [
        `failed only on ${member}`,
        `${member} refused the txn, which reads ${REFUSED_READS[refusedRead ?? 'futureRevision']}. The others apply its writes, so the stores diverge (an etcd 3.6 bug).`,
      ];
    case 'lost':
      return [short, `${failure}, and its entry can no longer be committed.`];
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
  error: ['failed', 'returned an error'],
} as const;

/** The end of a sentence whose subject made the changes. */
function describeEffect(changes: KeyChanges | undefined, revision: number, entry: string): string {
  if (changes === undefined) return ` at revision ${revision}${entry}.`;
  const isWritten = changes.put.names.length + changes.deleted.names.length > 0;
  return ` and ${describeChanges(changes)}: ${isWritten ? 'revision' : 'the revision stays'} ${revision}${entry}.`;
}

export function describeChanges(changes: KeyChanges): string {
  const parts = (['put', 'deleted'] as const).flatMap((verb) => {
    const { names, more } = changes[verb];
    const noun = names.length === 1 ? 'key' : 'keys';
    return names.length === 0 ? [] : `${verb} ${noun} ${list(more === 0 ? names : [...names, `${more} more`])}`;
  });
  return parts.join(', and ') || 'changed no key';
}

export function describeCompaction(revision: number): string {
  return `Revisions before ${revision} can no longer be read or watched. Current values are unaffected.`;
}

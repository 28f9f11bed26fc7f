/** Pairs each fact in the result of a running `lock`, `elect` or `watch` with its value in the checkers' model. */
import { type Bytes, chunkAt, prefixEnd } from '../../../base/index.ts';
import type { KeyValue } from '../../../engine/server/index.ts';
import { type Monitor, pairsAt, revisionOf } from '../../../sim/index.ts';
import type { CommandResult } from '../../../view/index.ts';
import type { RandomConsoles } from './drawCommands.ts';
import type { ComparedFact } from './requestFacts.ts';

type Checker = Monitor['clients'];
type LockResult = Extract<CommandResult, { readonly type: 'lock' }>;
type StatedDeparture = Extract<LockResult['status'], { readonly state: 'left' }>['departure'];

/** The error that etcdctl prints when it notices that its key is gone. */
const LOSS_ERROR = /session (?:is )?expired|lock lost/;

/** Undefined for the result of any other command. */
export function blockingFacts(
  { clients }: Monitor,
  consoles: RandomConsoles,
  result: CommandResult,
): Iterable<ComparedFact> | undefined {
  if (result.type === 'lock') return lockFacts(clients, consoles, result);
  if (result.type !== 'watchBehind') return undefined;
  const { model, slots } = clients;
  const revision = chunkAt(model.entries, slots[result.member]?.process?.applied ?? 0)?.revision;
  return [['watchBehind', [result.revision, result.clusterRevision], [revision, revisionOf(model.store)]]];
}

function* lockFacts(checker: Checker, consoles: RandomConsoles, { status, client, begunAt }: LockResult): Generator<ComparedFact> {
  const { store } = checker.model;
  const prefix = `${status.name}/`;
  const queueAt = (revision: number) =>
    pairsAt(store, { key: prefix, rangeEnd: prefixEnd(prefix) }, revision).sort((a, b) => a.createRevision - b.createRevision);
  const clientOf = (pair: KeyValue | undefined) => pair && writerOf(checker, pair.createRevision)?.action.client;
  const isOwn = (pair: KeyValue) => clientOf(pair) === client && writerOf(checker, pair.createRevision)?.called === begunAt;
  const queue = queueAt(revisionOf(store));
  const position = queue.findIndex(isOwn);
  if (status.state === 'waiting') yield ['holder', [status.position, status.holder.client], [position, clientOf(queue[0])]];
  else if (status.state === 'holding') {
    yield ['holder', [0, status.waiters.map((each) => each.client)], [position, queue.slice(1).map(clientOf)]];
    if (status.previous !== undefined) yield* departureFacts(checker, consoles, status.previous);
    // It prints its key once it knows.
    if (status.isUnaware) yield ['unaware', '', commandAt(consoles, client, begunAt)?.stdout];
  } else {
    const revision = deletionOf(checker, status.departure.key);
    const wasHolder = queueAt(revision - 1).findIndex(isOwn) === 0;
    const successor = wasHolder ? clientOf(queueAt(revision)[0]) : undefined;
    yield ['holder', [-1, status.wasHolder, status.successor?.client], [position, wasHolder, successor]];
    yield* departureFacts(checker, consoles, status.departure);
  }
}

function* departureFacts(checker: Checker, consoles: RandomConsoles, stated: StatedDeparture): Generator<ComparedFact> {
  const { store } = checker.model;
  const revision = deletionOf(checker, stated.key);
  const owner = writerOf(checker, store.versions.get(stated.key)?.[0]?.createRevision ?? 0);
  const deleter = writerOf(checker, revision)?.action;
  const requested = deleter?.request.type === 'leaseRevoke' ? 'revoked' : 'deleted';
  const cause = deleter === undefined ? 'expired' : deleter.client === owner?.action.client ? 'released' : requested;
  const index = chunkAt(store.revisions, revision)?.entry.index;
  yield ['handOver', [stated.client, stated.cause, stated.index, stated.revision], [owner?.action.client, cause, index, revision]];
  const stderr = commandAt(consoles, stated.client, owner?.called ?? 0)?.stderr;
  if (stated.isUnaware) yield ['unaware', undefined, stderr?.match(LOSS_ERROR)?.[0]];
}

function writerOf({ model, byCall }: Checker, revision: number) {
  return byCall.get(chunkAt(model.store.revisions, revision)?.entry.call ?? 0);
}

/** The revision that last deleted the key; 0 = none. */
function deletionOf({ model }: Checker, key: Bytes): number {
  return model.store.versions.get(key)?.findLast(({ version }) => version === 0)?.modRevision ?? 0;
}

function commandAt({ commands }: RandomConsoles, client: number, time: number) {
  return commands.get(client)?.findLast(({ since }) => since <= time);
}
